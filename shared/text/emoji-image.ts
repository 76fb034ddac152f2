// Chats and wikis send emoji as pictures.

const EMOJI = /^(?=.*[^\d#*])[\p{Extended_Pictographic}\p{Emoji_Component}]+$/u;
const SHORTCODE = /^(?::[\p{L}\d_+'-]+:)+$/u;
/** Slack, GitHub and Twemoji name the file after the code points: `1f44d-1f3fd@2x.png`. */
const CODE_POINTS = /\/([\da-f]{4,5}(?:-[\da-f]{4,5}){0,9})(?:@\dx)?\.\w+(?:\?|$)/i;

/** The emoji that an `<img>` with these attributes shows, else its name (":shipit:"); `null` for any other picture. */
export function emojiOfImage(attrs: Readonly<Record<string, string>>): string | null {
  const name = (attrs['data-emoji-fallback'] ?? attrs.alt ?? attrs.title ?? '').trim();
  if (EMOJI.test(name)) return name;
  if (!SHORTCODE.test(name) && !/\b(?:emoticon|emoji)\b/.test(attrs.class ?? '')) return null;
  const points = CODE_POINTS.exec(attrs.src ?? '')?.[1]?.split('-') ?? [];
  const named = String.fromCodePoint(...points.map((point) => Number.parseInt(point, 16)));
  return EMOJI.test(named) ? named : name;
}
