// The parser for pasted Markdown loads when the page is idle, so that a guest does not wait for it.

/** Whether an editor view's latest paste was made with Shift, or into code. */
export const pastedPlain: WeakMap<object, boolean> = new WeakMap();

/** Whether the lines of an editor view's latest paste are read as if they were typed. */
export const pastedAsTyped: WeakMap<object, boolean> = new WeakMap();

export let markdownParser: typeof import('../../../shared/import/paste/markdown-html.ts') | undefined;

/** A paste never waits: until the parser is here, Markdown is read as plain text with lists. */
export async function loadMarkdownParser(): Promise<void> {
  markdownParser ??= await import('../../../shared/import/paste/markdown-html.ts').catch(() => undefined);
}
