// `quorum` and `npm start`: opens the built app in Electron, or in a browser with `--browser` or when Electron cannot run.
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { findElectron } from './electron-binary.ts';
import { ROOT } from './project.ts';
import { runElectron } from './run-electron.ts';
import { type ServedApp, serveApp } from './serve.ts';

/** Fixed, because a browser keeps its data by address: another port would show an empty library. */
const PORT = Number(process.env.QUORUM_PORT ?? 4717);

if (process.argv.includes('--help')) {
  const { USAGE } = await import('../../electron/cli/usage.ts');
  await new Promise((resolve) => process.stdout.write(USAGE, resolve));
  process.exit(0);
}
if (!Number.isInteger(PORT) || PORT < 1 || PORT > 65_535) {
  console.error(`QUORUM_PORT is ${process.env.QUORUM_PORT}; it must be a port number from 1 to 65535.`);
  process.exit(1);
}
const electron = process.argv.includes('--browser')
  ? { reason: 'you passed --browser' }
  : await findElectron();
if ('path' in electron) await startElectron(electron.path);
else await startServer(electron.reason);

async function startElectron(path: string): Promise<void> {
  console.error('Opening Quorum in Electron ...');
  const end = await runElectron(path, [ROOT, ...process.argv.slice(2)]);
  if ('failure' in end) await startServer(end.failure);
  else process.exitCode = end.exitCode;
}

async function startServer(reason: string): Promise<void> {
  // On a line of its own and first: it may end in a command to copy, and holds also when the port is taken.
  console.error(`Using a browser, because ${reason}`);
  for (const file of process.argv.slice(2).filter((argument) => existsSync(argument)))
    console.error(`To open ${file} in the browser, choose Import on Home.`);
  let served: ServedApp;
  try {
    served = await serveApp(PORT);
  } catch (error) {
    const taken = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
    console.error(
      taken
        ? `Port ${PORT} is taken, perhaps by another Quorum: look at http://127.0.0.1:${PORT}/, or set QUORUM_PORT (each port has its own library).`
        : `Could not serve the app: ${String(error)}`,
    );
    process.exitCode = 1;
    return;
  }
  console.error(`Quorum is at ${served.url} (Ctrl C stops it)`);
  console.error('The browser keeps its own meetings, apart from those of the desktop app.');
  openBrowser(served.url);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(signal, () => {
      served.close().then(() => process.exit(0));
    });
  }
}

/** Only where there is a screen to open it on; a missing opener is no failure, the address was said. */
function openBrowser(url: string): void {
  const [command, ...args] =
    process.platform === 'darwin'
      ? ['open', url]
      : process.platform === 'win32'
        ? ['cmd', '/c', 'start', '', url]
        : ['xdg-open', url];
  const hasDisplay = process.platform !== 'linux' || process.env.DISPLAY || process.env.WAYLAND_DISPLAY;
  if (!command || !hasDisplay || process.env.CI) return;
  spawn(command, args, { stdio: 'ignore', detached: true })
    .on('error', () => console.error(`Open ${url} in your browser.`))
    .unref();
}
