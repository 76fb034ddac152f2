// Word documents, through mammoth. Tracked changes read as accepted; a finding's line is the number of its paragraph.

import { strFromU8, strToU8 } from 'fflate';
import mammoth from 'mammoth';
import { saysConfidential } from '../confidential-copy.ts';
import { MAX_NODES } from '../tree/html-tree.ts';
import type { Page } from '../tree/page.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { readHtmlPage } from './html-page.ts';
import { marginFindings, unseenFindings } from './margins.ts';
import { packXml, textOfHtml, unpackXml } from './office-package.ts';
import type { ReadOptions } from './pdf.ts';
import { collectPictures } from './pictures.ts';
import { isOwnExport, OWN_STYLES, withoutRepeats } from './quorum/own-export.ts';
import { zipDirectory } from './unzip.ts';
import { readColors } from './word-colors.ts';
import { markCrops } from './word-crops.ts';
import { labelsAsAttributes, withLabels } from './word-numbers.ts';
import { asShown, readLooks, wordsOf } from './word-runs.ts';

const STYLES = [
  "p[style-name='Title'] => h1:fresh",
  ...[1, 2, 3, 4, 5].map((level) => `p[style-name='Heading ${level}'] => h${level + 1}:fresh`),
  "p[style-name='List Bullet'] => ul > li:fresh",
  "p[style-name='List Number'] => ol > li:fresh",
  'u => u',
  'highlight => mark',
  "p[style-name='Footer'] => footer:fresh",
];

/** A body paragraph in the footer's style. Quorum's own exports start with one, whose date is not the meeting's. */
const MARGIN_LINE = /<footer>.*?<\/footer>/gs;

export async function readPages(bytes: Uint8Array, options: ReadOptions): Promise<Page[]> {
  const { pictures, findings: cropped, take } = collectPictures(bytes, options);
  const parts = unpackXml(bytes);
  const xml = (name: string): string => strFromU8(parts.get(`word/${name}.xml`) ?? new Uint8Array());
  const styles = xml('styles');
  const lookOfStyle = readLooks(styles);
  const colors = readColors(parts);
  const unseen = [...parts].flatMap(([name, part]): Unseen[] => {
    if (/^word\/comments\d*\.xml$/.test(name))
      return strFromU8(part)
        .split('<w:comment ')
        .slice(1)
        .map((one) => ({ kind: 'comment', line: null, text: wordsOf(one) }));
    if (!/^word\/(?:document|footnotes|endnotes|header|footer)\d*\.xml$/.test(name)) return [];
    const shown = asShown(strFromU8(part), lookOfStyle, colors);
    parts.set(name, strToU8(shown.xml));
    return shown.unseen;
  });
  if (parts.has('word/document.xml'))
    parts.set('word/document.xml', strToU8(withLabels(xml('document'), xml('numbering'), styles)));
  // mammoth tells only the content of a picture, so that is its path.
  for (const path of zipDirectory(bytes).keys()) if (!parts.has(path)) parts.set(path, strToU8(path));
  const crops = markCrops(parts);
  const archive = packXml(parts);
  // Its Node build reads the first, its browser build the second.
  const input = { buffer: archive, arrayBuffer: archive };
  const isOwn = isOwnExport(styles);
  const converted = await mammoth.convertToHtml(input, {
    styleMap: isOwn ? [...STYLES, ...OWN_STYLES] : STYLES,
    includeEmbeddedStyleMap: false,
    externalFileAccess: false,
    convertImage: mammoth.images.imgElement(async (image) => {
      const name = await image.read('utf8').catch(() => '');
      const cut = crops.get(name);
      return { src: '', ...(await take(cut?.path ?? name, cut && (() => cut.crop))) };
    }),
  });
  const { html: value, findings: repeats } = isOwn
    ? withoutRepeats(converted.value, true)
    : { html: converted.value, findings: [] };
  const html = labelsAsAttributes(value).replace(MARGIN_LINE, '\n');
  const page = readHtmlPage(html.replace(/<\/(?:p|h\d|li)>/g, '$&\n'), { nodes: MAX_NODES });
  // mammoth skips page headers and footers.
  const margins = [...parts]
    .filter(([name]) => /^word\/(?:header|footer)\d*\.xml$/.test(name))
    .map(([, xml]) => wordsOf(strFromU8(xml)));
  const inBody = (value.match(MARGIN_LINE) ?? []).map(textOfHtml);
  const findings = marginFindings([...inBody, ...margins], isOwn ? 'furniture' : 'leftover');
  const isConfidential = isOwn && inBody.some(saysConfidential);
  return [
    {
      ...page,
      // mammoth skips what it does not know. The list labels between noncharacters are no text of the document.
      written: xml('document')
        .split('</w:p>')
        .map((one) => ({ line: null, text: wordsOf(one).replace(/\ufdd0[^\ufdd1]*\ufdd1/g, '') })),
      pictures,
      isOwn,
      isConfidential,
      findings: [...repeats, ...findings, ...unseenFindings(unseen), ...cropped],
    },
  ];
}
