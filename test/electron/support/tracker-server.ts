// Jira and GitHub Enterprise on loopback, as their documentation describes "Get issue". The number of a ticket chooses the answer.
import { once } from 'node:events';
import { createServer, type OutgoingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

export const TOKEN = 'right-token';
export const BASIC = `Basic ${btoa(`ana@example.org:${TOKEN}`)}`;

type Reply = readonly [status: number, headers?: OutgoingHttpHeaders, body?: unknown];

export interface TrackerServer {
  readonly url: string;
  readonly requests: { readonly path: string; readonly authorization: string | undefined }[];
  /** By a ticket's number. `null` starts an answer and never ends it. */
  readonly replies: Map<number, Reply | null>;
}

/** Tickets below 100 exist, and those below 10 are public. Ends with the test. */
export async function startTracker(): Promise<TrackerServer> {
  const [requests, replies]: [TrackerServer['requests'], TrackerServer['replies']] = [[], new Map()];
  const server = createServer(({ url: path = '', headers: { authorization } }, response) => {
    requests.push({ path, authorization });
    const jira = /^\/rest\/api\/2\/issue\/[A-Z]+-(\d+)\?fields=summary,status$/.exec(path);
    const github = /^\/api\/v3\/(?:repos\/\w+\/\w+|repositories\/\d+)\/issues\/(\d+)$/.exec(path);
    const number = Number((jira ?? github)?.[1]);
    const reply = replies.get(number);
    if (reply === null) return void response.write('{');
    const [status, headers, body = {}] = reply ?? usual(jira !== null, number, authorization);
    response.writeHead(status, { 'content-type': 'application/json', ...headers });
    response.end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, requests, replies };
}

function usual(isJira: boolean, number: number, authorization: string | undefined): Reply {
  const isKnown = authorization === `Bearer ${TOKEN}` || (isJira && authorization === BASIC);
  if (authorization?.startsWith('Basic') && !isKnown)
    return [404, { 'x-seraph-loginreason': 'AUTHENTICATED_FAILED' }];
  if (!isKnown && (authorization || (isJira && number >= 10)))
    return [401, { 'www-authenticate': 'Basic realm="tracker"' }, { message: 'Bad credentials' }];
  if (!(number < (isKnown ? 100 : 10))) return [404, {}, { message: 'Not Found' }];
  const title = `Title ${number}`;
  return [
    200,
    {},
    isJira ? { fields: { summary: title, status: { name: 'In Review' } } } : { title, state: 'open' },
  ];
}
