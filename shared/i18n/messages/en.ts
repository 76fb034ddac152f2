import actions from './en/actions.json' with { type: 'json' };
import app from './en/app.json' with { type: 'json' };
import attachments from './en/attachments.json' with { type: 'json' };
import calendar from './en/calendar.json' with { type: 'json' };
import closed from './en/closed.json' with { type: 'json' };
import comments from './en/comments.json' with { type: 'json' };
import common from './en/common.json' with { type: 'json' };
import desktop from './en/desktop.json' with { type: 'json' };
import editor from './en/editor.json' with { type: 'json' };
import history from './en/history.json' with { type: 'json' };
import importing from './en/import.json' with { type: 'json' };
import library from './en/library.json' with { type: 'json' };
import people from './en/people.json' with { type: 'json' };
import plan from './en/plan.json' with { type: 'json' };
import proposals from './en/proposals.json' with { type: 'json' };
import publish from './en/publish.json' with { type: 'json' };
import questions from './en/questions.json' with { type: 'json' };
import run from './en/run.json' with { type: 'json' };
import search from './en/search.json' with { type: 'json' };
import series from './en/series.json' with { type: 'json' };
import settings from './en/settings.json' with { type: 'json' };
import share from './en/share.json' with { type: 'json' };
import tickets from './en/tickets.json' with { type: 'json' };
import timer from './en/timer.json' with { type: 'json' };
import voting from './en/voting.json' with { type: 'json' };

export const MESSAGES = {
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
