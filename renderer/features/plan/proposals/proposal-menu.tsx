import {
  ArrowDown,
  ArrowLeft,
  ArrowUp,
  Link,
  LockOpen,
  Pencil,
  RotateCcw,
  Split,
  Trash2,
  UserRoundPen,
} from 'lucide-react';
import { removeProposal, reopenProposal, unmarkProposal } from '../../../../shared/doc/commands/proposals.ts';
import type { Proposal } from '../../../../shared/domain/meeting.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useDisclose } from '../../../session/meeting/agenda/disclosure.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useCopyLink } from '../../../session/meeting/use-copy-link.ts';
import { Ellipsis } from '../../../ui/display/dots-icons.tsx';
import { MenuButton, type MenuEntry } from '../../../ui/overlays/menu.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { usePlan } from '../plan-context.tsx';
import { useTicketEntries } from '../use-ticket-entries.tsx';
import type { ProposalDialogKind } from './proposal-dialogs.tsx';
import styles from './proposals.module.css';
import type { ProposalMoves } from './use-proposal-moves.ts';

/** Everything that can be done with a proposal and has no button of its own on the card. */
export function ProposalMenu(props: {
  readonly proposal: Proposal;
  readonly name: string;
  readonly moves: ProposalMoves;
  readonly onDialog: (kind: ProposalDialogKind) => void;
}) {
  const { proposal, name, moves, onDialog } = props;
  const { doc, readOnly, undoable } = usePlan();
  const { id: meeting } = useOpenMeeting();
  const { id, state } = proposal;
  const copyLink = useCopyLink(useToasts().show);
  const disclose = useDisclose();
  const tickets = useTicketEntries(proposal.title);
  const leaving = (said: string, act: () => boolean) => {
    const focusNext = moves.focusBeside(id);
    undoable(said, act);
    focusNext();
  };
  const whileOpen: readonly MenuEntry[] = [
    { label: t('proposals.schedule'), icon: <ArrowLeft />, onAction: () => onDialog('schedule') },
    { label: t('proposals.presenter.open'), icon: <UserRoundPen />, onAction: () => onDialog('present') },
    { label: t('proposals.split.open'), icon: <Split />, onAction: () => onDialog('split') },
    {
      label: t('common.moveUp'),
      icon: <ArrowUp />,
      shortcut: 'Alt Shift Up',
      separated: true,
      onAction: () => moves.step(id, -1),
    },
    {
      label: t('common.moveDown'),
      icon: <ArrowDown />,
      shortcut: 'Alt Shift Down',
      onAction: () => moves.step(id, 1),
    },
  ];
  const link: MenuEntry = {
    label: t('proposals.link.copy'),
    icon: <Link />,
    separated: true,
    onAction: () => copyLink(`/m/${meeting}/plan/${id}`),
  };
  const settled: readonly MenuEntry[] = [
    {
      label: t('proposals.reopen'),
      icon: <RotateCcw />,
      onAction: () => leaving(t('proposals.reopened', { name }), () => reopenProposal(doc, id)),
    },
  ];
  return (
    <MenuButton
      label={t('plan.actionsFor', { name })}
      icon={<Ellipsis />}
      size="sm"
      className={styles.cardMenu}
      items={
        readOnly
          ? [link]
          : [
              { label: t('plan.edit'), icon: <Pencil />, onAction: () => onDialog('edit') },
              ...tickets(),
              ...(state === 'open' ? whileOpen : settled),
              ...(proposal.confidential
                ? [
                    {
                      label: t('plan.item.unmarkConfidential'),
                      icon: <LockOpen />,
                      onAction: () => disclose(() => unmarkProposal(doc, id)),
                    },
                  ]
                : []),
              link,
              {
                label: t('common.delete'),
                icon: <Trash2 />,
                danger: true,
                onAction: () => leaving(t('plan.deleted', { name }), () => removeProposal(doc, id)),
              },
            ]
      }
    />
  );
}
