// English with every letter accented and every vowel doubled, which makes it about as long as French or German.
// Plain letters on the screen then reveal text that is in no catalog.
import { type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser';
import { printAST } from '@formatjs/icu-messageformat-parser/printer.js';
import type { Catalog } from './message.ts';
import { MESSAGES as ENGLISH } from './messages/en.ts';

const PLAIN = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const ACCENTED = 'åƀçðéƒĝĥîĵķļḿñöþɋŕšţûṽŵẋýžÅƁÇÐÉƑĜĤÎĴĶĻḾÑÖÞǪŔŠŢÛṼŴẊÝŽ';

function accent(elements: readonly MessageFormatElement[]): void {
  for (const element of elements) {
    if (element.type === TYPE.literal)
      element.value = element.value
        .replace(/[aeiou]/g, '$&$&')
        .replace(/[a-z]/gi, (letter) => ACCENTED.charAt(PLAIN.indexOf(letter)));
    else if (element.type === TYPE.tag) accent(element.children);
    else if ('options' in element) for (const { value } of Object.values(element.options)) accent(value);
  }
}

export const MESSAGES = Object.fromEntries(
  Object.entries<string>(ENGLISH).map(([key, pattern]) => {
    const elements = parse(pattern);
    accent(elements);
    return [key, printAST(elements)];
  }),
) as Catalog;
