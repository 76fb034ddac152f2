// The titles of breaks and of a day's close, in the four languages.

import { oneLine } from '../base/one-line.ts';
import type { ItemKind } from '../domain/meeting.ts';

const BREAK =
  /^(?:(?:(?:coffee|tea|lunch|dinner|bio|short|long|comfort|health|morning|afternoon|mid-?morning|stretch)(?: ?(?:\/|&|and) ?(?:coffee|tea))? )?break|(?:(?:short|long) )?(?:lunch|coffee|tea|dinner|pause)|recess|intermission|lunch (?:hour|time)|(?:kaffee|mittags)pause|mittagessen|pause[- ](?:caf[eé]|d[eé]jeuner)|d[eé]jeuner|pausa|descanso|almuerzo)[.!:]?$/i;
const CLOSE =
  /^(?:(?:close|end)(?: of (?:the )?(?:day|meeting|session)(?: \d)?)?|clos(?:ed|ing)|adjourn(?:ed|ment)?|finish|meeting (?:ends|closes|adjourn(?:s|ed))|day \d (?:ends|close)|ende|abschluss|fin|cl[oô]ture|cierre)[.!]?$/i;
const DECORATION = /\p{Extended_Pictographic}|\p{Emoji_Modifier}|\p{Cf}|\ufe0f|:[a-z_]+:|[¶*_]/gu;
const LONGEST_TITLE = 80;

export function itemKind(title: string): ItemKind {
  const words = title.length > LONGEST_TITLE ? '' : oneLine(title.normalize().replace(DECORATION, ' '));
  return BREAK.test(words) ? 'break' : CLOSE.test(words) ? 'close' : 'topic';
}
