// Elements of pasted HTML, whose `style` has been renamed to `data-style` (plain-html.ts).

export function styleOf(element: Element): string {
  return element.getAttribute('data-style') ?? '';
}

export function attributesOf(element: Element): Readonly<Record<string, string>> {
  const attributes = Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value]));
  return { ...attributes, style: styleOf(element) };
}

/** Puts an element with this tag, the same content and the same style in its place. */
export function rename(element: Element, tag: string): Element {
  if (element.localName === tag) return element;
  const made = element.ownerDocument.createElement(tag);
  made.setAttribute('data-style', styleOf(element));
  made.append(...element.childNodes);
  element.replaceWith(made);
  return made;
}

export function wrap(node: ChildNode, tag: string): void {
  const around = node.ownerDocument?.createElement(tag);
  if (!around) return;
  node.replaceWith(around);
  around.append(node);
}
