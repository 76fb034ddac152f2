// Lengths as OpenDocument and Word's older shapes write them.

const PER_INCH: Readonly<Record<string, number>> = { in: 1, cm: 2.54, mm: 25.4, pt: 72, pc: 6, px: 96 };

/** A number without a known unit counts as inches. */
export function inches(length = ''): number {
  return (Number.parseFloat(length) || 0) / (PER_INCH[length.slice(-2)] ?? 1);
}
