// A test file's folder and suffix say which npm script runs it. The table is in docs/contributing.md.

/** The tests that start a browser, the shell or the command line, as patterns that end in `suffix`. All others need only Node. */
export function systemTests(suffix: string = ''): readonly string[] {
  return ['{e2e,net,cli,install}/**', 'electron', 'electron/relay/**'].map(
    (folder) => `test/${folder}/*${suffix}.test.ts`,
  );
}

/** The tests of any folder whose name ends in `suffix`. */
export function testsNamed(suffix: string): readonly string[] {
  return [`test/**/*${suffix}.test.{ts,tsx}`];
}

/** Tests of the desktop app. They share a display, so they run one at a time. */
export const SHELL_TESTS: readonly string[] = ['test/electron/*.test.ts'];

/** The system tests of the release tier that run one at a time: they take the machine's network, its packages or all its cores. */
export const SERIAL_RELEASE_TESTS: readonly string[] = [
  'test/{net,install,electron,electron/relay}/*.release.test.ts',
  'test/e2e/**/*.serial.release.test.ts',
];
