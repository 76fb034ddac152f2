// The certificate authorities that npm trusts, for a download that npm does not make.
import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

/** The certificates of npm's `cafile` and `ca` and of `NODE_EXTRA_CA_CERTS`, in PEM form. */
export function extraCertificates(env: NodeJS.ProcessEnv): string {
  const files = [env.npm_config_cafile ?? configuredFile(env), env.NODE_EXTRA_CA_CERTS];
  return [...files.map(readIfThere), env.npm_config_ca ?? ''].join('\n').trim();
}

/** Only npm's own scripts find its settings in the environment. The installed command has to ask. */
function configuredFile(env: NodeJS.ProcessEnv): string | undefined {
  if (env.npm_execpath) return undefined;
  try {
    const command = 'npm config get cafile --no-update-notifier';
    return execSync(command, { env, encoding: 'utf8', stdio: 'pipe', timeout: 30_000 }).trim();
  } catch {
    return undefined;
  }
}

/** npm and Node also ignore a file that is missing. */
function readIfThere(file = ''): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
