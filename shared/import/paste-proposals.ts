// Text pasted as proposals (cells of a spreadsheet, a table, a list of lines): topics with who asks for them and for how long.
// What stands below a line are its notes. It changes no meeting.

import { fail, ok, type Result } from '../base/result.ts';
import type { RecordProposal } from '../domain/meeting.ts';
import { formatClock } from '../domain/plan/plan-times.ts';
import { isFullName } from '../grammar/names.ts';
import { message } from '../i18n/message.ts';
import { readOutlineAgenda } from './paste/outline-agenda.ts';
import { type Pasted, type PasteOptions, type PasteProblem, readPasted } from './paste/paste-text.ts';
import type { DayDraft } from './recognise/agenda/agenda-draft.ts';
import { type ItemDraft, paragraphNode, textNode } from './recognise/agenda/agenda-draft.ts';
import { lengthOf } from './recognise/agenda/agenda-times.ts';
import { finishProposal, type KnownItem, knownItems } from './recognise/agenda/finish-proposal.ts';
import { readProposals } from './recognise/agenda/read-proposals.ts';
import { placedText } from './recognise/placed-part.ts';
import { zoneOf } from './recognise/vocabulary.ts';
import type { ReportDraft } from './report/fidelity-report.ts';
import type { TextContext } from './rich-text/action-node.ts';

export interface ProposalOptions extends PasteOptions {
  /** On the agenda of the meeting: a proposal may say that it became one of them. */
  readonly items: readonly KnownItem[];
}

export interface PastedProposals extends Pasted {
  readonly proposals: readonly RecordProposal[];
}

/** More than any meeting is asked for, and as much as one act should add. */
const MOST_PROPOSALS = 500;

export function readPastedProposals(
  text: string,
  options: ProposalOptions,
): Result<PastedProposals, PasteProblem> {
  const { newId, readLine } = options;
  const items = knownItems(options.items);
  return readPasted(text, options, (parts, { report, people }) => {
    const context: TextContext = { newId, report, people, from: null, isAgenda: parts.kind === 'outline' };
    const accepts = (name: string) => people.isKnown(name) || isFullName(name);
    const proposals =
      parts.kind === 'table'
        ? readProposals([placedText('proposals', '', parts.table)], items, context)
        : draftsOf(readOutlineAgenda(parts.points, { report, accepts, readLine }), report).map(
            (draft): RecordProposal =>
              // A draft that has a reason keeps its notes, which would otherwise become the reason.
              draft.reason === undefined
                ? finishProposal(draft, items, context)
                : {
                    ...finishProposal({ ...draft, cancelled: false }, new Map(), context),
                    state: 'declined',
                  },
          );
    if (proposals.length === 0) return fail('empty');
    return proposals.length > MOST_PROPOSALS ? fail('too-long') : ok({ proposals });
  });
}

/** Proposals have no days, sections or moderators, so those go into the notes. */
function draftsOf(days: readonly DayDraft[], report: ReportDraft): readonly ItemDraft[] {
  /** The headings of sections without items wait for the next proposal. */
  const waiting: string[] = [];
  const drafts = days.flatMap(({ label, blocks }) =>
    blocks.flatMap(({ title, moderators, items }) => {
      waiting.push(...[zoneOf(title) === 'proposals' ? '' : title, ...moderators].filter(Boolean));
      if (items.length === 0) return [];
      const above = [label?.read, label?.title, ...waiting.splice(0)].filter(Boolean);
      return items.flatMap((item, index) => {
        const { line, start, end, tickets = [], prep } = item;
        if (index === 0 && prep.length === 0 && zoneOf(item.title) === 'proposals') return [];
        if (start !== null)
          report.find('leftover', line, formatClock(start), message('import.finding.proposalStart'));
        const next = items[index + 1];
        return {
          ...item,
          title: [item.title, ...tickets.map((ticket) => `#${ticket}`)].join(' '),
          duration: end === null && next?.start == null ? item.duration : lengthOf(item, next, report),
          notes: [paragraphNode([textNode(above.join(' · '))], line), ...prep],
        };
      });
    }),
  );
  const last = drafts.at(-1);
  last?.notes.push(...waiting.map((title) => paragraphNode([textNode(title)], last.line)));
  return drafts;
}
