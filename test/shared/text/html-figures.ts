// HTML whose figures change when only its characters are kept, and how each has to read as plain text.

export const HTML_FIGURES: readonly (readonly [string, string])[] = [
  ['<pre>10<sup>6</sup> CO<sub>2</sub></pre>', '10⁶ CO₂'],
  ['<p>2<sup>3<sup>4</sup></sup></p>', '2^(3⁴)'],
  ['<p>10<sup><sup>6</sup></sup></p>', '10⁶'],
  ['<p>10<span style="position:relative;top:-4.0pt;mso-text-raise:4.0pt">6</span></p>', '10⁶'],
  ['<p>CO<span style="mso-text-raise:-3.0pt">2</span></p>', 'CO₂'],
  ['<p>10<span style="mso-text-raise:.5pt">6</span></p>', '106'],
  ['<p>Cap <math><msup><mn>10</mn><mn>6</mn></msup></math> t</p>', 'Cap 10⁶ t'],
  [
    '<p>Share <math><semantics><mfrac><mn>1</mn><msqrt><mn>2</mn></msqrt></mfrac><annotation>tex</annotation></semantics></math></p>',
    'Share (1/(√2))',
  ],
  ['<p>Side <math><mroot><mn>27</mn><mn>3</mn></mroot></math></p>', 'Side ³√27'],
  [
    '<p>Seats <input value="77"><input type="hidden" value="1"><input type="password" value="2"></p>',
    'Seats 77',
  ],
];
