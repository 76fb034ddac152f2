import { formatDate } from '../../../shared/domain/calendar/display.ts';
import { translate } from '../../../shared/i18n/translate.ts';
import { explainFinding, type Finding } from '../../../shared/import/report/fidelity-report.ts';

/** In the interface language and the user's date format. */
export function findingText(finding: Finding): string {
  return explainFinding(finding, translate, formatDate);
}
