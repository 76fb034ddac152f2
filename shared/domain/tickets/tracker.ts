// Where the tickets of a meeting or series are. It is stored as one line, so that address and projects change together:
// "https://jira.example.org/browse/ DM RFC", or "https://github.com/owner/repo/issues/" for tickets that are numbers.

import { safeHref } from '../../text/safe-href.ts';

export interface Tracker {
  /** A ticket's address is this and its key or number. */
  readonly prefix: string;
  /** The keys that count: "DM". None where tickets are numbers. */
  readonly projects: readonly string[];
}

const [MAX_PREFIX, MAX_PROJECTS] = [300, 50];
const PROJECT = /^[A-Z][A-Z0-9_]{1,15}$/;
const KEY = /(?<=[/=])([A-Z][A-Z0-9_]{1,15})-\d+(?![\w-])/;

/** `null` for anything but a valid line. */
export function parseTracker(line: unknown): Tracker | null {
  if (typeof line !== 'string') return null;
  const [prefix = '', ...projects] = line.split(' ', MAX_PROJECTS + 2);
  const url = prefix.length <= MAX_PREFIX ? webAddress(prefix) : null;
  const isValid =
    url !== null &&
    prefix === url.origin + url.pathname &&
    prefix.endsWith(projects.length > 0 ? '/' : '/issues/') &&
    projects.length <= MAX_PROJECTS &&
    projects.every((project) => PROJECT.test(project));
  return isValid ? { prefix, projects } : null;
}

export function formatTracker({ prefix, projects }: Tracker): string {
  return [prefix, ...projects].join(' ');
}

/** A stored value as `meta.tracker` has it. */
export function trackerLine(value: unknown): string {
  return parseTracker(value) ? String(value) : '';
}

/** What a pasted address says: that of a ticket, a board, a repository or the site. Its projects may still be missing. */
export function guessTracker(pasted: string): (Tracker & { readonly isNumbered: boolean }) | null {
  const text = pasted.trim();
  const url = webAddress(/^[a-z]+:\/\//i.test(text) ? text : `https://${text}`);
  if (!url || /\s/.test(text) || !/[.:]/.test(text)) return null;
  const path = url.pathname.replace(/\/$/, '');
  const site = url.origin.replace('//www.github.com', '//github.com');
  const numbered = (base: string) => ({ prefix: `${site}${base}/issues/`, projects: [], isNumbered: true });
  const keyed = (base: string, project?: string) => ({
    ...{ prefix: `${site}${base}/`, projects: project ? [project] : [] },
    isNumbered: false,
  });
  const repository = /^\/[\w.-]+\/[\w.-]+/.exec(path)?.[0].replace(/\.git$/, '');
  if (url.hostname.replace(/^www\./, '') === 'github.com') return repository ? numbered(repository) : null;
  const key = KEY.exec(path + url.search);
  const project = key?.[1] ?? /\/(?:browse|projects)\/([A-Z][A-Z0-9_]+)(?:\/|$)/.exec(path)?.[1];
  const jira = url.hostname.endsWith('.atlassian.net')
    ? ''
    : /^(.*?)\/(?:browse|secure|projects(?=\/[A-Z]))(?:\/|$)/.exec(path)?.[1];
  if (jira !== undefined) return keyed(`${jira}/browse`, project);
  if (key && key.index < path.length) return keyed(path.slice(0, key.index - 1), project);
  const issues = /^(.*)\/(?:issues|pulls?)(?:\/\d+(?:\/.*)?)?$/.exec(path)?.[1];
  if (issues !== undefined && !key) return numbered(issues);
  if (path === repository) return numbered(path);
  return keyed(`${path}/browse`, project);
}

/** The site and owner of a tracker whose address is that of a GitHub repository. */
export function repositoryOf({ prefix, projects }: Tracker): { site: string; owner: string } | null {
  const [, site, owner] = /^(https?:\/\/[^/]+)\/([\w.-]+)\/[\w.-]+\/issues\/$/.exec(prefix) ?? [];
  return site && owner && projects.length === 0 ? { site, owner } : null;
}

/** `safeHref` refuses credentials. */
function webAddress(text: string): URL | null {
  try {
    return /^https?:/i.test(text) && safeHref(text) ? new URL(text) : null;
  } catch {
    return null;
  }
}
