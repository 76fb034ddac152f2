// The style that an element of pasted or imported HTML gets from the page's style sheets and its own attribute.
// The browser cannot be asked: the content policy refuses foreign styles, and an import may run without one.

type Attributes = Readonly<Record<string, string | undefined>>;

/** Declarations as `name:value;name:value`, each name once. Selectors with combinators count only with `matches`. */
export type StyleOf = (tag: string, attrs: Attributes, matches?: (selector: string) => boolean) => string;

interface Declaration {
  readonly name: string;
  readonly value: string;
  /** The highest wins. */
  readonly rank: number;
}

/** What a sheet may set: the properties that hide text, mark it or lay out its lines. */
const READ =
  /^(?:display|visibility|opacity|text-(?:decoration|transform)|font-(?:weight|style|size)|vertical-align|background(?:-color)?|white-space|list-style-type)$/;
/** Nearly every rule sets a font or a color, so these are read only from sheets in which they can change the words. */
const RARELY_READ = /^(?:font-family|color|text-shadow|(?:-webkit-)?background-clip)$/;
const RARE_VALUE = /family:[\s"']*(?:Symbol|Wingdings)|(?<!-)color:\s*(?:transparent|rgba\([\d\s,]*,\s*0\))/i;
/** A sheet inside a comment is for another program. */
const SHEET = /<!--[\s\S]*?(?:-->|$)|<style\b([^>]*)>?([\s\S]*?)(?:<\/style\s*>|$)/gi;
const [INLINE, IMPORTANT] = [1e13, 1e14];
/** Limits the selectors that an element is tested against, so that a huge style sheet cannot slow a paste down. */
const MOST_SELECTORS_PER_NAME = 200;

/** The CSS of a page's style elements that applies on screen. */
export function sheetsOf(html: string): string {
  return Array.from(html.matchAll(SHEET), ([, attrs = '', css]) => (/print/i.test(attrs) ? '' : css)).join(
    '\n',
  );
}

/** `isWhole` is false if the sheets have more selectors for one tag or class than are read. */
export function readStyles(
  sheets: string,
  readsColors = false,
): { readonly styleOf: StyleOf; readonly isWhole: boolean } {
  /** Declarations by selector, by the class, id or tag that the selector ends with. */
  const index = new Map<string, Map<string, Map<string, Declaration>>>();
  let [order, isWhole] = [0, true];
  const isRare = readsColors || RARE_VALUE.test(sheets);
  for (const [selectors, css] of rulesOf(sheets)) {
    const read = declarations(css, 0).filter(
      ({ name }) => READ.test(name) || (isRare && RARELY_READ.test(name)),
    );
    const last = [...winners(read).values()];
    for (const selector of last.length > 0 ? selectors.split(',').map((each) => each.trim()) : []) {
      const subject =
        selector
          .replace(/\([^()]*\)|\[[^[\]]*\]/g, '')
          .split(/[\s>+~]/)
          .at(-1) ?? '';
      const key = /[.#][\w-]+/.exec(subject)?.[0] ?? /^[\w-]+/.exec(subject)?.[0].toLowerCase() ?? '*';
      const rules = index.get(key) ?? new Map<string, Map<string, Declaration>>();
      const rank = specificity(selector) * 1e7 + order++;
      const ranked = last.map((each) => ({ ...each, rank: each.rank + rank }));
      if (rules.size === MOST_SELECTORS_PER_NAME && !rules.has(selector)) isWhole = false;
      else index.set(key, rules.set(selector, winners(ranked, rules.get(selector))));
    }
  }
  const styleOf: StyleOf = (tag, attrs, matches) => {
    const classes = (attrs.class?.match(/\S+/g) ?? []).map((name) => `.${name}`);
    const found = ['*', tag, `#${attrs.id}`, ...classes].flatMap((key) =>
      [...(index.get(key) ?? [])].flatMap(([selector, rule]) =>
        selector === key || selector === tag + key || matches?.(selector) ? [...rule.values()] : [],
      ),
    );
    const won = winners([...found, ...declarations(attrs.style ?? '', INLINE)]);
    return Array.from(won.values(), ({ name, value }) => `${name}:${value}`).join(';');
  };
  return { styleOf, isWhole };
}

/** Selectors with their declarations. Rules under a condition, such as a screen's width, are left out. */
function* rulesOf(sheets: string): Generator<readonly [string, string]> {
  const open: string[] = [];
  const css = sheets.replace(/\/\*[\s\S]*?(?:\*\/|$)|<!--|-->/g, ' ');
  for (const [, text = '', brace] of css.matchAll(/([^{}]*)([{}]|$)/g)) {
    const head = brace === '{' ? text.slice(text.lastIndexOf(';') + 1).trim() : open.pop();
    if (brace === '{') open.push(head ?? '');
    else if (head && !head.startsWith('@') && open.length < 3 && open.every(isScreen)) yield [head, text];
  }
}

const isScreen = (rule: string): boolean => /^@media (?:only )?(?:screen|all)$/i.test(rule);

function specificity(selector: string): number {
  const count = (pattern: RegExp): number => Math.min(selector.match(pattern)?.length ?? 0, 99);
  return count(/#/g) * 10_000 + count(/[.[:]/g) * 100 + count(/(?:^|[\s>+~])[a-z]/gi);
}

/** Word wraps its lines anywhere, also after a colon. */
function declarations(css: string, rank: number): Declaration[] {
  return css.split(';').flatMap((written) => {
    const [, name, value = ''] = /^ ?([\w-]+) ?: ?(.*)/.exec(written.replace(/\s+/g, ' ')) ?? [];
    const plain = value.replace(/! ?important/i, '');
    if (name === undefined) return [];
    return {
      name: name.toLowerCase().replace('decoration-line', 'decoration'),
      value: plain.trim(),
      rank: plain === value ? rank : rank + IMPORTANT,
    };
  });
}

function winners(
  all: readonly Declaration[],
  won = new Map<string, Declaration>(),
): Map<string, Declaration> {
  for (const each of all) if (each.rank >= (won.get(each.name)?.rank ?? 0)) won.set(each.name, each);
  return won;
}
