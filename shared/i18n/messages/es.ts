import type { Catalog } from '../message.ts';
import actions from './es/actions.json' with { type: 'json' };
import app from './es/app.json' with { type: 'json' };
import attachments from './es/attachments.json' with { type: 'json' };
import calendar from './es/calendar.json' with { type: 'json' };
import closed from './es/closed.json' with { type: 'json' };
import comments from './es/comments.json' with { type: 'json' };
import common from './es/common.json' with { type: 'json' };
import desktop from './es/desktop.json' with { type: 'json' };
import editor from './es/editor.json' with { type: 'json' };
import history from './es/history.json' with { type: 'json' };
import importing from './es/import.json' with { type: 'json' };
import library from './es/library.json' with { type: 'json' };
import people from './es/people.json' with { type: 'json' };
import plan from './es/plan.json' with { type: 'json' };
import proposals from './es/proposals.json' with { type: 'json' };
import publish from './es/publish.json' with { type: 'json' };
import questions from './es/questions.json' with { type: 'json' };
import run from './es/run.json' with { type: 'json' };
import search from './es/search.json' with { type: 'json' };
import series from './es/series.json' with { type: 'json' };
import settings from './es/settings.json' with { type: 'json' };
import share from './es/share.json' with { type: 'json' };
import tickets from './es/tickets.json' with { type: 'json' };
import timer from './es/timer.json' with { type: 'json' };
import voting from './es/voting.json' with { type: 'json' };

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
