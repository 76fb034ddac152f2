import { useState } from 'react';
import { useLocation } from 'wouter';
import { readRecord } from '../../../../shared/doc/record.ts';
import { errorText } from '../../../../shared/i18n/translate.ts';
import { editOpen } from '../../../session/library/edit-stored.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { NextChoices } from '../../../session/series/next-defaults.ts';
import { planNext } from '../../../session/series/plan-next.ts';
import { useServices } from '../../../session/services.tsx';
import { usePlan } from '../plan-context.tsx';

export function usePlanNext(onDone: () => void) {
  const { doc } = usePlan();
  const { id: from } = useOpenMeeting();
  const services = useServices();
  const [, navigate] = useLocation();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const plan = async (choices: NextChoices, taken: ReadonlySet<string>) => {
    setBusy(true);
    setProblem('');
    try {
      const id = await planNext(
        services,
        { id: from, record: readRecord(doc), edit: editOpen(doc), taken },
        choices,
      );
      onDone();
      navigate(`/m/${id}/plan`);
    } catch (error) {
      setBusy(false);
      setProblem(errorText(error));
    }
  };
  return { plan, busy, problem };
}
