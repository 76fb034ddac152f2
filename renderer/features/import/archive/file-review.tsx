import { t } from '../../../../shared/i18n/translate.ts';
import { isDateQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { ImportPage } from '../import-page.tsx';
import { MeetingPreview } from '../meeting-preview.tsx';
import { ReviewPanes, type ReviewPanesProps } from '../review-panes.tsx';

interface FileReviewProps extends Omit<ReviewPanesProps, 'children'> {
  readonly homeHref: string;
  readonly onClose: () => void;
}

/** One meeting of an archive, beside the file that it was read from. */
export function FileReview({ homeHref, onClose, ...panes }: FileReviewProps) {
  const { source, opened, index = 0 } = panes;
  const { record, report } = opened.earlier?.[index - 1] ?? opened;
  return (
    <ImportPage
      homeHref={homeHref}
      onBack={onClose}
      name={source.name}
      action={
        <Button variant="primary" autoFocus onPress={onClose}>
          {t('import.backToList')}
        </Button>
      }
    >
      <ReviewPanes {...panes}>
        <MeetingPreview record={record} isDated={!report.findings.some(isDateQuestion)} />
      </ReviewPanes>
    </ImportPage>
  );
}
