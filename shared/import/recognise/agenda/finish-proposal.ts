// The state of a proposal: said by the page (a column, a struck title) or followed from an item with the same title; what is only
// likely is a suggestion. Makes the record of it.

import { defaultsOf } from '../../../domain/fields/field.ts';
import { PROPOSAL } from '../../../domain/fields/tables.ts';
import type { ItemId, PersonId, ProposalId } from '../../../domain/ids.ts';
import type { ProposalState, RecordProposal } from '../../../domain/meeting.ts';
import { message } from '../../../i18n/message.ts';
import type { TextContext } from '../../rich-text/action-node.ts';
import { cleanText } from '../../rich-text/clean-text.ts';
import { richDoc } from '../../rich-text/rich-blocks.ts';
import { textOf } from '../../tree/html-text.ts';
import { titleKey } from '../title-key.ts';
import { type ItemDraft, paragraphNode, textNode } from './agenda-draft.ts';
import { cellLinks } from './item-title.ts';

const STATES: readonly (readonly [ProposalState, RegExp])[] = [
  [
    'declined',
    /^(?:declined|rejected|refused|withdrawn|dropped|no longer (?:needed|necessary)|not (?:accepted|scheduled))\b[\s:,;–—-]*/i,
  ],
  ['merged', /^(?:merged|folded|combined)\b(?:\s+(?:into|with)\b)?[\s:,;–—-]*/i],
  ['scheduled', /^(?:scheduled|accepted|planned|on the agenda|agreed|yes)\b[\s:,;–—-]*/i],
  ['open', /^(?:open|new|pending|waiting|tb[acd]|undecided)\b[\s:,;–—-]*/i],
];

/** Items of the agenda by `titleKey`, the first of each title. */
export type KnownItems = ReadonlyMap<string, KnownItem>;

export function knownItems(items: readonly KnownItem[]): KnownItems {
  const keyed = items.map((item) => [titleKey(item.title), item] as const);
  return new Map(keyed.filter(([key]) => key !== '').reverse());
}

/** Comparing every title with every other takes too long on more; no meeting has them. */
const MOST_COMPARED = 500;

export interface KnownItem {
  readonly id: ItemId;
  readonly title: string;
}

/** The draft's presenters asked for it, and a cancelled one is declined. `said` is what the page says of its state. */
export function finishProposal(
  draft: ItemDraft,
  known: KnownItems,
  context: TextContext,
  said = '',
): RecordProposal {
  const { line } = draft;
  const { report } = context;
  const same = known.get(titleKey(draft.title)) ?? null;
  const [written, pattern] = STATES.find(([, words]) => words.test(said)) ?? [null, null];
  const words = pattern ? said.replace(pattern, '').replace(/^\(|\)$/g, '') : said;
  const named = known.get(titleKey(words)) ?? same;
  const body = [...draft.notes];
  let state: ProposalState = written ?? (draft.cancelled ? 'declined' : same ? 'scheduled' : 'open');
  if ((state === 'scheduled' || state === 'merged') && named === null) {
    report.find('proposal', line, said, message('import.finding.proposalWithoutItem', { state }));
    state = 'open';
  }
  if (written !== null) report.read(line, said, 'state');
  if (written === null && state === 'scheduled') {
    report.find('proposal', line, draft.title, message('import.finding.proposalScheduled'));
  }
  let reason = '';
  if (state === 'declined') {
    reason = words;
    const text = textOf(body);
    if (reason === '' && text.length <= 300 && text !== '') {
      reason = text;
      body.length = 0;
    }
  } else if (words !== '' && named?.title !== words) body.push(paragraphNode([textNode(words)], line));
  if (state === 'open') {
    suggestItem(draft, [...known.values()], report);
    const doubt = /\b(?:no longer (?:necessary|needed|required)|withdrawn|obsolete)\b/i.exec(
      textOf(body),
    )?.[0];
    if (doubt !== undefined) {
      const reason = message('import.finding.proposalObsolete');
      report.find('proposal', line, doubt, reason, 'declined');
    }
  }
  const nodes = cleanText(body, line, report).nodes;
  return {
    id: context.newId() as ProposalId,
    ...defaultsOf(PROPOSAL),
    title: draft.title,
    requestedBy: draft.presenters.map((name): PersonId => context.people.name(name, line, 'requester')),
    requestNote: draft.presenterNote,
    estimate: draft.duration,
    state,
    reason,
    item: state === 'scheduled' || state === 'merged' ? (named?.id ?? null) : null,
    notes: richDoc([...cellLinks(draft, context), ...nodes], line, context),
  };
}

function suggestItem(draft: ItemDraft, items: readonly KnownItem[], report: TextContext['report']): void {
  if (items.length > MOST_COMPARED) return;
  const own = wordsOf(draft.title);
  const near = items.filter((item) => {
    const other = wordsOf(item.title);
    const shared = [...own].filter((word) => other.has(word)).length;
    return shared >= 2 && shared * 3 >= Math.min(own.size, other.size) * 2;
  });
  const title = near.length === 1 ? near[0]?.title : undefined;
  if (!title) return;
  const reason = message('import.finding.proposalSimilar', { title });
  report.find('proposal', draft.line, draft.title, reason, title);
}

const FILLER = /^(?:.{0,2}|the|and|for|with|from|that|this|what|how|are|our|its|into)$/;

function wordsOf(title: string): Set<string> {
  const words = titleKey(title).split(' ');
  return new Set(words.filter((word) => !FILLER.test(word)));
}
