// The fonts Symbol and Wingdings draw signs in the places of letters, so Word's "≤ 5 μg" is stored as "£ 5 mg".

/** Each font's signs, from the place of the space on. "_" stands where it has none. */
const SIGNS: ReadonlyMap<string, readonly string[]> = new Map([
  [
    'symbol',
    [
      ...' !∀#∃%&∋()*+,−./0123456789:;<=>?≅ΑΒΧΔΕΦΓΗΙϑΚΛΜΝΟΠΘΡΣΤΥςΩΞΨΖ[∴]⊥_‾αβχδεφγηιϕκλμνοπθρστυϖωξψζ{|}~_',
      ...'________________________________€ϒ′≤⁄∞ƒ♣♦♥♠↔←↑→↓°±″≥×∝∂•÷≠≡≈…⏐⎯↵ℵℑℜ℘⊗⊕∅∩∪⊃⊇⊄⊂⊆∈∉∠∇®©™∏√⋅¬∧∨⇔⇐⇑⇒⇓◊〈®©™∑⎛⎜⎝⎡⎢⎣⎧⎨⎩⎪〉∫⌠⎮⌡⎞⎟⎠⎤⎥⎦⎫⎬⎭_',
    ],
  ],
  [
    'wingdings',
    [
      ...' 🖉✂✁👓🕭🕮🕯🕿✆🖂🖃📪📫📬📭🗀🗁🗎🗏🗐🗄⌛🖮🖰🖲🖳🖴🖫🖬✇✍🖎✌🖏👍👎☜☞☝☟🖐☺😐☹💣🕱🏳🏱✈☼🌢❄🕆✞🕈✠✡☪☯🕉☸♈♉♊♋♌♍♎♏♐♑♒♓🙰🙵●🔾■☐🞐❑❒🞟⧫◆❖⬩⌧⮹⌘🏵🏶🙶🙷▯',
      ...'🄋➀➁➂➃➄➅➆➇➈➉🄌➊➋➌➍➎➏➐➑➒➓🙢🙠🙡🙣🙞🙜🙝🙟∙•⬝○🞆🞈🞊🞋🔿▪☐🟁🟅★🟋🟏🟓🟑⯐⌖⯎⯏⯑✪✰🕐🕑🕒🕓🕔🕕🕖🕗🕘🕙🕚🕛⮰⮱⮲⮳⮴⮵⮶⮷🙪🙫🙕🙔🙗🙖🙐🙑🙒🙓⌫⌦⮘⮚⮙⮛⮈⮊⮉⮋←→↑↓↖↗↙↘⬅➔⬆⬇🡼🡽🡿🡾⇦⇨⇧⇩⬄⇳⬁⬀⬃⬂🢬🢭✗✓☒☑_',
    ],
  ],
  // Its ticks, crosses and boxes, which Word's own menus offer.
  ['wingdings 2', Object.assign([], { 47: '✗', 48: '✓', 49: '☒', 50: '☑', 51: '☒', 52: '☒', 131: '☐' })],
]);

/** The font that an element's style or its `face` names first; `undefined` if it inherits one. */
export function fontOf(style: string, face?: string): string | undefined {
  // The bullet of a list is no text: a tick there does not mean "done".
  if (/mso-list:Ignore/i.test(style)) return '';
  const named = /(?:^|;)font(?:-family)?:(?!inherit)([^,;]*)/i.exec(style)?.[1] ?? face?.split(',')[0];
  return named
    ?.replace(/["']|^.*\dp[tx]/g, '')
    .trim()
    .toLowerCase();
}

/** The text as this font shows it. Word also stores the signs from U+F020 on. */
export function inFont(text: string, font: string): string {
  const signs = SIGNS.get(font);
  if (!signs) return text;
  return text.replace(
    /[!-~¡-ÿ\uf020-\uf0ff]/g,
    (letter) => signs[(letter.charCodeAt(0) & 0xff) - 32] ?? letter,
  );
}
