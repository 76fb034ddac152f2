// Lets a reader return a line that has moved into a closed session to the item under which it was written.

import { type ReactNode, useMemo, useState } from 'react';
import { closedItems } from '../../../../shared/doc/closed/closed-items.ts';
import { placeOfText } from '../../../../shared/doc/comments/anchors.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../../shared/text/runs.ts';
import { type LineOrigins, LineOriginsContext } from '../../../editor/review/line-origins.ts';
import type { MovedLine } from '../../../session/closed/closed-types.ts';
import { orThrow } from '../../../session/meeting/closed/or-throw.ts';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { ConfirmDialog } from '../../../ui/overlays/confirm-dialog.tsx';

export function WithMovedLines(props: {
  /** The meeting around the session. */
  readonly open: OpenMeeting;
  readonly session: MeetingId;
  readonly children: ReactNode;
}): ReactNode {
  const { open, session } = props;
  const [asked, setAsked] = useState<{ line: MovedLine; title: string; words: string } | null>(null);
  const origins = useMemo((): LineOrigins => {
    const titleOf: LineOrigins['titleOf'] = (id) => {
      const meeting = open.meeting.getState();
      const found = findItem(meeting.days, id);
      return found && !closedItems(meeting).includes(id) ? shownTitle(found.item) : null;
    };
    return {
      titleOf,
      putBack: (text, segment, from) => {
        const [place, { lines, lineOf }] = [placeOfText(text), layoutOf(text)];
        const words = textOf(lines[lineOf.get(segment) ?? -1]?.spans ?? []);
        if (place) setAsked({ line: { ...place, segment }, title: titleOf(from) ?? '', words });
      },
    };
  }, [open]);
  return (
    <>
      <LineOriginsContext value={origins}>{props.children}</LineOriginsContext>
      {asked && (
        <ConfirmDialog
          title={t('closed.putBack.title', { title: asked.title })}
          act={t('closed.putBack.act')}
          run={() => orThrow(open.closed.putBack(session, asked.line)).then(() => setAsked(null))}
          onClose={() => setAsked(null)}
        >
          {asked.words && <blockquote dir="auto">{asked.words}</blockquote>}
          <p>{t('closed.putBack.text')}</p>
        </ConfirmDialog>
      )}
    </>
  );
}
