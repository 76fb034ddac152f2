// Isolates a right-to-left name or title inside a message, so that it neither reads in the wrong order nor turns the sentence.

import type { Translator } from '../../shared/i18n/message.ts';

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/;

/** Messages that become file names, stored or exported text, or compared lines, where invisible characters do harm. */
const PLAIN_MESSAGES =
  /^(actions\.(file\.|decision\.ofMeeting)|attachments\.zip\.name|run\.times\.fileName|desktop\.restore\.copyTitle|history\.(line\.|labelled)|editor\.(fact\.|image\.name)|common\.with$)/;

export function isolateValues<T>(values: Readonly<Record<string, T>>): Record<string, T | string> {
  const isolate = (value: T): T | string =>
    typeof value === 'string' && RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value;
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, isolate(value)]));
}

export function withIsolation(translator: Translator): Translator {
  return {
    ...translator,
    format: (key, values) => {
      const text = translator.format(key, values);
      const isPlain = !values || !RIGHT_TO_LEFT.test(text) || PLAIN_MESSAGES.test(key);
      return isPlain ? text : translator.format(key, isolateValues(values));
    },
  };
}
