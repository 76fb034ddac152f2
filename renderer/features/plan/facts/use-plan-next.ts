import { useState } from 'react';
import { useLocation } from 'wouter';
import { errorText } from '../../../../shared/i18n/translate.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { NextChoices } from '../../../session/series/next-defaults.ts';
import { planNext } from '../../../session/series/plan-next.ts';
import { useServices } from '../../../session/services.tsx';

export function usePlanNext(onDone: () => void) {
  const open = useOpenMeeting();
  const services = useServices();
  const [, navigate] = useLocation();
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  const plan = async (choices: NextChoices) => {
    setBusy(true);
    setProblem('');
    try {
      const id = await planNext(services, open, choices);
      onDone();
      navigate(`/m/${id}/plan`);
    } catch (error) {
      setBusy(false);
      setProblem(errorText(error));
    }
  };
  return { plan, busy, problem };
}
