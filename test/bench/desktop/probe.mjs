// The main script of both apps in the desktop benchmark, so that no debugger is attached while they are measured.
// Works through the steps in QUORUM_PROBE, and prints when the first was on screen and the memory after the last.
import { setTimeout as delay } from 'node:timers/promises';
// biome-ignore lint/style/noRestrictedImports: this is a main process
import { app, BrowserWindow, session } from 'electron';

const { isEmpty, steps, settleMs } = JSON.parse(process.env.QUORUM_PROBE);

/**
 * Runs in the page.
 * @param {{ selector: string, text?: string, click?: boolean, optional?: boolean }} step
 */
async function perform({ selector, text = '', click, optional }) {
  const find = () => [...document.querySelectorAll(selector)].find((each) => each.textContent.includes(text));
  while (!optional && !find()) await new Promise((resolve) => setTimeout(resolve, 10));
  await new Promise(requestAnimationFrame);
  const shownAt = Date.now();
  if (click) find()?.click();
  return shownAt;
}

app.once('web-contents-created', (_, contents) =>
  contents.once('dom-ready', async () => {
    const times = [];
    for (const step of steps)
      times.push(await contents.executeJavaScript(`(${perform})(${JSON.stringify(step)})`));
    await delay(settleMs);
    const kilobytes = app.getAppMetrics().reduce((sum, { memory }) => sum + memory.workingSetSize, 0);
    console.log(
      JSON.stringify({
        usableAt: times[0],
        megabytes: kilobytes / 1024,
        electron: process.versions.electron,
      }),
    );
    app.quit();
  }),
);

// A step that never comes must not hang the benchmark.
setTimeout(() => app.exit(1), 90_000);

if (isEmpty) {
  void app.whenReady().then(() => {
    // Chromium would download a dictionary.
    session.defaultSession.setSpellCheckerDictionaryDownloadURL('none://dictionaries/');
    return new BrowserWindow({ width: 1440, height: 900 }).loadURL('data:text/html,<h1>Empty</h1>');
  });
} else {
  await import('./dist/electron/main.js');
}
