// The flags of `convert` that say what goes into the output.

import type { parseArgs } from 'node:util';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { isLanguage, LANGUAGES, type Language } from '../../shared/domain/language.ts';
import { type FormatId, isRedacted, whatFor } from '../../shared/publish/export-formats.ts';
import { MAX_FOOTER, type Paper, type PublishWhat } from '../../shared/publish/publish-options.ts';

export const OUTPUT_FLAGS = {
  agenda: { type: 'boolean' },
  actions: { type: 'boolean' },
  decisions: { type: 'boolean' },
  readable: { type: 'boolean' },
  pack: { type: 'boolean' },
  'minutes-version': { type: 'string' },
  person: { type: 'string' },
  paper: { type: 'string' },
  preparation: { type: 'boolean' },
  'dial-in': { type: 'boolean' },
  'absence-reasons': { type: 'boolean' },
  confidential: { type: 'boolean' },
  quotes: { type: 'boolean' },
  'deleted-text': { type: 'boolean' },
  status: { type: 'string' },
  days: { type: 'string' },
  language: { type: 'string' },
  logo: { type: 'string' },
  footer: { type: 'string' },
  approval: { type: 'boolean' },
  embed: { type: 'boolean' },
  recurring: { type: 'boolean' },
} as const;

type Values = ReturnType<typeof parseArgs<{ options: typeof OUTPUT_FLAGS }>>['values'];

export interface OutputArguments {
  readonly format: FormatId;
  readonly what: PublishWhat;
  readonly paper: Paper;
  readonly preparation: boolean;
  /** `null` leaves it to what is usual for minutes and agendas. */
  readonly dialIn: boolean | null;
  readonly status: string | null;
  /** Numbers of days from 1; `null` is all. */
  readonly days: readonly number[] | null;
  /** "2", "2b", or "working" for the meeting as it is. Without it, the version that still says the same. */
  readonly minutesVersion?: string | undefined;
  /** The options that were asked for. A published version has its own for the rest. */
  readonly given?: readonly string[];
  /** A name, or the start of one. */
  readonly person?: string | undefined;
  readonly language?: Language | undefined;
  /** A path. */
  readonly logo?: string | undefined;
  readonly footer?: string | undefined;
  readonly confidential?: boolean | undefined;
  readonly absenceReasons?: boolean | undefined;
  readonly quotes?: boolean | undefined;
  readonly deletedText?: boolean | undefined;
  readonly approval?: boolean | undefined;
  readonly embed?: boolean | undefined;
  readonly recurring?: boolean | undefined;
}

export function readOutputArguments(format: FormatId, values: Values): Result<OutputArguments, string> {
  const { person, language, logo, footer, confidential, approval, embed, recurring } = values;
  const paper = (['A4', 'Letter'] as const).find(
    (name) => name.toLowerCase() === (values.paper ?? 'A4').toLowerCase(),
  );
  if (!paper) return fail(`--paper: '${values.paper}' is not known. It takes A4 or Letter.`);
  const days =
    values.days?.split(',').map((part) => (/^\s*\d{1,4}\s*$/u.test(part) ? Number(part) : 0)) ?? null;
  if (days?.includes(0)) return fail(`--days: '${values.days}' is no list of days like 1,3.`);
  if (language !== undefined && !isLanguage(language))
    return fail(`--language: '${language}' is not known. It takes ${LANGUAGES.join(', ')}.`);
  if ((footer?.length ?? 0) > MAX_FOOTER) return fail(`--footer: at most ${MAX_FOOTER} characters fit.`);
  const [asked, second] = (['agenda', 'actions', 'decisions', 'pack'] as const).filter(
    (flag) => values[flag] || (flag === 'actions' && person !== undefined),
  );
  if (second) return fail(`--${asked} and --${second} cannot be combined.`);
  const what = whatFor(format, asked ?? 'minutes');
  // Complete formats have always accepted --agenda, and ignore it.
  const fits = isRedacted(format) ? what === asked : asked === 'agenda';
  if (asked && !fits) return fail(`--${asked} cannot be written as ${format}.`);
  if (values.readable && format !== 'md') return fail(`--readable is for Markdown, not for ${format}.`);
  if (values['deleted-text'] && isRedacted(format))
    return fail(`--deleted-text is for json and quorum, not for ${format}.`);
  const minutesVersion = values['minutes-version'];
  if (minutesVersion !== undefined && !(isRedacted(format) && what === 'minutes'))
    return fail(
      '--minutes-version is for an export of the minutes. A json or quorum file holds all versions.',
    );
  return ok({
    ...(minutesVersion !== undefined && { minutesVersion }),
    given: Object.keys(values).map((flag) => flag.replace(/-(.)/g, (_, letter) => letter.toUpperCase())),
    ...{
      format: values.readable ? 'readable' : format,
      what,
      paper,
      days,
      person,
      language,
      logo,
      footer,
      confidential,
      approval,
      embed,
      recurring,
    },
    preparation: values.preparation ?? true,
    dialIn: values['dial-in'] ?? null,
    quotes: values.quotes,
    absenceReasons: values['absence-reasons'],
    deletedText: values['deleted-text'],
    status: values.status ?? null,
  });
}
