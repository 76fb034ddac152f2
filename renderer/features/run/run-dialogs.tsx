import { useEffect } from 'react';
import { LengthDialog } from './length-dialog.tsx';
import { EndQuestion, ItemEndQuestion, StartQuestion } from './off-plan-questions.tsx';
import { ReplanDialog } from './replan-dialog.tsx';
import { useRun } from './run-context.tsx';

/** What the view asks, one at a time. But for a start all of it is about the live item. */
export function RunDialogs() {
  const { question, ask, live } = useRun();
  const isMoot =
    question !== null && (typeof question === 'object' && 'start' in question) === (live !== null);
  // Others have moved the run on: it is not to come up again with the next item.
  useEffect(() => {
    if (isMoot) ask(null);
  }, [isMoot, ask]);
  if (question === null || isMoot) return null;
  const close = () => ask(null);
  if (typeof question === 'object' && 'start' in question)
    return <StartQuestion item={question.start} onClose={close} />;
  if (!live) return null;
  if (typeof question === 'object')
    return <ItemEndQuestion live={live} next={question.moveTo} onClose={close} />;
  switch (question) {
    case 'length':
      return <LengthDialog onClose={close} />;
    case 'replan':
      return <ReplanDialog live={live} onClose={close} />;
    case 'end':
      return <EndQuestion live={live} onClose={close} />;
  }
}
