/** `npm start` and `quorum` set `variable`. The app then prints `opening` when it creates its window, and `line` once the page runs. */
export const LAUNCHER = {
  variable: 'QUORUM_REPORT_WINDOW',
  opening: 'Quorum is opening.',
  line: 'Quorum is open.',
} as const;
