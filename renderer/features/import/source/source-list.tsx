// The lines of a document as a list box, with table cells side by side. Only the chunks near the window are drawn.

import { Pencil } from 'lucide-react';
import {
  type KeyboardEvent,
  type MouseEvent,
  type ReactNode,
  type Ref,
  useEffect,
  useId,
  useMemo,
  useRef,
  useState,
} from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { CorrectedLine } from '../../../../shared/import/corrections/line-roles.ts';
import type { LineKind } from '../../../../shared/import/tree/corrected.ts';
import { cx } from '../../../ui/cx.ts';
import { Chip, type Tone } from '../../../ui/display/chip.tsx';
import { extendSelection, type Selection, selectOnly, toggleLine } from './selection.ts';
import styles from './source.module.css';

export interface SourceListProps {
  readonly lines: readonly CorrectedLine[];
  readonly selection: Selection;
  /** The lines that a correction would apply to. */
  readonly matches: ReadonlySet<string>;
  readonly describedBy: string;
  readonly ref: Ref<HTMLDivElement>;
  readonly onSelect: (selection: Selection) => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

const CHUNK = 100;
const LINE_HEIGHT = 32;
const STEPS: Readonly<Record<string, number>> = {
  ArrowDown: 1,
  ArrowUp: -1,
  PageDown: 10,
  PageUp: -10,
  End: Infinity,
  Home: -Infinity,
};
const TONES: Partial<Record<LineKind, Tone>> = {
  action: 'accent',
  decision: 'decision',
  motion: 'decision',
  heading: 'neutral',
  text: 'neutral',
  skipped: 'warn',
};

export function SourceList(props: SourceListProps) {
  const { lines, selection, onSelect } = props;
  const prefix = useId();
  const isTouch = useRef(false);
  const chunks = useMemo(() => chunksOf(lines), [lines]);
  useEffect(() => {
    const line = document.getElementById(prefix + selection.active);
    const list = line?.closest('[role=listbox]');
    if (!line || !list) return undefined;
    // Also when the tools below take room from the list.
    const observer = new ResizeObserver(() => line.scrollIntoView({ block: 'nearest' }));
    observer.observe(list);
    return () => observer.disconnect();
  }, [prefix, selection]);

  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    const to = Math.min(Math.max(selection.active + (step ?? 0), 1), lines.length);
    if (event.key === ' ') onSelect(toggleLine(selection, to));
    else if (step === undefined) {
      props.onKeyDown(event);
      return;
    } else if (event.shiftKey) onSelect(extendSelection(selection, to));
    else onSelect(event.ctrlKey || event.metaKey ? { ...selection, active: to } : selectOnly(to));
    event.preventDefault();
  };
  const onClick = (event: MouseEvent): void => {
    const id = Number((event.target as Element).closest('[role=option]')?.id.slice(prefix.length));
    if (!id) return;
    if (event.shiftKey) onSelect(extendSelection(selection, id));
    else
      onSelect(
        event.ctrlKey || event.metaKey || isTouch.current ? toggleLine(selection, id) : selectOnly(id),
      );
  };

  const drawLine = (line: CorrectedLine): ReactNode => (
    <Line key={line.id} {...props} line={line} id={prefix + line.id} />
  );
  const drawRow = (row: readonly CorrectedLine[]): ReactNode =>
    row[0]?.cell ? (
      <div
        key={row[0].id}
        className={styles.row}
        style={{ gridTemplateColumns: chunks.columns.get(row[0].table) }}
      >
        {[...Map.groupBy(row, ({ cell }) => cell?.column ?? 0)].map(([column, cell]) => (
          <div key={column} style={{ gridColumn: column + 1 }}>
            {cell.map(drawLine)}
          </div>
        ))}
      </div>
    ) : (
      row.map(drawLine)
    );
  return (
    <div
      ref={props.ref}
      role="listbox"
      tabIndex={0}
      aria-multiselectable
      aria-label={t('import.source')}
      aria-describedby={props.describedBy}
      aria-activedescendant={selection.active > 0 ? prefix + selection.active : undefined}
      className={styles.lines}
      onKeyDown={onKeyDown}
      onClick={onClick}
      onPointerDown={({ pointerType }) => {
        isTouch.current = pointerType === 'touch';
      }}
    >
      {chunks.rows.map((rows, index) => (
        <Chunk
          key={rows[0]?.[0]?.id}
          height={rows.length * LINE_HEIGHT}
          isNeeded={index === 0 || rows.some((row) => row.some(({ id }) => Number(id) === selection.active))}
          draw={() => rows.map(drawRow)}
        />
      ))}
    </div>
  );
}

/** Rows of lines, and for each table a width for each column that follows the length of its text. */
function chunksOf(lines: readonly CorrectedLine[]) {
  const rows = [...Map.groupBy(lines, ({ id, cell }) => cell?.row ?? id).values()];
  const longest = new Map<string | undefined, number[]>();
  for (const { table, cell, text } of lines) {
    if (!cell) continue;
    const lengths = longest.get(table) ?? [];
    lengths[cell.column] = Math.max(lengths[cell.column] ?? 0, Math.min(text.length, 90));
    longest.set(table, lengths);
  }
  const widths = (lengths: number[]): string =>
    Array.from(lengths, (length) => (length ? `minmax(84px, ${length + 8}fr)` : '0')).join(' ');
  return {
    rows: [...Map.groupBy(rows, (_, index) => Math.floor(index / CHUNK)).values()],
    columns: new Map([...longest].map(([table, lengths]) => [table, widths(lengths)])),
  };
}

function Chunk(props: {
  readonly height: number;
  readonly isNeeded: boolean;
  readonly draw: () => ReactNode;
}) {
  const ref = useRef<HTMLDivElement>(null);
  const [view, setView] = useState({ isNear: false, height: props.height });
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        const { isIntersecting = false, boundingClientRect } = entries.at(-1) ?? {};
        setView(({ height }) => ({ isNear: isIntersecting, height: boundingClientRect?.height || height }));
      },
      { root: ref.current?.parentElement ?? null, rootMargin: '800px 0px' },
    );
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  const isDrawn = view.isNear || props.isNeeded;
  return (
    <div ref={ref} style={isDrawn ? undefined : { height: view.height }}>
      {isDrawn && props.draw()}
    </div>
  );
}

function Line({
  line,
  id,
  lines,
  selection,
  matches,
}: SourceListProps & { readonly line: CorrectedLine; readonly id: string }) {
  const { bullet, depth, roles, parts } = line;
  const own = line.kinds.length > 0 ? line.kinds : undefined;
  const above = lines[Number(line.id) - 2];
  const isNumbered = above?.line !== line.line && !(line.cell && above?.cell?.row === line.cell.row);
  return (
    <div
      id={id}
      role="option"
      tabIndex={-1}
      aria-selected={selection.ids.has(Number(line.id))}
      aria-posinset={Number(line.id)}
      aria-setsize={lines.length}
      data-active={selection.active === Number(line.id)}
      data-match={matches.has(line.id)}
      data-number={isNumbered ? line.line : undefined}
      className={cx(styles.line, (line.heading !== undefined || line.cell?.isHead) && styles.heading)}
    >
      <span
        className={styles.text}
        style={{ paddingInlineStart: Math.min(Math.max(depth - 1, 0), 6) * 14 }}
        dir="auto"
      >
        {bullet && `${bullet} `}
        {wordsOf(line)}
      </span>{' '}
      <span className={own ? styles.kinds : 'visually-hidden'}>
        {(own ?? (['text'] as const)).map((kind) => (
          <Chip
            key={kind}
            tone={TONES[kind] ?? 'ok'}
            icon={
              [...roles, ...parts.map(({ role }) => role)].some((role) => role === kind) && (
                <Pencil role="img" aria-hidden={false} aria-label={t('import.corrected')} />
              )
            }
          >
            {t(`import.role.${kind}`)}
          </Chip>
        ))}
      </span>
    </div>
  );
}

/** Its run-in title in bold, and its corrected parts underlined. */
function wordsOf({ text, lead, parts }: CorrectedLine): ReactNode[] {
  const bold = text.startsWith(lead) ? lead.length : 0;
  const cuts = [...new Set([0, bold, ...parts.flatMap(({ from, to }) => [from, to])])].sort((a, b) => a - b);
  return cuts.map((at, i) => {
    const Tag = parts.some(({ from, to }) => from <= at && at < to) ? 'u' : at < bold ? 'b' : 'span';
    return <Tag key={at}>{text.slice(at, cuts[i + 1])}</Tag>;
  });
}
