// Binary codec combinators. One description of a message gives its type, its encoder and its validating decoder.
// Every value has exactly one encoding, so encoded values can be signed.

interface Input {
  readonly bytes: Uint8Array;
  offset: number;
}

/** Single bytes and runs of bytes, joined once at the end. */
type Output = (number | Uint8Array)[];

export interface Codec<T> {
  write(value: T, output: Output): void;
  read(input: Input): T;
}

export type Decoded<C> = C extends Codec<infer T> ? T : never;
type Fields = Readonly<Record<string, Codec<unknown>>>;
type Struct<F extends Fields> = { readonly [K in keyof F]: Decoded<F[K]> };
type Union<V extends Record<string, Fields>> = {
  [K in keyof V]: { readonly type: K } & Struct<V[K]>;
}[keyof V];

class CodecError extends RangeError {}

function check(condition: boolean, problem: string): asserts condition {
  if (!condition) throw new CodecError(problem);
}

/** Throws a RangeError for a value that `decode` would refuse. */
export function encode<T>(codec: Codec<T>, value: T): Uint8Array<ArrayBuffer> {
  const output: Output = [];
  codec.write(value, output);
  let length = 0;
  for (const part of output) length += typeof part === 'number' ? 1 : part.length;
  const result = new Uint8Array(length);
  let offset = 0;
  for (const part of output) {
    if (typeof part === 'number') result[offset] = part;
    else result.set(part, offset);
    offset += typeof part === 'number' ? 1 : part.length;
  }
  return result;
}

/** `null` for malformed input. Byte fields of the result are views into `source`. */
export function decode<T>(codec: Codec<T>, source: Uint8Array): T | null {
  const input = { bytes: new Uint8Array(source.buffer, source.byteOffset, source.length), offset: 0 };
  try {
    const value = codec.read(input);
    return input.offset === source.length ? value : null;
  } catch (error) {
    if (error instanceof CodecError) return null;
    throw error;
  }
}

const UINT_LIMIT = 2 ** 49;

/** Unsigned LEB128 of at most seven bytes. */
export const uint: Codec<number> = {
  write(value, output) {
    check(Number.isInteger(value) && value >= 0 && value < UINT_LIMIT, 'Integer out of range');
    let rest = value;
    for (; rest >= 128; rest = Math.floor(rest / 128)) output.push(128 + (rest % 128));
    output.push(rest);
  },
  read(input) {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = input.bytes[input.offset++];
      check(byte !== undefined && scale < UINT_LIMIT && (byte > 0 || scale === 1), 'Malformed integer');
      value += (byte % 128) * scale;
      if (byte < 128) return value;
    }
  },
};

export function bytes(min: number, max: number = min): Codec<Uint8Array> {
  return {
    write(value, output) {
      check(value.length >= min && value.length <= max, 'Byte length out of range');
      if (min !== max) uint.write(value.length, output);
      output.push(value);
    },
    read(input) {
      const length = min === max ? min : uint.read(input);
      input.offset += length;
      check(length >= min && length <= max && input.offset <= input.bytes.length, 'Byte length out of range');
      return input.bytes.subarray(input.offset - length, input.offset);
    },
  };
}

const IDENTIFIER = /^[\w.-]*$/;

/** ASCII letters, digits, `_`, `.` and `-`. */
export function identifier(min: number, max: number = min): Codec<string> {
  const raw = bytes(min, max);
  return {
    write(value, output) {
      check(IDENTIFIER.test(value), 'Malformed identifier');
      const codes = new Uint8Array(value.length);
      for (let index = 0; index < value.length; index += 1) codes[index] = value.charCodeAt(index);
      raw.write(codes, output);
    },
    read(input) {
      let value = '';
      for (const code of raw.read(input)) value += String.fromCharCode(code);
      check(IDENTIFIER.test(value), 'Malformed identifier');
      return value;
    },
  };
}

/** Encoded as the position in `values`. */
export function oneOf<const T>(values: readonly T[]): Codec<T> {
  return {
    write: (value, output) => uint.write(values.indexOf(value), output),
    read(input) {
      const value = values[uint.read(input)];
      check(value !== undefined, 'Unknown variant');
      return value;
    },
  };
}

export const bool: Codec<boolean> = oneOf([false, true]);

export function nullable<T>(codec: Codec<T>): Codec<T | null> {
  return {
    write(value, output) {
      bool.write(value !== null, output);
      if (value !== null) codec.write(value, output);
    },
    read: (input) => (bool.read(input) ? codec.read(input) : null),
  };
}

export function list<T>(codec: Codec<T>, max: number): Codec<readonly T[]> {
  return {
    write(values, output) {
      check(values.length <= max, 'List too long');
      uint.write(values.length, output);
      for (const value of values) codec.write(value, output);
    },
    read(input) {
      const length = uint.read(input);
      check(length <= max, 'List too long');
      const values: T[] = [];
      while (values.length < length) values.push(codec.read(input));
      return values;
    },
  };
}

/** Fields are encoded in the order in which they are declared. */
export function struct<F extends Fields>(fields: F): Codec<Struct<F>> {
  const entries = Object.entries(fields);
  return {
    write(value, output) {
      for (const [name, codec] of entries) codec.write(value[name], output);
    },
    read(input) {
      const value: Record<string, unknown> = {};
      for (const [name, codec] of entries) value[name] = codec.read(input);
      return value as Struct<F>;
    },
  };
}

/** A union tagged by `type`, which is encoded as the variant's position. */
export function union<V extends Record<string, Fields>>(variants: V): Codec<Union<V>> {
  const tag = oneOf(Object.keys(variants));
  const codecs = new Map(Object.entries(variants).map(([type, fields]) => [type, struct(fields)]));
  return {
    write(value, output) {
      tag.write(String(value.type), output);
      codecs.get(String(value.type))?.write(value, output);
    },
    read(input) {
      const type = tag.read(input);
      return { type, ...codecs.get(type)?.read(input) } as Union<V>;
    },
  };
}
