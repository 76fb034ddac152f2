// Whether a line answers the question above it.

import { halfWidth } from '../base/half-width.ts';
import { anyOf, only } from './words.ts';

const LABEL = /^\s*(?:answer|antwort|r[ée]ponse|respuesta|a)\s?:\s+(?=\S)/i;
/** "No" and "None" are answers. */
const STILL_OPEN = only(
  `[([]?(?:${anyOf('unsettled')}|unknown|unbekannt|(?:we |i )?(?:don['’]t|do not) know|no answer|nobody knows)[)\\]]?(?: yet)?(?:(?:[.,;]| [–—(-]| (?:at|until|next)\\b).*)?|[-–—?….]+`,
);

/** True for "Answer: we do", but not for the label alone or "Answer: TBD". */
export function isAnswerLine(line: string): boolean {
  const text = halfWidth(line.slice(0, 200));
  const label = LABEL.exec(text)?.[0];
  return label !== undefined && !STILL_OPEN.test(text.slice(label.length).trim());
}
