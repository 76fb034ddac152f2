import { useEffect } from 'react';
import { ReplanDialog } from '../replan/replan-dialog.tsx';
import { type Run, useRun } from '../run-context.tsx';
import { LengthDialog } from './length-dialog.tsx';
import { GapQuestion, RehearsalQuestion, StartQuestion } from './off-plan-questions.tsx';
import type { RunQuestion } from './use-run-controls.ts';

/** What the view asks, one at a time. But for a start all of it is about the live item. */
export function RunDialogs() {
  const run = useRun();
  const { question, ask, live } = run;
  const isMoot = question !== null && !applies(question, run);
  // Others have moved the run on: it is not to come up again with the next item.
  useEffect(() => {
    if (isMoot) ask(null);
  }, [isMoot, ask]);
  if (question === null || isMoot) return null;
  const close = () => ask(null);
  if (question === 'length') return <LengthDialog onClose={close} />;
  if (question === 'replan') return live && <ReplanDialog live={live} onClose={close} />;
  if ('move' in question) return <GapQuestion move={question.move} gap={question.gap} onClose={close} />;
  const { start, rehearsed } = question;
  return rehearsed ? (
    <RehearsalQuestion day={rehearsed} item={start} onClose={close} />
  ) : (
    <StartQuestion item={start} onClose={close} />
  );
}

function applies(question: RunQuestion, { state, live }: Run): boolean {
  if (typeof question === 'string') return live !== null;
  return 'move' in question ? question.turn === state.startEvent : state.item === null;
}
