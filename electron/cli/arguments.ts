// The command line in words: what was asked for, or why it makes no sense. Reads no file and touches nothing.

import { parseArgs } from 'node:util';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { isTimeZone } from '../../shared/domain/calendar/zones.ts';
import type { TimeZone } from '../../shared/domain/time.ts';
import { FORMATS, type Format, formatOf } from './formats.ts';
import { INPUT_OPTIONS, type InputArguments, readInputArguments } from './input-arguments.ts';
import { OUTPUT_FLAGS, type OutputArguments, readOutputArguments } from './output-arguments.ts';

export interface ConvertCommand extends OutputArguments, InputArguments {
  readonly kind: 'convert';
  readonly input: string;
  /** `null` is standard output. */
  readonly output: string | null;
  readonly zone: TimeZone | null;
  /** A Quorum file gets the document that it was converted from as an attachment. */
  readonly original?: true;
}

export type Command =
  | ConvertCommand
  | { readonly kind: 'help' }
  | { readonly kind: 'version' }
  | { readonly kind: 'schema' };

const OPTIONS = {
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean' },
  schema: { type: 'boolean' },
  to: { type: 'string' },
  zone: { type: 'string' },
  original: { type: 'boolean' },
  ...INPUT_OPTIONS,
  ...OUTPUT_FLAGS,
} as const;

type Values = ReturnType<typeof parse>['values'];

export function readArguments(args: readonly string[]): Result<Command, string> {
  let parsed: ReturnType<typeof parse>;
  try {
    parsed = parse(args);
  } catch (error) {
    // parseArgs explains itself in its first sentence; the rest is advice on quoting.
    if (error instanceof TypeError) return fail(error.message.split('. ')[0] ?? error.message);
    throw error;
  }
  const { values, positionals } = parsed;
  if (values.help) return ok({ kind: 'help' });
  if (values.version) return ok({ kind: 'version' });
  if (values.schema) return ok({ kind: 'schema' });
  const [command, input, output, ...more] = positionals;
  if (command === undefined) return fail('Nothing to do. Try: quorum convert IN OUT');
  if (command !== 'convert')
    return fail(`There is no command '${command}'. The commands are start, convert and relay.`);
  if (input === undefined || output === undefined || more.length > 0) {
    return fail(`convert takes two files, IN and OUT; it was given ${positionals.length - 1}.`);
  }
  return readConvert(input, output, values);
}

function parse(args: readonly string[]) {
  return parseArgs({ args: [...args], options: OPTIONS, allowPositionals: true, allowNegative: true });
}

function readConvert(input: string, output: string, values: Values): Result<Command, string> {
  const reading = readInputArguments(input, values);
  if (!reading.ok) return reading;
  const format = readFormat(output, values.to);
  if (!format.ok) return format;
  const { zone } = values;
  if (zone !== undefined && !isTimeZone(zone)) {
    return fail(`--zone: '${zone}' is no time zone. It takes a name like America/Phoenix.`);
  }
  if (values.original && format.value !== 'quorum') return fail('--original is only for a .quorum file.');
  const asked = readOutputArguments(format.value, values);
  if (!asked.ok) return asked;
  return ok({
    kind: 'convert',
    input,
    output: output === '-' ? null : output,
    zone: zone ?? null,
    ...(values.original && { original: true }),
    ...reading.value,
    ...asked.value,
  });
}

function readFormat(output: string, to: string | undefined): Result<Format, string> {
  if (to !== undefined) {
    const named = formatOf(`.${to}`);
    return named ? ok(named) : fail(`--to: '${to}' is not known. It takes ${FORMATS.join(', ')}.`);
  }
  if (output === '-')
    return fail('Standard output has no file name: say which format with --to, e.g. --to json.');
  const format = formatOf(output);
  if (format) return ok(format);
  return fail(
    `${output}: cannot write this kind of file. It must end in ${FORMATS.map((f) => `.${f}`).join(', ')}.`,
  );
}
