// `npm run test:net [-- FILTER ...]`: all that the network laboratory has, the rows of its matrices that take minutes each
// included (`test:release` runs the quick ones). Half an hour and more; FILTER is a part of a file's path, `-t WORDS` of a
// test's name.
import { ensureBuild } from './build-app.ts';
import { bin, run } from './project.ts';
import { ensureBrowser } from './test-browser.ts';
import { installSlowTools } from './tools.ts';

await ensureBrowser();
installSlowTools();
await ensureBuild();
process.env.QUORUM_NET = 'full';
const wanted = process.argv.slice(2);
const files = wanted[0] === undefined || wanted[0].startsWith('-') ? ['test/net/'] : [];
process.exitCode = await run(bin('vitest'), [
  'run',
  '--config',
  'build/vitest.config.ts',
  '--project=serial',
  '--project=release',
  '--project=slow',
  '--project=nightly',
  ...files,
  ...wanted,
]);
