import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ROOT } from '../../../build/scripts/project.ts';
import type { Computer } from '../lab/lab.ts';

/** Starts a Node program on a computer and resolves with its first line, as JSON. It ends with the laboratory. */
export function runOn(computer: Computer, file: string, ...args: string[]): Promise<Record<string, string>> {
  const child = computer.spawn(process.execPath, [join(ROOT, file), ...args]);
  const errors: string[] = [];
  child.stderr.on('data', (chunk) => errors.push(String(chunk)));
  return new Promise((resolve, reject) => {
    createInterface(child.stdout).once('line', (line) => resolve(JSON.parse(line)));
    child.once('close', () => reject(new Error(`${file} ended: ${errors.join('')}`)));
  });
}

/** Resolves with the address of its bootstrap node. The laboratory has no route to the public network. */
export async function startTestnet(computer: Computer): Promise<string> {
  return String((await runOn(computer, 'test/net/peer/testnet.ts', computer.address)).bootstrap);
}
