import { useMemo, useState } from 'react';
import type { FormatId, RedactedFormat } from '../../../shared/publish/export-formats.ts';
import { Button } from '../../ui/button.tsx';
import { PdfView } from '../../ui/pdf/pdf-view.tsx';
import { Strip } from '../../ui/strip.tsx';
import { ExportProgress } from './export-progress.tsx';
import styles from './publish-view.module.css';
import { type PreviewInput, usePreview } from './use-preview.ts';

const REFLOWS = 'Shown as PDF. The file has the same content, but its own line and page breaks.';
const HOLDS_MORE = 'Shown as PDF. The file holds the whole meeting, also what is not shown here.';

/** What stands in for each format, and what the reader should know of that. */
const PREVIEWS: Readonly<Record<FormatId, readonly [shown: RedactedFormat, note?: string]>> = {
  pdf: ['pdf'],
  docx: ['pdf', REFLOWS],
  html: ['pdf', REFLOWS],
  md: ['md'],
  eml: ['pdf', 'This PDF is attached to the e-mail.'],
  ics: ['ics'],
  csv: ['csv'],
  json: ['pdf', HOLDS_MORE],
  quorum: ['pdf', HOLDS_MORE],
};

export function Preview(props: Omit<PreviewInput, 'format'> & { readonly format: FormatId }) {
  const { record, options } = props;
  const [format, note] = PREVIEWS[props.format];
  const preview = usePreview(useMemo(() => ({ format, record, options }), [format, record, options]));
  const [viewerProblem, setViewerProblem] = useState('');
  const { content, messages = [] } = preview.outcome ?? {};
  const problem = preview.isCancelled
    ? 'The preview was cancelled.'
    : content === null
      ? messages.join(' ')
      : viewerProblem;
  const retry = (): void => {
    setViewerProblem('');
    preview.retry();
  };
  return (
    <main className={styles.desk} aria-label="Preview" aria-busy={preview.stage !== null}>
      {problem ? (
        <div className={styles.instead}>
          <p role="status">{problem}</p>
          <Button onPress={retry}>{preview.isCancelled ? 'Show preview' : 'Try again'}</Button>
        </div>
      ) : (
        <>
          {note && <Strip tone="neutral">{note}</Strip>}
          {messages.map((message) => (
            <Strip key={message} tone="warn" role="status">
              {message}
            </Strip>
          ))}
          {content instanceof Blob && (
            <PdfView bytes={content} name="Pages" zoom={1} embedded onProblem={setViewerProblem} />
          )}
          {typeof content === 'string' && (
            <textarea className={styles.source} aria-label="File content" readOnly value={content} />
          )}
        </>
      )}
      {preview.stage !== null && (
        <div className={styles.working}>
          <ExportProgress stage={preview.stage} onCancel={preview.cancel} />
        </div>
      )}
    </main>
  );
}
