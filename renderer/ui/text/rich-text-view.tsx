// Preparation notes and minutes as plain elements, read-only: no editor is loaded for it. Links leave through
// safeHref, so a text from a peer cannot carry a script. It does not know where the text is kept.

import { Circle, CircleCheck } from 'lucide-react';
import { createContext, Fragment, memo, type ReactElement, type ReactNode, use } from 'react';
import { useStore } from 'zustand';
import { formatDate } from '../../../shared/domain/calendar/display.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { type LinkedText, withMentions } from '../../../shared/domain/tickets/mentions.ts';
import { t } from '../../../shared/i18n/translate.ts';
import {
  isSettled,
  isSimpleLine,
  kindOf,
  lineLabel,
  type SimpleLine,
} from '../../../shared/text/line-nodes.ts';
import { STYLE_TAGS } from '../../../shared/text/marks.ts';
import type {
  ActionItemNode,
  DecisionNode,
  RichBlock,
  RichDoc,
  RichInline,
  RichMark,
  Table,
} from '../../../shared/text/rich-text.ts';
import { safeHref } from '../../../shared/text/safe-href.ts';
import { Button } from '../controls/button.tsx';
import { cx } from '../cx.ts';
import { Chip, type Tone } from '../display/chip.tsx';
import { FollowUpContext } from './follow-up.ts';
import { LINE_ICONS } from './line-looks.ts';
import { MotionLine, ShownText } from './motion-line.tsx';
import { reachSideways } from './reach-sideways.ts';
import styles from './rich-text-view.module.css';
import { TextImageView } from './text-images.tsx';
import { TicketLink, useTickets } from './tickets.tsx';

/** By action item, the status and due date to show in place of those in its line. */
export const CurrentStates = createContext<ReadonlyMap<
  string,
  Pick<ActionItemNode['attrs'], 'status' | 'due'>
> | null>(null);

export function RichTextView(props: {
  readonly doc: RichDoc;
  readonly people: readonly Person[];
  readonly className?: string | undefined;
}) {
  return (
    <div className={cx(styles.doc, props.className)} data-prose>
      <ShownText value={props.doc}>
        <Blocks blocks={props.doc.content} people={props.people} />
      </ShownText>
    </div>
  );
}

interface BlocksProps {
  readonly blocks: readonly RichBlock[];
  readonly people: readonly Person[];
}

function Blocks({ blocks, people }: BlocksProps) {
  // Read-only and replaced as a whole: the place in the list is the only identity a line of text has.
  // biome-ignore lint/suspicious/noArrayIndexKey: see above
  return blocks.map((block, index) => <MemoBlock key={index} block={block} people={people} />);
}

/** A colleague's key re-renders only the blocks around its line. */
const MemoBlock = memo(BlockView);

function BlockView({
  block,
  people,
}: {
  readonly block: RichBlock;
  readonly people: readonly Person[];
}): ReactElement {
  if (isSimpleLine(block) || block.type === 'decision') return <LabelledLine line={block} />;
  switch (block.type) {
    case 'paragraph':
      return <p>{inline(block.content)}</p>;
    case 'heading': {
      const Tag = (['h4', 'h5', 'h6'] as const)[block.attrs.level - 1] ?? 'h6';
      return <Tag aria-level={2 + block.attrs.level}>{inline(block.content)}</Tag>;
    }
    case 'bulletList':
      return <ul>{listItems(block.content, people)}</ul>;
    case 'orderedList':
      return <ol start={block.attrs.start}>{listItems(block.content, people)}</ol>;
    case 'blockquote':
      return (
        <blockquote dir="auto">
          <Blocks blocks={block.content} people={people} />
        </blockquote>
      );
    case 'codeBlock':
      return (
        <pre ref={reachSideways}>
          <code>{block.content?.map(({ text }) => text).join('')}</code>
        </pre>
      );
    case 'table':
      return <TableView table={block} people={people} />;
    case 'horizontalRule':
      return <hr />;
    case 'image':
      return <TextImageView {...block.attrs} />;
    case 'motion':
      return (
        <MotionLine motion={block} people={people}>
          {inline(block.content)}
        </MotionLine>
      );
    case 'actionItem':
      return <ActionLine action={block} people={people} />;
  }
}

function TableView({ table, people }: { readonly table: Table; readonly people: readonly Person[] }) {
  const rows = table.content.map((row, index) => {
    const Cell = table.attrs.header && index === 0 ? 'th' : 'td';
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
      <tr key={index}>
        {row.content.map((cell, column) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
          <Cell key={column} scope={Cell === 'th' ? 'col' : undefined}>
            <Blocks blocks={cell.content} people={people} />
          </Cell>
        ))}
      </tr>
    );
  });
  return (
    <table ref={reachSideways}>
      <tbody>{rows}</tbody>
    </table>
  );
}

function LabelledLine({ line }: { readonly line: SimpleLine | DecisionNode }) {
  const isDecision = line.type === 'decision';
  const Icon = isSettled(line) ? CircleCheck : LINE_ICONS[kindOf(line)].Icon;
  return (
    <div
      className={cx(styles.line, isDecision ? styles.decision : styles.remark)}
      dir="auto"
      data-id={line.attrs.id}
    >
      <Icon size={isDecision ? 14 : 16} />
      <div>
        <bdi className={styles.kind}>{lineLabel(line, t)}</bdi> {inline(line.content)}
      </div>
    </div>
  );
}

const TONES: Readonly<Record<ActionItemNode['attrs']['status'], Tone>> = {
  open: 'neutral',
  'in-progress': 'accent',
  done: 'ok',
  deferred: 'warn',
  cancelled: 'neutral',
};

function ActionLine({
  action,
  people,
}: {
  readonly action: ActionItemNode;
  readonly people: readonly Person[];
}) {
  const { id, assignees, helpers } = action.attrs;
  const { due, status } = use(CurrentStates)?.get(id) ?? action.attrs;
  const names = (ids: readonly string[]) =>
    ids.flatMap((id) => findPerson(people, id)?.name ?? []).join(', ');
  const who = names(assignees);
  const helped = names(helpers);
  const followed = useStore(use(FollowUpContext), ({ lines }) => lines?.get(id));
  return (
    // Without a named group, Orca reads the whole text again in place of the date.
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for controls
    <div
      role="group"
      aria-label={t('editor.kind.actionItem')}
      className={styles.line}
      dir="auto"
      data-id={id}
    >
      {status === 'done' ? <CircleCheck /> : <Circle />}
      <div>
        <bdi>
          {who && <span className={styles.who}>{who}</span>}
          {helped && `, ${t('common.with', { names: helped })}`}
        </bdi>
        {(who || helped) && ': '}
        {action.content.map((part, index) =>
          part.type === 'paragraph' ? (
            // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
            <Fragment key={index}>{inline(part.content)}</Fragment>
          ) : (
            // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
            <div key={index} className={styles.note}>
              {part.attrs.date && <bdi>{formatDate(part.attrs.date, 'short')}</bdi>}
              {part.attrs.date && ': '}
              {inline(part.content)}
            </div>
          ),
        )}
      </div>
      {followed?.label && (
        <span>
          <Button variant="quiet" size="sm" aria-haspopup="dialog" onPress={followed.openHistory}>
            {followed.label}
          </Button>
        </span>
      )}
      {status === 'open' && due ? (
        <Chip>{formatDate(due, 'shortWithYear')}</Chip>
      ) : (
        <Chip tone={TONES[status]}>{t(`common.status.${status}`)}</Chip>
      )}
    </div>
  );
}

function listItems(items: readonly { readonly content: readonly RichBlock[] }[], people: readonly Person[]) {
  return items.map((item, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
    <li key={index} dir="auto">
      <Blocks blocks={item.content} people={people} />
    </li>
  ));
}

function inline(content: readonly RichInline[] | undefined): ReactNode {
  return content && <Inline content={content} />;
}

function Inline({ content }: { readonly content: readonly RichInline[] }): ReactNode {
  return withMentions(content, useTickets().tracker).map((node, index) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: read-only text, see Blocks
    node.type === 'hardBreak' ? <br key={index} /> : <Fragment key={index}>{marked(node)}</Fragment>,
  );
}

function marked(node: LinkedText): ReactNode {
  let text: ReactNode = node.ticket ? <TicketLink href={node.ticket}>{node.text}</TicketLink> : node.text;
  for (const mark of (node.marks ?? []).toReversed()) text = withMark(mark, text);
  return text;
}

const TAGS = { ...STYLE_TAGS, bold: 'strong', italic: 'em' } as const;

function withMark(mark: RichMark, inner: ReactNode): ReactNode {
  if (mark.type === 'disputed') {
    // The label is real text here, so that the browser copies it with the words.
    return (
      <>
        <span data-disputed="">{inner}</span>
        <small data-disputed-label>{` [${t('editor.review.disputed')}]`}</small>
      </>
    );
  }
  if (mark.type !== 'link') {
    const Tag = TAGS[mark.type];
    return <Tag>{inner}</Tag>;
  }
  const href = safeHref(mark.attrs.href);
  if (!href) return inner;
  return (
    <a href={href} target="_blank" rel="noopener noreferrer">
      {inner}
    </a>
  );
}
