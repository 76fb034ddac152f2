// A browser's page translation replaces text nodes that React still refers to. React would then throw when it removes one or
// inserts before one, and its updates would go to a node that is off the page. So an element gets its own children back just
// before React changes them, and the browser translates it again. Editors are not translated: ProseMirror opts out.

/** For each translated element, the function that puts its own children back. */
const restorers = new WeakMap<Node, () => void>();
const { appendChild, insertBefore, removeChild } = Node.prototype;

const isReactNode = (node: Node): boolean => Object.keys(node).some((key) => key.startsWith('__reactFiber'));

export function tolerateTranslation(): void {
  const removedByPage = new WeakSet<Node>();
  const restoreFor = (parent: Node, child: Node): void => {
    if (restorers.has(parent) && isReactNode(child)) restorers.get(parent)?.();
  };
  Node.prototype.appendChild = function <T extends Node>(this: Node, child: T): T {
    restoreFor(this, child);
    return appendChild.call(this, child) as T;
  };
  Node.prototype.insertBefore = function <T extends Node>(this: Node, child: T, next: Node | null): T {
    restoreFor(this, child);
    return insertBefore.call(this, child, next) as T;
  };
  Node.prototype.removeChild = function <T extends Node>(this: Node, child: T): T {
    restoreFor(this, child);
    // A translator that runs as a script of the page calls this too, once it has put a <font> beside the text.
    const isReplaced = [child.previousSibling, child.nextSibling].some((node) => node?.nodeName === 'FONT');
    if (!isReplaced) removedByPage.add(child);
    return removeChild.call(this, child) as T;
  };

  const hasLostText = ({ target, removedNodes }: MutationRecord): boolean =>
    [...removedNodes].some(
      (node) =>
        node instanceof Text && node.parentNode !== target && !removedByPage.has(node) && isReactNode(node),
    );
  new MutationObserver((records) => {
    const translated = records.filter(hasLostText);
    if (translated.length === 0) return;
    const changes = Map.groupBy(records, ({ target }) => target);
    for (const { target } of translated) if (!restorers.has(target)) remember(target, changes);
  }).observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}

function remember(parent: Node, changes: ReadonlyMap<Node, readonly MutationRecord[]>): void {
  const children = childrenBefore(parent, changes.get(parent) ?? []);
  // A translator may merge adjacent texts into the first of them.
  const texts = children
    .filter((node) => node instanceof Text)
    .map((node) => ({ node, original: changes.get(node)?.[0]?.oldValue ?? node.data }));
  const restore = (updates: readonly MutationRecord[] = observer.takeRecords()): void => {
    observer.disconnect();
    restorers.delete(parent);
    for (const { node, original } of texts)
      if (!updates.some(({ target }) => target === node)) node.data = original;
    for (const node of [...parent.childNodes]) if (!children.includes(node)) node.remove();
    // Children that are in place are not moved, so they keep the focus.
    for (const [at, node] of children.entries())
      if (parent.childNodes[at] !== node) insertBefore.call(parent, node, parent.childNodes[at] ?? null);
  };
  const observer: MutationObserver = new MutationObserver(restore);
  for (const { node } of texts) observer.observe(node, { characterData: true });
  restorers.set(parent, restore);
}

function childrenBefore(parent: Node, changes: readonly MutationRecord[]): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of changes.toReversed()) {
    const at = previousSibling ? children.indexOf(previousSibling) + 1 : 0;
    children.splice(at, addedNodes.length, ...removedNodes);
  }
  return children;
}
