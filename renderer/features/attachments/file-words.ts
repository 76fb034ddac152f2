// What is said of a file: what it is, and where its bytes are. Pure.

import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { formatSize } from '../../../shared/domain/files/file-kinds.ts';
import { IMPORT_SOURCE } from '../../../shared/domain/files/import-source.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { FileState } from '../../session/library/files/files.ts';

/** "Slides · 2.3 MB · Mara Okafor · 11 March 2026", without what is not known. */
export function aboutFile({ label, size, type, author, date, confidential }: Attachment): string {
  const kind = size === null ? writtenKind(type) : formatSize(size);
  return [
    confidential && t('plan.item.confidential'),
    shownLabel(label),
    kind,
    author,
    date && formatDate(date, 'long'),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** The label that marks an import's source is stored in English. */
export function shownLabel(label: string): string {
  return label === IMPORT_SOURCE ? t('attachments.importSource') : label;
}

/** A page may have said "PDF File"; a media type says nothing to people. */
function writtenKind(type: string): string {
  return /^[\w.+-]+\/[\w.+-]+$/.test(type) ? '' : type;
}

export type Whereabouts =
  /** Listed by a page that was imported; nobody has given its file. */
  | { readonly kind: 'listed' }
  /** `alone`: others take part, and none of them has it yet. */
  | { readonly kind: 'here'; readonly alone: boolean }
  /** `copies`: other computers that have it; 0 when none is known. */
  | {
      readonly kind: 'elsewhere';
      readonly copies: number;
      readonly problem: string;
      readonly isLost?: true | undefined;
    }
  | { readonly kind: 'coming'; readonly fetched: number; readonly size: number }
  /** Not known yet. */
  | { readonly kind: 'asking' };

/** `state` is undefined until this computer has looked. */
export function whereabouts(file: Attachment, state: FileState | undefined, isShared: boolean): Whereabouts {
  if (file.sha256 === null) return { kind: 'listed' };
  if (!state) return { kind: 'asking' };
  const { here, copies, fetched, problem } = state;
  if (here) return { kind: 'here', alone: isShared && copies === 0 };
  if (fetched !== null) return { kind: 'coming', fetched, size: file.size ?? 0 };
  return { kind: 'elsewhere', copies, problem, isLost: state.isLost };
}

/** '' where nothing needs to be said. */
export function whereWords(where: Whereabouts): string {
  switch (where.kind) {
    case 'listed':
      return t('attachments.where.listed');
    case 'here':
      return where.alone ? t('attachments.where.onlyHere') : '';
    case 'coming':
      return t('attachments.where.downloading', {
        part: formatSize(where.fetched),
        total: formatSize(where.size),
      });
    case 'elsewhere':
      if (where.problem !== '') return where.problem;
      if (where.copies === 0) return t('attachments.where.notHere');
      return t('attachments.where.elsewhere', { count: where.copies });
    case 'asking':
      return '';
  }
}
