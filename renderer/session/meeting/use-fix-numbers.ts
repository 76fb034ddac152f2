import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { fixNumbersIn } from '../library/exports/fix-numbers.ts';
import { useServices } from '../services.tsx';
import { useOpenMeetingIfAny } from './meeting-context.tsx';

/** Fixes the numbers that these registers give, and says so where that fails. Nobody waits for meetings that are not open. */
export function useFixNumbers(
  show: (message: { readonly text: string; readonly tone: 'warn' }) => unknown,
): (registers: readonly MeetingRegister[]) => void {
  const services = useServices();
  const open = useOpenMeetingIfAny();
  const warn = (): unknown => show({ text: t('publish.numbersLoose'), tone: 'warn' });
  return (registers) => {
    const here = open
      ? { id: open.id, doc: open.doc, readOnly: open.access.getState().kind !== 'edit' }
      : undefined;
    void fixNumbersIn(services, registers, here).then((isFixed) => isFixed || warn(), warn);
  };
}
