// Messages as data. Layers below the interface return these, and the interface translates them.
import { IntlMessageFormat } from 'intl-messageformat';
import { MESSAGES } from './messages/en.ts';

export type MessageKey = keyof typeof MESSAGES;

/** ICU MessageFormat patterns. */
export type Catalog = Readonly<Record<MessageKey, string>>;

export type MessageValues = Readonly<Record<string, string | number | boolean>>;

/** Plain data, so it can cross a worker or IPC boundary. */
export interface Message {
  readonly key: MessageKey;
  readonly values?: MessageValues;
}

export interface Translator {
  readonly locale: string;
  readonly compile: (key: MessageKey) => IntlMessageFormat;
  readonly format: (key: MessageKey, values?: MessageValues) => string;
}

export function message(key: MessageKey, values?: MessageValues): Message {
  return values ? { key, values } : { key };
}

export function createTranslator(locale: string, catalog: Catalog): Translator {
  const compiled = new Map<MessageKey, IntlMessageFormat>();
  const compile = (key: MessageKey): IntlMessageFormat => {
    const pattern = compiled.get(key) ?? new IntlMessageFormat(catalog[key], locale);
    compiled.set(key, pattern);
    return pattern;
  };
  return {
    locale,
    compile,
    // Most messages are plain labels, which need no parsing.
    format: (key, values) =>
      /[{<']/.test(catalog[key]) ? String(compile(key).format(values)) : catalog[key],
  };
}

export const ENGLISH: Translator = createTranslator('en', MESSAGES);

/** For the command line, logs and `Error.message`. */
export function inEnglish({ key, values }: Message): string {
  return ENGLISH.format(key, values);
}

/** An error meant for the user: `errorText` translates its `reason`. */
export class UserError extends Error {
  readonly reason: Message;

  constructor(reason: Message, options?: ErrorOptions) {
    super(inEnglish(reason), options);
    this.reason = reason;
  }
}
