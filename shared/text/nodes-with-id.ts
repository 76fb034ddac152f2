import { RICH_NODES } from './rich-text-check.ts';

/** Action items, decisions and remarks: a copy of one is another one, and gets an id of its own. */
export const NODES_WITH_ID: readonly string[] = Object.entries(RICH_NODES).flatMap(([name, { attrs }]) =>
  'id' in attrs ? [name] : [],
);
