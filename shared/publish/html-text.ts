// Text on its way into an export. Every string of a meeting passes through here.

// Control characters but tab and line end, and the characters that reorder or override the direction of what follows them.
// Direction is set by `dir="auto"` and `<bdi>` instead, which cannot reach beyond their element.
const UNPRINTABLE = /(?![\t\n])\p{Cc}|[\u202a-\u202e\u2066-\u2069\ufeff\ufff9-\ufffb\ufffe\uffff]/gu;
const LONE_SURROGATE = /\p{Surrogate}/gu;
const SPECIAL: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

export function cleanText(text: string): string {
  return text.replace(UNPRINTABLE, '').replace(LONE_SURROGATE, '\ufffd');
}

/** For element content and for attributes in double quotes. */
export function escapeHtml(text: string): string {
  return cleanText(text).replace(/[&<>"']/gu, (character) => SPECIAL[character] ?? character);
}
