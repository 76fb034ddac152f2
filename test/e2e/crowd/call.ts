// A running meeting on the relay of one checkout, which people join in pages of one Chromium, or in Node processes.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join as joinPath } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { ROOT } from '../../../build/scripts/project.ts';
import { CHROMIUM_FLAGS, findChromium, findHeadlessShell } from '../../../build/scripts/tools.ts';
import { removeTemporaryDatabases, temporaryDatabase } from '../../relay/support/temporary.ts';
import { PEER_FLAGS } from '../support/bundled-page.ts';
import { freePort } from '../support/free-port.ts';
import { importPage } from '../support/import-page.ts';
import { inviteLink, minutesOf, openView } from '../support/meeting.ts';
import { withoutOfflineDownloads } from '../support/no-offline-downloads.ts';
import { startRelayOf, stop } from '../support/release-relay.ts';
import { button, join } from '../support/team.ts';
import type { Commands } from './node-attendees.ts';

const PAGE = process.env.QUORUM_PAGE ?? joinPath(ROOT, 'test/fixtures/pages/spring-review.md');

/** Dexie tells all databases of a process of each change in any, which many in one process would not keep up with. */
const PROCESSES = 4;

export type Call = Awaited<ReturnType<typeof startCall>>;

/** `inPage` runs in each page before the app. */
export async function startCall(checkout: string, inPage: (() => void) | string = () => {}) {
  const [port, database] = [await freePort(), temporaryDatabase()];
  let relay = await startRelayOf(checkout, port, database);
  /** Tells this browser's processes from others. */
  const mark = `--quorum-call=${port}`;
  const browser = await chromium.launch({
    executablePath: findHeadlessShell() ?? findChromium() ?? '',
    args: [...CHROMIUM_FLAGS, ...PEER_FLAGS, mark],
  });
  const pages: Page[] = [];
  const errors: string[] = [];
  let nodes: ChildProcess[] | undefined;

  async function newPage(): Promise<Page> {
    const context = await browser.newContext({
      locale: 'en-GB',
      serviceWorkers: 'block',
      viewport: { width: 1280, height: 800 },
    });
    context.setDefaultTimeout(180_000);
    context.on('weberror', (error) => errors.push(String(error.error())));
    await (await withoutOfflineDownloads(context)).addInitScript(inPage);
    const page = await context.newPage();
    pages.push(page);
    return page;
  }

  async function close(): Promise<void> {
    for (const node of nodes ?? []) node.kill();
    await browser.close();
    await stop(relay);
    await removeTemporaryDatabases();
  }

  async function begin() {
    const chair = await newPage();
    await chair.goto(`http://127.0.0.1:${port}/`);
    await importPage(chair, PAGE);
    await openView(chair, 'Run');
    await button(chair, /^Start/)
      .first()
      .click();
    await button(chair, 'Start today').click();
    await button(chair, /^Next/).first().waitFor();
    return { chair, link: await inviteLink(chair), item: chair.url().replace(/.*\//, '') };
  }

  const begun = await begin().catch((error: unknown) => close().then(() => Promise.reject(error)));
  return {
    ...begun,
    pages,
    errors,
    mark,
    close,
    newPage,
    /** Resolves with the milliseconds from opening the link until the minutes show. */
    join: async (): Promise<number> => {
      const page = await newPage();
      const start = performance.now();
      await page.goto(begun.link);
      await join(page, `Guest${pages.length}`);
      await minutesOf(page).waitFor();
      return performance.now() - start;
    },
    restart: async (meanwhile: () => Promise<unknown>): Promise<void> => {
      await stop(relay);
      await meanwhile();
      relay = await startRelayOf(checkout, port, database);
    },
    inNode: async <C extends keyof Commands>(name: C, ...values: Parameters<Commands[C]>) => {
      const program = joinPath(ROOT, 'test/e2e/crowd/node-attendees.ts');
      nodes ??= Array.from({ length: PROCESSES }, (_, at) =>
        fork(program, [`${at}`, `${PROCESSES}`], { execArgv: [] }),
      );
      for (const node of nodes) node.send([name, ...values]);
      const results = await Promise.all(nodes.map((node) => once(node, 'message')));
      return [...new Set(results.flatMap(([[result]]) => result))] as Awaited<ReturnType<Commands[C]>>;
    },
  };
}
