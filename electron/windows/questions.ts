import type { MessageBoxOptions } from 'electron';
import { t } from '../../shared/i18n/translate.ts';

/** The first button is the default. */
const BUTTONS = {
  unsaved: ['desktop.ask.keepOpen', 'desktop.ask.discard'],
  unsent: ['desktop.ask.keepOpen', 'desktop.ask.closeAnyway'],
  guests: ['desktop.ask.keepOpen', 'desktop.ask.closeAnyway'],
  miniTimer: ['common.cancel', 'desktop.ask.openAnyway'],
  crashed: ['common.tryAgain', 'desktop.role.quit'],
  unresponsive: ['desktop.ask.wait', 'desktop.role.reload'],
} as const;

export type Question = keyof typeof BUTTONS;

export function messageBox(question: Question): MessageBoxOptions {
  return {
    type: question === 'crashed' ? 'error' : 'warning',
    message: t(`desktop.ask.${question}.title`),
    detail: t(`desktop.ask.${question}.detail`),
    buttons: BUTTONS[question].map((key) => t(key)),
    defaultId: 0,
    cancelId: question === 'crashed' ? 1 : 0,
  };
}
