// Marks who speaks: "Mara: ..." at the start of a line, known people only. The line stays plain text, in the document and on
// the page: the browser paints the mark (CSS Custom Highlights), as it does for selections and what was found. Its look is in
// editor.module.css. The browser goes through every range of a highlight after each key, so lines far from the view have none.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { speakersAmong } from '../../../shared/grammar/speaker.ts';
import { scrollerOf } from '../../ui/scroller-of.ts';
import { highlightOf } from '../highlight.ts';

const MARK = 'speaker';

/** Marks the speakers in `text` until the result is called. A change looks again only at the lines that it touched. */
export function markSpeakers(text: Element, people: readonly Person[]): Dispose {
  if (typeof Highlight === 'undefined') return () => {};
  const marks = new Map<Element, Range>();
  const speakerLength = speakersAmong(people);
  const far = new WeakSet<Element>();
  const view = new IntersectionObserver(
    (entries) => {
      for (const { target, isIntersecting } of entries) {
        far[isIntersecting ? 'delete' : 'add'](target);
        mark(target);
      }
    },
    { root: scrollerOf(text), rootMargin: '50% 0%' },
  );

  function mark(line: Element): void {
    const [words, old] = [line.firstChild, marks.get(line)];
    const length = words instanceof Text && text.contains(line) ? speakerLength(words.data) : 0;
    view[length > 0 ? 'observe' : 'unobserve'](line);
    const end = far.has(line) ? 0 : length;
    // A mark that is taken and given again has the browser draw another frame.
    if (end > 0 && old?.startContainer === words && old.startOffset === 0 && old.endOffset === end) return;
    if (old) highlightOf(MARK).delete(old);
    marks.delete(line);
    if (!words || end === 0) return;
    const range = document.createRange();
    range.setStart(words, 0);
    range.setEnd(words, end);
    marks.set(line, range);
    highlightOf(MARK).add(range);
  }

  const edits = new MutationObserver((changes) => new Set(changes.flatMap(touchedLines)).forEach(mark));
  edits.observe(text, { subtree: true, childList: true, characterData: true });
  linesIn(text).forEach(mark);
  return () => {
    edits.disconnect();
    view.disconnect();
    view.takeRecords();
    for (const range of marks.values()) highlightOf(MARK).delete(range);
  };
}

function linesIn(node: Node): Element[] {
  if (!(node instanceof Element)) return [];
  return node.matches('p') ? [node] : [...node.querySelectorAll('p')];
}

function touchedLines({ target, addedNodes, removedNodes }: MutationRecord): Element[] {
  const line = (target instanceof Element ? target : target.parentElement)?.closest('p');
  return line ? [line] : [...addedNodes, ...removedNodes].flatMap(linesIn);
}
