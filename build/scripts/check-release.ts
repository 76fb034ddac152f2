// `npm run check:release -- tag TAG` checks a tag against the version, and prints its release notes.
// `npm run check:release -- start [PROGRAM]` starts the app that `npm run dist` packed, or an installed one.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './project.ts';
import { releaseNotes } from './release-notes.ts';
import { packedProgram, startPacked } from './start-packed.ts';

const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
const { version } = JSON.parse(read('package.json'));
const [check, value] = process.argv.slice(2);

try {
  if (check === 'tag' && value) {
    const notes = releaseNotes(value, version, read('CHANGELOG.md'));
    if (!notes.ok) throw new Error(notes.error);
    console.log(notes.value);
  } else if (check === 'start') {
    await startPacked(value ?? packedProgram(join(ROOT, 'dist', 'package')), version);
    console.error(`Quorum ${version} started and saved a meeting.`);
  } else throw new Error('Usage: npm run check:release -- tag TAG | start [PROGRAM]');
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
