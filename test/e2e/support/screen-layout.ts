// Checks of an enlarged screen and of one in forced colours. Both run in the page.

/**
 * Text and controls that no scrolling brings into sight, text printed over other text, a page that scrolls sideways, and
 * scrolling parts too low to read in. While a dialog or menu is open, only that is checked.
 */
export function layoutProblems(): string[] {
  const found = new Set<string>();
  const style = (element: Element) => getComputedStyle(element);
  const rem = Number.parseFloat(style(document.documentElement).fontSize);
  const name = (node: Node): string =>
    ((node instanceof Element && node.ariaLabel) || node.textContent || node.nodeName).trim().slice(0, 40);
  /** The element and the boxes that can clip or scroll it. */
  const boxesOf = (element: Element | null): Element[] =>
    !element || element === document.body
      ? []
      : [element, ...(style(element).position === 'fixed' ? [] : boxesOf(element.parentElement))].filter(
          (box) => style(box).display !== 'contents',
        );
  /** The active comment stands beside its words, and may push others off the page. Their words or Tab bring them back. */
  const isPushedAway = (element: Element): boolean => {
    const card = element.closest('[data-margin=cards] :not([data-active]) > article');
    const page = card?.closest('[data-margin]');
    return !!card && !!page && card.getBoundingClientRect().top < page.getBoundingClientRect().top;
  };
  const isShown = (element: Element): boolean =>
    element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) &&
    !isPushedAway(element) &&
    !element.closest('[inert], [data-page], [role=tooltip]') &&
    !boxesOf(element).some((box) => style(box).clipPath === 'inset(50%)');
  const scrolls = (overflow: string): boolean => /auto|scroll/.test(overflow);
  /** What lies over the page on purpose: a drawer, a toast, a bar that sticks. */
  const layerOf = (element: Element | null): Element | undefined =>
    boxesOf(element).find((box) => {
      const { position, backgroundColor, boxShadow } = style(box);
      if (position === 'sticky' || position === 'fixed') return true;
      return (
        position === 'absolute' &&
        (boxShadow !== 'none' || !backgroundColor.startsWith('rgba') || box.matches('[data-notices]'))
      );
    });

  const elements = [...document.body.querySelectorAll('*')].filter(isShown);
  const texts = elements.flatMap((element) =>
    [...element.childNodes].filter(
      (node) => node instanceof Text && node.data.trim() !== '' && !element.matches('textarea'),
    ),
  );
  const linesOf = (node: Node): DOMRect[] => {
    const range = new Range();
    range.selectNode(node);
    return [...range.getClientRects()].filter(({ width }) => width > 1);
  };

  const lines = texts.flatMap((text) => {
    const boxes = boxesOf(text.parentElement).filter((box) => style(box).overflow !== 'visible');
    const clips = boxes.map((box) => box.getBoundingClientRect());
    // Texts in one scrolling part are compared wherever they are, and with other texts only where they are in sight.
    const scroller = boxes.findIndex((box) => scrolls(style(box).overflowY));
    const layer = layerOf(text.parentElement);
    return linesOf(text).map((line) => {
      // A line's box is higher than its letters.
      const cut = (by: DOMRect[]) => ({
        left: Math.max(line.left, ...by.map(({ left }) => left)),
        right: Math.min(line.right, ...by.map(({ right }) => right)),
        top: Math.max(line.top + line.height / 5, ...by.map(({ top }) => top)),
        bottom: Math.min(line.bottom - line.height / 5, ...by.map(({ bottom }) => bottom)),
      });
      return {
        text,
        layer,
        scroller: boxes[scroller],
        inside: cut(scroller < 0 ? clips : clips.slice(0, scroller)),
        seen: cut(clips),
      };
    });
  });
  for (const [index, one] of lines.entries()) {
    for (const other of lines.slice(index + 1)) {
      if (one.layer !== other.layer) continue;
      const [a, b] = one.scroller === other.scroller ? [one.inside, other.inside] : [one.seen, other.seen];
      const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
      const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
      if (across > 1.5 && down > 1.5 && one.text !== other.text)
        found.add(`overprints: ${name(one.text)} / ${name(other.text)}`);
    }
  }

  for (const box of elements.filter((element) => scrolls(style(element).overflowY))) {
    const isPage =
      box.clientWidth > innerWidth / 2 &&
      box.matches('main, main > *, [data-modal] > *, [data-modal] > * > *');
    if (isPage && box.scrollWidth > box.clientWidth + 1) found.add(`scrolls sideways: ${name(box)}`);
    if (box.scrollHeight <= box.clientHeight + 1 || box.matches('textarea')) continue;
    const stuck = [...box.querySelectorAll<HTMLElement>('*')].filter(
      (part) => style(part).position === 'sticky',
    );
    const room = box.clientHeight - Math.max(0, ...stuck.map((part) => part.offsetHeight));
    if (room < (isPage ? Math.min(innerHeight / 2, 12 * rem) : 4 * rem))
      found.add(`${room} px to scroll in: ${name(box)}`);
  }

  // A hidden input that does not scroll with its label pulls the view out of the window when it gets the focus.
  for (const label of elements.filter((element) => element.matches('label:has(input)'))) {
    const hidden = boxesOf(label.querySelector('input')).find(
      (box) => label.contains(box) && style(box).position === 'absolute',
    );
    const scroller = boxesOf(label).find((box) => scrolls(style(box).overflowY));
    if (hidden instanceof HTMLElement && scroller?.contains(hidden.offsetParent) === false)
      found.add(`input stays behind: ${name(label)}`);
  }

  const scrolled = elements.map((box) => [box, box.scrollLeft, box.scrollTop] as const);
  /** Scrolls only what a user can scroll, until the point is `share` of the way down each box. */
  const canShow = (element: Element, point: () => { x: number; y: number }, share: number): boolean => {
    const boxes = boxesOf(element);
    for (const box of boxes) {
      const [{ overflowX, overflowY }, { left, top, right, height }] = [
        style(box),
        box.getBoundingClientRect(),
      ];
      if (scrolls(overflowY)) box.scrollTop += point().y - top - share * height;
      if (scrolls(overflowX) && (point().x > right || point().x < left))
        box.scrollLeft += point().x - (left + right) / 2;
    }
    const { x, y } = point();
    const isInside = boxes.every((box) => {
      const { left, right, top, bottom } = box.getBoundingClientRect();
      return style(box).overflow === 'visible' || (x >= left && x <= right && y >= top && y <= bottom);
    });
    const top = document.elementFromPoint(x, y);
    const cover = layerOf(top);
    // A drawer can be closed, with all that sticks in it.
    const drawer = cover && layerOf(cover.parentElement);
    const isCovered =
      cover &&
      style(cover).position === 'sticky' &&
      !cover.contains(element) &&
      (!drawer || drawer.contains(element));
    return isInside && top !== null && !isCovered;
  };
  const reach = (
    node: Node,
    element: Element,
    rect: () => DOMRect | undefined,
    edge: 'left' | 'right',
  ): void => {
    const point = () => {
      const { [edge]: x, top, height } = rect() ?? new DOMRect();
      return { x: x + (edge === 'left' ? 4 : -4), y: top + height / 2 };
    };
    if (rect()?.width && ![0.5, 0.9, 0.1].some((share) => canShow(element, point, share)))
      found.add(`out of reach: ${name(node)}`);
  };
  for (const control of elements.filter((element) => element.matches('button, input, select, textarea'))) {
    for (const edge of ['left', 'right'] as const)
      reach(control, control, () => control.getBoundingClientRect(), edge);
  }
  for (const text of texts) {
    const parent = text.parentElement as Element;
    const isShortened = boxesOf(parent).some(
      (box) => style(box).textOverflow === 'ellipsis' || style(box).webkitLineClamp !== 'none',
    );
    if (isShortened) continue;
    reach(text, parent, () => linesOf(text)[0], 'left');
    reach(text, parent, () => linesOf(text).at(-1), 'right');
  }
  for (const [box, left, top] of scrolled)
    if (box.scrollLeft !== left || box.scrollTop !== top) box.scrollTo(left, top);
  return [...found];
}

/** Forced colours remove shadows and fills. Lists what floats without an edge, and marks that were nothing but a fill. */
export function lostInForcedColours(): string[] {
  const found = new Set<string>();
  const canvas = getComputedStyle(document.body).backgroundColor;
  for (const element of document.body.querySelectorAll('*')) {
    const style = getComputedStyle(element);
    const { width, height } = element.getBoundingClientRect();
    if (
      width < 2 ||
      height < 2 ||
      !element.checkVisibility({ visibilityProperty: true, opacityProperty: true })
    )
      continue;
    const hasEdge = style.borderStyle !== 'none' || style.outlineStyle !== 'none';
    if (hasEdge || style.backgroundColor !== canvas) continue;
    const parent = element.parentElement ?? element;
    const floats = [element, parent].some((box) => /absolute|fixed/.test(getComputedStyle(box).position));
    const isFramed =
      floats && getComputedStyle(parent).borderStyle !== 'none' && !/absolute|fixed/.test(style.position);
    if (floats && !isFramed && element.textContent) found.add(`no edge: ${element.textContent.slice(0, 40)}`);
    const isMark =
      element.matches(':empty:not(input, textarea, td, th, canvas, iframe, img)') &&
      Math.min(width, height) < 24;
    if (isMark && getComputedStyle(element, '::before').content === 'none')
      found.add(`vanishes: ${element.className || parent.className}`);
  }
  return [...found];
}
