import type { Catalog } from '../message.ts';
import actions from './fr/actions.json' with { type: 'json' };
import app from './fr/app.json' with { type: 'json' };
import attachments from './fr/attachments.json' with { type: 'json' };
import calendar from './fr/calendar.json' with { type: 'json' };
import closed from './fr/closed.json' with { type: 'json' };
import comments from './fr/comments.json' with { type: 'json' };
import common from './fr/common.json' with { type: 'json' };
import desktop from './fr/desktop.json' with { type: 'json' };
import editor from './fr/editor.json' with { type: 'json' };
import history from './fr/history.json' with { type: 'json' };
import importing from './fr/import.json' with { type: 'json' };
import library from './fr/library.json' with { type: 'json' };
import people from './fr/people.json' with { type: 'json' };
import plan from './fr/plan.json' with { type: 'json' };
import proposals from './fr/proposals.json' with { type: 'json' };
import publish from './fr/publish.json' with { type: 'json' };
import questions from './fr/questions.json' with { type: 'json' };
import run from './fr/run.json' with { type: 'json' };
import search from './fr/search.json' with { type: 'json' };
import series from './fr/series.json' with { type: 'json' };
import settings from './fr/settings.json' with { type: 'json' };
import share from './fr/share.json' with { type: 'json' };
import tickets from './fr/tickets.json' with { type: 'json' };
import timer from './fr/timer.json' with { type: 'json' };
import voting from './fr/voting.json' with { type: 'json' };

export const MESSAGES: Catalog = {
  ...actions,
  ...app,
  ...attachments,
  ...calendar,
  ...closed,
  ...comments,
  ...common,
  ...desktop,
  ...editor,
  ...history,
  ...importing,
  ...library,
  ...people,
  ...plan,
  ...proposals,
  ...publish,
  ...questions,
  ...run,
  ...search,
  ...series,
  ...settings,
  ...share,
  ...tickets,
  ...voting,
  ...timer,
};
