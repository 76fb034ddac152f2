// Numbers are fixed in their own meetings at the moment when they leave the app.

import type * as Y from 'yjs';
import { fixNumbers } from '../../../../shared/doc/sent-numbers.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { type LineNumber, lineName } from '../../../../shared/domain/registers/line-numbers.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { LINE_KINDS } from '../../../../shared/text/line-kinds.ts';
import { type EditServices, editStored } from '../edit-stored.ts';

/** All of them, because those that stayed behind would be numbered anew. */
function linesOf({
  actions,
  decisions,
  motions = [],
  remarks,
}: MeetingRegister): ReadonlyMap<string, LineNumber> {
  return new Map<string, LineNumber>([
    ...actions.map((line) => [lineName(LINE_KINDS.actionItem.letter, line.id), line] as const),
    ...decisions
      .filter(({ motion }) => !motion)
      .map((line) => [lineName(LINE_KINDS.decision.letter, line.id), line] as const),
    ...motions.map((line) => [lineName(LINE_KINDS.motion.letter, line.id), line] as const),
    ...remarks.map((line) => [lineName(LINE_KINDS[line.kind].letter, line.id), line] as const),
  ]);
}

export function hasLooseNumbers(register: MeetingRegister): boolean {
  return [...linesOf(register).values()].some(({ fixedOn }) => fixedOn === undefined);
}

export interface OpenDocument {
  readonly id: MeetingId;
  readonly doc: Y.Doc;
  readonly readOnly: boolean;
}

/**
 * Stores the numbers as these registers give them; in the open meeting before it returns. Resolves with false where some
 * can still change.
 */
export async function fixNumbersIn(
  services: EditServices,
  registers: readonly MeetingRegister[],
  open?: OpenDocument,
): Promise<boolean> {
  const at = services.now();
  const results = [...new Set(registers)].map(async (register) => {
    const lines = linesOf(register);
    // A suffix is stored when it is first sent.
    if ([...lines.values()].every(({ fixedOn, suffix }) => fixedOn && !suffix)) return true;
    const fix = (doc: Y.Doc): true => fixNumbers(doc, lines, register.firstDay, at);
    const isFixed =
      register.meeting === open?.id
        ? !open.readOnly && fix(open.doc)
        : (await editStored(services)(register.meeting, fix, 'publishing')).ok;
    return isFixed || !hasLooseNumbers(register);
  });
  return (await Promise.all(results)).every(Boolean);
}
