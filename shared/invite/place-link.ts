// A link to a place in the app, as "Copy link" and the address bar give it. Unlike an invite, it carries no key.

const PLACE_LINK = /^(?:https?|app):\/\/[^\s#]+#(\/(?:m|series)\/[^\s?#]+)$/;

/** What follows the `#`, if `text` is such a link and nothing else. */
export function readPlaceLink(text: string): string | null {
  return PLACE_LINK.exec(text.trim())?.[1] ?? null;
}
