// How attributes of our own nodes travel through the clipboard: as data attributes, checked when they are read back, because
// what is pasted may come from anywhere.

import type { Attribute, Attributes } from '@tiptap/core';
import { LINE_NODES } from '../../../shared/text/line-nodes.ts';
import type { RichAttr } from '../../../shared/text/rich-text-attrs.ts';
import { RICH_NODES, type RichNodeName } from '../../../shared/text/rich-text-check.ts';

/** `data-action-item` for `actionItem`. */
export function dataName(name: string): string {
  return `data-${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

export const LINE_SELECTOR = [...LINE_NODES.keys()].map((type) => `[${dataName(type)}]`).join();

export function attributesOf(type: RichNodeName): Attributes {
  const rules = Object.entries<RichAttr>(RICH_NODES[type].attrs);
  return Object.fromEntries(rules.map(([name, rule]) => [name, attribute(type, name, rule)]));
}

function attribute(
  type: string,
  name: string,
  { fallback, check, holdsPeople, isObject }: RichAttr,
): Attribute {
  // A remark's kind is the value of the attribute that marks it: data-remark="question".
  const data = dataName(name === 'kind' ? type : name);
  return {
    default: fallback,
    parseHTML: (element) => {
      const text = element.getAttribute(data);
      if (typeof fallback === 'boolean') return text !== null;
      if (isObject) return [parsed(text)].find(check) ?? fallback;
      // People travel with their names (copy/people.ts), and are checked once those are taken off.
      if (holdsPeople)
        return text ? (Array.isArray(fallback) ? text.split(' ').filter(Boolean) : text) : fallback;
      return (text ? [text, Number(text)].find(check) : null) ?? fallback;
    },
    renderHTML: ({ [name]: value }) => {
      if (typeof value === 'boolean') return value ? { [data]: '' } : {};
      if (isObject) return value ? { [data]: JSON.stringify(value) } : {};
      const text = [value].flat().join(' ');
      return text === '' ? {} : { [data]: text };
    },
  };
}

function parsed(json: string | null): unknown {
  try {
    return JSON.parse(json ?? 'null');
  } catch {
    return null;
  }
}
