// Says why a native addon did not load: it is not installed, or the system lacks a library that it needs.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { CommandError } from './command-error.ts';

type System = Pick<NodeJS.Process, 'platform' | 'arch'> & { readonly env?: NodeJS.ProcessEnv };

/** `name` starts the message, as in "The PDF typesetter". */
export function addonError(
  name: string,
  error: unknown,
  { platform, arch, env }: System = process,
): CommandError {
  const refused = causesOf(error).find((cause) => 'code' in cause && cause.code === 'ERR_DLOPEN_FAILED');
  if (!refused)
    return new CommandError(
      `${name} is not installed for ${platform}-${arch}. Install Quorum with its optional dependencies.`,
    );
  // Windows does not say which library is missing, and says it in the user's language.
  const hasRuntime = env?.SystemRoot && existsSync(join(env.SystemRoot, 'System32', 'vcruntime140.dll'));
  if (platform === 'win32' && !hasRuntime)
    return new CommandError(
      `${name} could not be loaded. It needs the Microsoft Visual C++ runtime (VCRUNTIME140.dll): install it from https://aka.ms/vs/17/release/vc_redist.${arch === 'arm64' ? 'arm64' : 'x64'}.exe.`,
    );
  return new CommandError(`${name} could not be loaded: ${refused.message.split(/\r?\n/)[0]}`);
}

/** An addon's loader tries several files, and gives their errors as a list or as a chain. */
function causesOf(error: unknown): readonly Error[] {
  if (Array.isArray(error)) return error.flatMap(causesOf);
  return error instanceof Error ? [error, ...causesOf(error.cause)] : [];
}
