/**
 * Runs in the page, and treats it as Chrome's translation does: merges adjacent texts and replaces each with nested <font>
 * elements, also those that come later. `prefix` stands for the other language.
 */
export function simulateTranslation(prefix: string): void {
  const translate = (): void => {
    for (const element of document.querySelectorAll(
      'body :not(font, script, style, textarea, option, noscript)',
    )) {
      const texts = (): ChildNode[] =>
        [...element.childNodes].filter((node) => node instanceof Text && node.data.trim());
      if (!(element instanceof HTMLElement && element.translate) || texts().length === 0) continue;
      element.normalize();
      for (const text of texts()) {
        const font = document.createElement('font');
        font.appendChild(document.createElement('font')).textContent = prefix + text.textContent;
        text.replaceWith(font);
      }
    }
  };
  // A message is not affected by a test's clock.
  const { port1, port2 } = new MessageChannel();
  const observer = new MutationObserver(() => {
    observer.disconnect();
    port2.postMessage(null);
  });
  port1.onmessage = (): void => {
    translate();
    observer.observe(document, { subtree: true, childList: true, characterData: true });
  };
  port2.postMessage(null);
}
