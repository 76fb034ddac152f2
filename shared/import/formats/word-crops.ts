// mammoth tells nothing of a picture but the content of its part. So each cropped picture gets a part of its own, which holds its name.

import { strFromU8, strToU8 } from 'fflate';
import type { Crop } from './crop-picture.ts';

const PICTURE = /<(?:\w+:blipFill|v:imagedata)\b/;
const SIDES = ['left', 'top', 'right', 'bottom'];

const attribute = (tag: string, name: string): string | undefined =>
  new RegExp(`\\s${name}=["']([^"']*)`).exec(tag)?.[1];

/** Changes `parts`. Returns each cropped picture's real path and its crop, by the content of its new part. */
export function markCrops(parts: Map<string, Uint8Array>): ReadonlyMap<string, { path: string; crop: Crop }> {
  const crops = new Map<string, { path: string; crop: Crop }>();
  for (const name of [...parts.keys()].filter((one) => /^word\/(?:document|\w+notes)\d*\.xml$/.test(one))) {
    const linksName = `${name.replace('/', '/_rels/')}.rels`;
    const links = strFromU8(parts.get(linksName) ?? new Uint8Array());
    const tags = links.match(/<Relationship\s[^<>]*/g) ?? [];
    const targets = new Map(tags.map((tag) => [attribute(tag, 'Id'), attribute(tag, 'Target') ?? '']));
    let added = '';
    const pieces = strFromU8(parts.get(name) ?? new Uint8Array()).split(new RegExp(`(?=${PICTURE.source})`));
    const marked = pieces.map((piece) => {
      const [id, crop] = [/\sr:(?:embed|id)="([^"]*)"/.exec(piece)?.[1], cropOf(piece)];
      const target = targets.get(id);
      if (!crop || target === undefined) return piece;
      const alias = `cropped${crops.size}`;
      crops.set(alias, { path: target.startsWith('/') ? target.slice(1) : `word/${target}`, crop });
      parts.set(`word/${alias}.png`, strToU8(alias));
      added += `<Relationship Id="${alias}" Type="image" Target="${alias}.png"/>`;
      return piece.replace(/(?<=\sr:(?:embed|id)=")[^"]*/, alias);
    });
    if (added === '') continue;
    parts.set(name, strToU8(marked.join('')));
    parts.set(linksName, strToU8(links.replace('</Relationships>', `${added}$&`)));
  }
  return crops;
}

/** DrawingML counts in 100,000ths or percent; the older VML in fractions or, with an "f", in 65,536ths. */
function cropOf(piece: string): Crop | null {
  const old = /^<v:imagedata\b[^<>]*/.exec(piece)?.[0];
  const own = /^<\w+:blipFill\b/.test(piece) ? (piece.split(/<\/\w+:blipFill>/, 1)[0] ?? '') : '';
  const tag = old ?? /<\w+:srcRect\b[^<>]*/.exec(own)?.[0] ?? '';
  const [left = 0, top = 0, right = 0, bottom = 0] = SIDES.map((side) => {
    const value = attribute(tag, old ? `crop${side}` : side.charAt(0)) ?? '0';
    const whole = value.endsWith('%') ? 100 : value.endsWith('f') ? 65_536 : old ? 1 : 100_000;
    return Number.parseFloat(value) / whole;
  });
  return left > 0 || top > 0 || right > 0 || bottom > 0 ? [left, top, right, bottom] : null;
}
