/** `npm start` and `quorum` set this variable, and the app then prints this line once its window shows the page. */
export const LAUNCHER = { variable: 'QUORUM_REPORT_WINDOW', line: 'Quorum is open.' } as const;
