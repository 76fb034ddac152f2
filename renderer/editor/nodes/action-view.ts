// The look of one action item inside of the editor: tick, who, text, due date or state. Plain DOM, so that typing never
// waits for React. It changes the node's attributes; what it means to be assigned or due it does not know.

import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { NodeView } from '@tiptap/pm/view';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { type FollowUpStore, NO_FOLLOW_UP } from '../../ui/text/follow-up.ts';
import styles from '../editor.module.css';
import { describeAction, readAction } from './action-words.ts';
import { button, element, isOutside, leaveByEscape } from './parts.ts';

/** What an action item may ask of the editor around it. */
export interface ActionHost {
  readonly people: () => readonly Person[];
  readonly now: () => { readonly date: CalendarDate };
  /** Calls back whenever names may have changed. */
  readonly onPeople: (refresh: () => void) => Dispose;
  /** Shows who, when and state of the action at `pos` for editing, beside `anchor`. */
  readonly openDetails: (pos: number, anchor: HTMLElement) => void;
  /** Where an action item goes on that a later meeting has taken over: it is changed there. */
  readonly findLater: (action: string) => Promise<LaterAction | null>;
  readonly followUp?: FollowUpStore | undefined;
}

interface LaterAction {
  /** Of the meeting. */
  readonly title: string;
  readonly href: string;
}

interface ViewProps {
  readonly editor: Editor;
  readonly node: Node;
  readonly getPos: () => number | undefined;
}

export function actionView(host: ActionHost, { editor, node, getPos }: ViewProps): NodeView {
  const dom = element('div', styles.action);
  const tick = button(styles.tick);
  const body = element('div', styles.body);
  const who = element('span', styles.who);
  const text = element('div', styles.text);
  const details = button(styles.details);
  const news = button(styles.news);
  news.setAttribute('aria-haspopup', 'dialog');
  dom.setAttribute('role', 'group');
  // The line runs the way of its text: what has a direction of its own, as names have, does not count.
  for (const part of [dom, details]) part.dir = 'auto';
  tick.setAttribute('role', 'checkbox');
  for (const part of [tick, who, news, details]) part.contentEditable = 'false';
  body.append(who, text);
  dom.append(tick, body, details);
  leaveByEscape(dom, editor);

  let current = node;
  let later: LaterAction | null = null;
  const { followUp = NO_FOLLOW_UP } = host;
  const followed = () => followUp.getState().lines?.get(current.attrs.id);
  const isDone = (): boolean => followed()?.isDone ?? readAction(current).status === 'done';
  const showFollowUp = () => {
    const label = followed()?.label;
    tick.setAttribute('aria-checked', String(isDone()));
    tick.disabled = !editor.isEditable || later !== null || followUp.getState().lines === null;
    if (!label) return news.remove();
    news.textContent = label;
    news.title = t('actions.history.title');
    if (!news.parentNode) details.before(news);
  };
  const show = () => {
    const action = readAction(current);
    const words = describeAction(action, host.people(), host.now().date);
    dom.dataset.id = action.id;
    dom.dataset.status = action.status;
    dom.setAttribute('aria-label', words.name);
    tick.setAttribute('aria-label', t('common.status.done'));
    showFollowUp();
    who.replaceChildren(...whoParts(words));
    details.textContent = later ? t('editor.action.carriedOver') : (words.chip ?? t('editor.action.assign'));
    details.dataset.tone = words.tone;
    details.toggleAttribute('data-empty', words.chip === null);
    details.title = later
      ? t('editor.action.carriedOverTo', { title: later.title })
      : t('editor.action.edit', { details: words.details });
    // Voice control finds a button by the text that it shows.
    details.setAttribute('aria-label', later ? details.title : `${details.title}. ${details.textContent}`);
    details.setAttribute('aria-haspopup', later ? 'false' : 'dialog');
    details.disabled = !editor.isEditable;
  };
  const look = async () => {
    const found = await host.findLater(readAction(current).id);
    if (found === later) return;
    later = found;
    show();
  };
  const toggle = () => {
    const pos = getPos();
    if (pos === undefined) return;
    const line = followed();
    if (line) return line.tick(!isDone());
    const status = readAction(current).status === 'done' ? 'open' : 'done';
    editor.view.dispatch(editor.state.tr.setNodeAttribute(pos, 'status', status));
  };
  const open = () => {
    const pos = getPos();
    if (pos !== undefined && editor.isEditable && !later) host.openDetails(pos, details);
  };
  tick.addEventListener('click', toggle);
  details.addEventListener('click', () => (later ? location.assign(later.href) : open()));
  news.addEventListener('click', () => followed()?.openHistory());
  who.addEventListener('click', open);
  show();
  look().catch(console.error);
  const stops = [host.onPeople(show), followUp.subscribe(showFollowUp)];

  return {
    dom,
    contentDOM: text,
    update: (next) => {
      if (next.type !== current.type) return false;
      const changed = !next.hasMarkup(current.type, current.attrs);
      const isOther = readAction(next).status !== readAction(current).status;
      current = next;
      if (changed) show();
      if (isOther) look().catch(console.error);
      return true;
    },
    stopEvent: (event) => event.target instanceof globalThis.Node && isControl(event.target),
    ignoreMutation: (mutation) => isOutside(text, mutation),
    destroy: () => {
      for (const stop of stops) stop();
    },
  };

  function isControl(target: globalThis.Node): boolean {
    return [tick, who, news, details].some((part) => part.contains(target));
  }
}

function whoParts(words: {
  readonly assignees: string;
  readonly helpers: string;
}): (globalThis.Node | string)[] {
  const { assignees, helpers } = words;
  if (!assignees && !helpers) return [];
  const names = element('bdi', undefined);
  const first = element('b', undefined);
  first.textContent = assignees;
  names.append(
    first,
    `${assignees && helpers ? ', ' : ''}${helpers && t('common.with', { names: helpers })}`,
  );
  return [names, ': '];
}
