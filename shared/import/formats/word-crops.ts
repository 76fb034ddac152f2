// mammoth tells nothing of a picture but the content of its part. So each cropped picture gets a part of its own, which holds its name.

import { strFromU8, strToU8 } from 'fflate';
import { type Crop, unlessMirrored } from './crop-picture.ts';

export interface Cropped {
  readonly path: string;
  /** `null` if something is cut off that is not understood. */
  readonly crop: Crop | null;
}

interface Placed {
  /** The XML from this picture to the next. */
  readonly piece: string;
  readonly target: string | undefined;
  /** `undefined` if all of it shows. */
  crop: Crop | null | undefined;
}

const BEFORE_PICTURE = /(?=<(?:\w+:)?(?:blipFill|imagedata)\b)/;
const LINK = /^(.*?<(?:\w+:)?(?:blip|imagedata)\b[^<>]*?\s\w+:(?:embed|id)\s*=\s*["'])([^"']*)/s;
const ALTERNATIVES = /<(\/?)(?:\w+:)?(AlternateContent|Fallback)\b/g;
const SIDES = ['left', 'top', 'right', 'bottom'];
/** Outlines that take no more than the tips of a picture's corners. */
const BOX = /^(?:rect|round\w*Rect|flowChartProcess)$/;
/** A picture that overhangs its frame by less has only been rounded. */
const OVERHANG = 0.005;

const attribute = (tag: string, name: string): string | undefined =>
  new RegExp(`\\s${name}\\s*=\\s*["']([^"']*)`).exec(tag)?.[1];
const tagOf = (xml: string, name: string): string | undefined =>
  new RegExp(`<(?:\\w+:)?${name}\\b[^<>]*`).exec(xml)?.[0];
/** The XML of the picture's own fill. */
const fillOf = (piece: string): string =>
  /^<(?:\w+:)?imagedata\b[^<>]*|^<(?:\w+:)?blipFill\b.*?(?:<\/(?:\w+:)?blipFill>|$)/s.exec(piece)?.[0] ?? '';

/** Changes `parts`. Returns each cropped picture's real path and its crop, by the content of its new part. */
export function markCrops(parts: Map<string, Uint8Array>): ReadonlyMap<string, Cropped> {
  const crops = new Map<string, Cropped>();
  const isLibreOffice = strFromU8(parts.get('docProps/app.xml') ?? new Uint8Array()).includes('LibreOffice');
  for (const name of [...parts.keys()].filter((one) => /^word\/(?:document|\w+notes)\d*\.xml$/.test(one))) {
    const linksName = `${name.replace('/', '/_rels/')}.rels`;
    const links = strFromU8(parts.get(linksName) ?? new Uint8Array());
    const tags = links.match(/<Relationship\s[^<>]*/g) ?? [];
    const targets = new Map(tags.map((tag) => [attribute(tag, 'Id'), attribute(tag, 'Target') ?? '']));
    let added = '';
    const pictures = strFromU8(parts.get(name) ?? new Uint8Array())
      .split(BEFORE_PICTURE)
      .map((piece): Placed => {
        const id = LINK.exec(fillOf(piece))?.[2];
        return id === undefined
          ? { piece, target: undefined, crop: undefined }
          : { piece, target: targets.get(id) ?? '', crop: cropOf(piece, isLibreOffice) };
      });
    cropFallbacks(pictures);
    const marked = pictures.map(({ piece, target, crop }) => {
      if (crop === undefined || target === undefined) return piece;
      const alias = `cropped${crops.size}`;
      crops.set(alias, { path: target.startsWith('/') ? target.slice(1) : `word/${target}`, crop });
      parts.set(`word/${alias}.png`, strToU8(alias));
      added += `<Relationship Id="${alias}" Type="image" Target="${alias}.png"/>`;
      return piece.replace(LINK, `$1${alias}`);
    });
    if (added === '') continue;
    parts.set(name, strToU8(marked.join('')));
    parts.set(linksName, strToU8(links.replace('</Relationships>', `${added}$&`)));
  }
  return crops;
}

/** Word shows a drawing, and mammoth reads its copy for older programs, which LibreOffice writes without the crops. */
function cropFallbacks(pictures: readonly Placed[]): void {
  const open: { readonly shown: Placed[]; copies?: Placed[] }[] = [];
  const add = (picture: Placed): void => {
    (open.at(-1)?.copies ?? open.at(-1)?.shown)?.push(picture);
  };
  for (const picture of pictures) {
    if (picture.target !== undefined) add(picture);
    for (const [, isEnd, tag] of picture.piece.matchAll(ALTERNATIVES)) {
      const inner = open.at(-1);
      if (tag === 'Fallback') {
        if (inner) inner.copies ??= [];
      } else if (!isEnd) open.push({ shown: [] });
      else if (inner) {
        open.pop();
        const { shown, copies = [] } = inner;
        const isCropped = shown.some(({ crop }) => crop !== undefined);
        const isUnclear = shown.some(({ crop }) => crop === null);
        for (const [at, copy] of copies.entries()) {
          const twin = shown.length === copies.length ? shown[at] : undefined;
          if (twin && twin.target === copy.target)
            copy.crop = twin.crop === undefined ? copy.crop : twin.crop;
          else if (isUnclear || (isCropped && !copy.crop)) copy.crop = null;
          add(copy);
        }
      }
    }
  }
}

function cropOf(piece: string, isLibreOffice: boolean): Placed['crop'] {
  const fill = fillOf(piece);
  const old = tagOf(fill, 'imagedata');
  const crop = sharesOf(old ?? tagOf(fill, 'srcRect') ?? '', old !== undefined);
  const end = old ? -1 : piece.search(/<\/(?:\w+:)?pic>/);
  const outline = piece.slice(0, Math.max(end, 0));
  const isUnclear =
    crop.some(Number.isNaN) ||
    !sharesOf(tagOf(fill, 'fillRect') ?? '', false).every((share) => share > -OVERHANG) ||
    tagOf(fill, 'tile') !== undefined ||
    tagOf(outline, 'custGeom') !== undefined ||
    !BOX.test(attribute(tagOf(outline, 'prstGeom') ?? '', 'prst') ?? 'rect');
  if (isUnclear) return null;
  if (!crop.some((share) => share > 0)) return undefined;
  const isMirrored = (way: string): boolean =>
    isLibreOffice && /^(?:1|true)$/.test(attribute(tagOf(outline, 'xfrm') ?? '', way) ?? '');
  return unlessMirrored(crop, isMirrored('flipH'), isMirrored('flipV'));
}

/** DrawingML counts in 100,000ths or percent; the older VML in fractions or, with an "f", in 65,536ths. */
function sharesOf(tag: string, isOld: boolean): Crop {
  const [left = 0, top = 0, right = 0, bottom = 0] = SIDES.map((side) => {
    const value = attribute(tag, isOld ? `crop${side}` : side.charAt(0)) ?? '0';
    const whole = value.endsWith('%') ? 100 : value.endsWith('f') ? 65_536 : isOld ? 1 : 100_000;
    return Number(value.replace(/[%f]$/, '')) / whole;
  });
  return [left, top, right, bottom];
}
