// What is left of a line while its fields are taken out. It only ever deletes, so each field knows where it stood.

export interface Span<Field> {
  readonly field: Field;
  readonly from: number;
  readonly to: number;
}

export class LineRest<Field> {
  text: string;
  readonly spans: Span<Field>[] = [];
  readonly #cuts: { readonly at: number; readonly length: number }[] = [];

  constructor(line: string) {
    this.text = line;
  }

  /** Without a `field`, what goes is only punctuation. */
  cut(at: number, length: number, field?: Field): void {
    if (length === 0) return;
    if (field) this.spans.push({ field, from: this.#source(at), to: this.#source(at + length - 1) + 1 });
    this.#cuts.push({ at, length });
    this.text = this.text.slice(0, at) + this.text.slice(at + length);
  }

  /** Cuts the first match, if there is one. */
  take(pattern: RegExp, field?: Field): boolean {
    const match = pattern.exec(this.text);
    if (match) this.cut(match.index, match[0].length, field);
    return match !== null;
  }

  #source(index: number): number {
    return this.#cuts.reduceRight((place, { at, length }) => (place < at ? place : place + length), index);
  }
}
