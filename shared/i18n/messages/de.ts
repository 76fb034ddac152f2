import type { Catalog } from '../message.ts';
import actions from './de/actions.json' with { type: 'json' };
import app from './de/app.json' with { type: 'json' };
import attachments from './de/attachments.json' with { type: 'json' };
import calendar from './de/calendar.json' with { type: 'json' };
import closed from './de/closed.json' with { type: 'json' };
import comments from './de/comments.json' with { type: 'json' };
import common from './de/common.json' with { type: 'json' };
import desktop from './de/desktop.json' with { type: 'json' };
import editor from './de/editor.json' with { type: 'json' };
import history from './de/history.json' with { type: 'json' };
import importing from './de/import.json' with { type: 'json' };
import library from './de/library.json' with { type: 'json' };
import people from './de/people.json' with { type: 'json' };
import plan from './de/plan.json' with { type: 'json' };
import proposals from './de/proposals.json' with { type: 'json' };
import publish from './de/publish.json' with { type: 'json' };
import questions from './de/questions.json' with { type: 'json' };
import run from './de/run.json' with { type: 'json' };
import search from './de/search.json' with { type: 'json' };
import series from './de/series.json' with { type: 'json' };
import settings from './de/settings.json' with { type: 'json' };
import share from './de/share.json' with { type: 'json' };
import tickets from './de/tickets.json' with { type: 'json' };
import timer from './de/timer.json' with { type: 'json' };
import voting from './de/voting.json' with { type: 'json' };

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
