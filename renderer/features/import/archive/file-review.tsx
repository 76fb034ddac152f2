import { t } from '../../../../shared/i18n/translate.ts';
import type { OpenedFile as OpenedMeeting } from '../../../../shared/import/open-file.ts';
import { isDateQuestion } from '../../../../shared/import/report/fidelity-report.ts';
import type { OpenedFile } from '../../../../shared/ipc/contract.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { type Asking, DateOrderQuestion, DateQuestion } from '../date-questions.tsx';
import { FindingsList } from '../findings-list.tsx';
import { ImportPage } from '../import-page.tsx';
import { MeetingPreview } from '../meeting-preview.tsx';
import { ReviewPanes } from '../review-panes.tsx';
import { sortFindings } from '../sort-findings.ts';
import type { ReadFile } from '../use-reading.ts';

/** One meeting of an archive, beside the file that it was read from. */
export function FileReview(props: {
  readonly source: OpenedFile;
  readonly opened: OpenedMeeting;
  /** Which of the file's meetings is shown. */
  readonly index: number;
  readonly asking: Asking;
  readonly others: readonly ReadFile[];
  readonly homeHref: string;
  readonly onClose: () => void;
}) {
  const { source, opened, asking } = props;
  const { record, report } = opened.earlier?.[props.index - 1] ?? opened;
  // The time zone is asked for once, in the list.
  const findings = report.findings.filter(({ kind }) => kind !== 'time-zone');
  const questions = findings.filter(isDateQuestion).length;
  return (
    <ImportPage
      homeHref={props.homeHref}
      onBack={props.onClose}
      name={source.name}
      action={
        <Button variant="primary" autoFocus onPress={props.onClose}>
          {t('import.backToList')}
        </Button>
      }
    >
      <ReviewPanes
        {...props}
        findings={(actions, apply) => (
          <FindingsList
            sorted={sortFindings(findings)}
            record={record}
            questions={questions}
            source={actions}
            onApply={apply}
          >
            <DateQuestion asking={asking} source={source} findings={findings} />
            <DateOrderQuestion asking={asking} findings={findings} />
          </FindingsList>
        )}
      >
        <MeetingPreview record={record} isDated={questions === 0} />
      </ReviewPanes>
    </ImportPage>
  );
}
