// Drags lines by their handle, with mouse, pen or finger. While it lasts nothing is changed: a mark shows where they would
// go. Esc leaves them where they are. By keyboard: move-lines.ts.

import type { Editor } from '@tiptap/core';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { scrollerOf } from '../../ui/scroller-of.ts';
import type { Branch, Place } from './branches.ts';
import { branchOf, positionOf } from './chosen-lines.ts';
import { lineAtHeight } from './line-at-height.ts';
import { putLines, selectedBranch } from './move-lines.ts';
import { childrenOf, isItem, isList, rootOf } from './tree.ts';

/** A press that moves less is a press, pixels. */
const STEADY = 4;
/** So near to the edge of what is seen it scrolls, pixels, and so far in each frame. */
const EDGE = 36;
const SCROLL = 10;
/** A drop between two lines, or just outside the text, goes by a line this near, pixels. */
const GAP = 12;

export interface DragHost {
  readonly editor: Editor;
  readonly handle: HTMLElement;
  /** Shown where the lines would go; placed from the top left of the element it is in. */
  readonly mark: HTMLElement;
  /** Selects the lines that the handle stands for; whether there are any. */
  readonly choose: () => boolean;
}

interface Drop {
  readonly place: Place;
  readonly left: number;
  readonly top: number;
}

export function dragByHandle({ editor, handle, mark, choose }: DragHost): Dispose {
  let stop: Dispose = () => {};
  let wasDragged = false;

  const drag = (start: PointerEvent) => {
    const scroller = scrollerOf(editor.view.dom);
    const events = new AbortController();
    const { signal } = events;
    let y = start.clientY;
    let frame = 0;
    const follow = () => {
      frame = 0;
      wasDragged ||= Math.abs(y - start.clientY) >= STEADY;
      if (!wasDragged) return;
      showMark(mark, findDrop(editor, selectedBranch(editor), y));
      if (scroller && scrollNear(scroller, y)) frame = requestAnimationFrame(follow);
    };
    stop = () => {
      events.abort();
      cancelAnimationFrame(frame);
      showMark(mark, null);
    };
    const move = (event: PointerEvent) => {
      y = event.clientY;
      frame ||= requestAnimationFrame(follow);
    };
    const end = () => {
      if (frame) follow();
      stop();
      // Others may have changed the text meanwhile; the selection has followed the lines.
      const branch = selectedBranch(editor);
      const drop = wasDragged && findDrop(editor, branch, y);
      if (drop) putLines(editor, branch, drop.place);
      if (wasDragged) editor.commands.focus();
    };
    const leave = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopPropagation();
      stop();
    };
    handle.setPointerCapture(start.pointerId);
    handle.addEventListener('pointermove', move, { signal });
    handle.addEventListener('pointerup', end, { signal });
    handle.addEventListener('pointercancel', () => stop(), { signal });
    window.addEventListener('keydown', leave, { signal, capture: true });
  };
  const press = (event: PointerEvent) => {
    wasDragged = false;
    if (event.button === 0 && event.isPrimary && choose()) drag(event);
  };
  /** The press that ends a drag opens no menu. */
  const click = (event: MouseEvent) => {
    if (wasDragged) event.stopPropagation();
    wasDragged = false;
  };
  handle.addEventListener('pointerdown', press);
  handle.addEventListener('click', click, { capture: true });
  return () => {
    stop();
    handle.removeEventListener('pointerdown', press);
    handle.removeEventListener('click', click, { capture: true });
  };
}

function showMark(mark: HTMLElement, drop: Drop | null): void {
  mark.toggleAttribute('data-shown', drop !== null);
  const origin = mark.parentElement?.getBoundingClientRect();
  if (!drop || !origin) return;
  mark.style.top = `${drop.top - origin.top}px`;
  mark.style.left = `${drop.left - origin.left}px`;
}

function scrollNear(scroller: HTMLElement, y: number): boolean {
  const { top, bottom } = scroller.getBoundingClientRect();
  const before = scroller.scrollTop;
  if (y < top + EDGE) scroller.scrollTop -= SCROLL;
  else if (y > bottom - EDGE) scroller.scrollTop += SCROLL;
  return scroller.scrollTop !== before;
}

function findDrop(editor: Editor, branch: Branch, y: number): Drop | null {
  const { view } = editor;
  const lines = lineAtHeight(view, y) ?? lineAtHeight(view, y + GAP) ?? lineAtHeight(view, y - GAP);
  const [first] = branch;
  const [target] = lines && first ? branchOf(rootOf(first), lines) : [];
  if (!target || !first) return null;
  if (branch.some((line) => holds(line, target))) return null;
  const dom = view.nodeDOM(positionOf(target));
  if (!(dom instanceof Element)) return null;
  const isHead = isItem(first) && childrenOf(target).some(isList);
  const { top, bottom, left } = (
    isHead && dom.firstElementChild ? dom.firstElementChild : dom
  ).getBoundingClientRect();
  if (y < (top + bottom) / 2) return { place: { anchor: target, side: -1 }, left, top };
  return { place: { anchor: target, side: isHead ? -1 : 1, within: isHead }, left, top: bottom };
}

function holds(line: Branch[number], inner: Branch[number]): boolean {
  for (let at: unknown = inner; at; at = (at as Branch[number]).parent) if (at === line) return true;
  return false;
}
