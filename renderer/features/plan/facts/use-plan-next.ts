import { useLocation } from 'wouter';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { NextChoices } from '../../../session/series/next-defaults.ts';
import { planNext } from '../../../session/series/plan-next.ts';
import { useServices } from '../../../session/services.tsx';
import { useSubmit } from '../../../ui/use-submit.ts';

export function usePlanNext(onDone: () => void) {
  const open = useOpenMeeting();
  const services = useServices();
  const [, navigate] = useLocation();
  const { busy, problem, submit } = useSubmit();
  const plan = (choices: NextChoices) =>
    submit(async () => {
      const id = await planNext(services, open, choices);
      onDone();
      navigate(`/m/${id}/plan`);
    });
  return { plan, busy, problem };
}
