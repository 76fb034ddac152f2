// Which test files each npm script runs. Every file is in exactly one project of vitest.config.ts.

/** Tests that start a browser, the shell or the command line. All others need only Node. */
export const SYSTEM_TESTS: readonly string[] = [
  'test/{e2e,net,cli,install}/**/*.test.ts',
  'test/electron/*.test.ts',
  'test/electron/relay/**/*.test.ts',
];

/**
 * The system tests that `npm test` adds to the unit tests; `npm run test:slow` runs the rest.
 * Keep each kind represented, and `npm test` near three minutes on two cores.
 */
export const CORE_TESTS: readonly string[] = [
  'test/cli/import.test.ts',
  'test/e2e/{blind-start,journey}.test.ts',
  'test/electron/window.test.ts',
  'test/electron/relay/server.test.ts',
];

/** Large tables of examples, the slower property tests, and stories of whole sessions, in Node. `test:slow` runs them. */
export const SCENARIO_TESTS: readonly string[] = [
  'test/build/ready.test.ts',
  'test/convergence/{three-peers,follow-up/at-random}.test.ts',
  'test/convergence/{forgotten-next/at-random,leaks/files,sent-numbers}.test.ts',
  'test/renderer/editor/{comments,corrections,guard,typed,typists}/*.test.ts',
  'test/renderer/editor/{amendments,arrival,find/replace-everywhere,keyboard/habits,links/addresses,old-notes,typed-votes}.test.ts',
  'test/renderer/editor/merge/{beside,conflicts,large-deletions,motions,purge,scenarios,size-limits,undo}.test.ts',
  'test/renderer/features/{import/{import-archive,start-series},plan/paste/any-clipboard,publish/untidy-meetings,run/read-earlier}.test.ts',
  'test/renderer/features/{actions/review,comments/unsent,plan/proposals-column,publish/approval-panel,publish/lock,tickets/screens}.test.tsx',
  'test/renderer/session/{access/{lost-values,new-token},closed/move-words,library/files,meeting/room/clock-core,meeting/room/meeting-sync}.test.ts',
  'test/renderer/session/series/{choose-meeting,follow-up,guests,secret-notes,stale-device}.test.ts',
  'test/renderer/session/{access/{released-series,stop-series,undelivered},markdown-folder/folder,past-meetings}.test.ts',
  'test/renderer/session/series/{adopt-meetings,event-meeting,language,newcomers,old-copies,people,repeat-changes,series}.test.ts',
  'test/renderer/sync/direct/{confirmation,convergence,hostile}.test.ts',
  'test/shared/{import/corrections-at-random,import/over-limit,publish/long-review,publish/series-review}.test.ts',
  'test/renderer/sync/{blobs/exchange,relay/log-writer}.test.ts',
  'test/shared/doc/{check-document,commands/make-round,duplicates,malformed-strands,merge-slots,rearrange,record,repair-document}.test.ts',
  'test/shared/import/{confidential-copy,figures,motion-lines,text-files,wrapped-text}.test.ts',
  'test/shared/{domain/compare/compare-records,publish/versions}.test.ts',
  'test/shared/publish/votes.test.tsx',
  'test/shared/{import/own-export,publish/any-document}.test.ts',
];

/** Runs in Node with many devices or random edits. `test:slow` runs them. */
export const SIMULATION_TESTS: readonly string[] = [
  'test/convergence/{leaks/leaks,quarter/quarter}.test.ts',
  'test/renderer/editor/merge/random.test.ts',
  'test/renderer/session/access/{access,change-access,erase,lifetime,namesakes,receipts}.test.ts',
  'test/renderer/session/access/{move-series,series-access,share-series,store-and-forward}.test.ts',
  'test/renderer/session/closed/{answers,at-random,closed,following,late-words,planted-words}.test.ts',
  'test/renderer/storage/interrupted-restore.test.ts',
  'test/shared/doc/restore-version.test.ts',
];

/** Long runs of a fixed seed and full matrices, in Node. `test:release` runs them; an earlier tier has examples of each. */
export const LONG_TESTS: readonly string[] = [
  'test/renderer/editor/{corrections/rule,merge/pairs,typists/phrase-pairs,typists/random}.test.ts',
  'test/renderer/session/{access/many-desktops,access/whoever-drops,closed/changes-of-access,series/weeks}.test.ts',
  'test/shared/{doc/hostile,import/hostile-pages}.test.ts',
  'test/convergence/real-days/real-days.test.ts',
  'test/renderer/editor/{merge/beside-random,typed/contradicting-votes,typed/meaning,typed/three-ways}.test.ts',
  'test/renderer/session/{access/{bad-day,devices,returning,stand-ins,true-status},meeting/room/crowd}.test.ts',
  'test/shared/{doc/texts,import/{other-lines,own-facts,own-round-trip}}.test.ts',
];

/**
 * Long stories and the details of single screens, in a browser. `test:release` runs them, so that CI ends in time on a slow
 * machine. Keep the main tests of co-editing, the timer, working offline, the PDF, redaction and released data out of this list.
 */
export const EXTENDED_TESTS: readonly string[] = [
  'test/e2e/{added-twice,board,follow-up,one-person,share-series,team,three-weeks}.test.ts',
  'test/e2e/{attendance,frame,headcount,import,letterhead,library,plan,presence,proposals,publish-ahead}.test.ts',
  'test/e2e/{any-agenda,one-document,ordinary-hour,series-link}.test.ts',
  'test/e2e/{closed-lines,email-link,second-meeting}.test.ts',
  'test/e2e/{approval,attachments,comments,everyday,forgotten-next,pictures,review-notes,runners,tasks,transcripts}.test.ts',
  'test/e2e/{blind-controls,carets,editing-habits,editor-tools,find,habits,input-methods/app,leaving-find,pasting}.test.ts',
  'test/e2e/{company-network,help,key-work,languages/language-setting,small-screens,strained-typing,zones}.test.ts',
  'test/e2e/{any-keyboard,beside-call,enlarged,late-focus,languages/checks,languages/desktop}.test.ts',
];

/** Slow tests on the whole Chromium, with animations, as the core tests are. The others get its headless shell. */
export const FULL_BROWSER_TESTS: readonly string[] = ['test/e2e/{browser-host,kept-app,main-job}.test.ts'];

/** Slow tests that run alone: on a busy machine the app would rightly report their peers as lost. */
export const SERIAL_TESTS: readonly string[] = ['test/e2e/mesh.test.ts', 'test/net/one-cut.test.ts'];

/** Slow tests of the desktop app. They share a display, so they run one at a time. */
export const SHELL_TESTS: readonly string[] = ['test/electron/*.test.ts'];

/** `npm run test:release`: proxies, PostgreSQL, packages, the last release, the network lab and long browser runs. */
export const RELEASE_TESTS: readonly string[] = [
  'test/e2e/{crowd/hundred,large-meeting,lines-at-random,walk/random-walk}.test.ts',
  'test/e2e/last-release*.test.ts',
  'test/electron/{proxy,radicale}.test.ts',
  'test/electron/relay/{caddy,pgbouncer,postgres}.test.ts',
  'test/install/*.test.ts',
  'test/net/{agenda,big,clock,computer,crowded-*,cuts,hostile,hosting,lab,line,main-job,peer-recovery,signalling,starts}.test.ts',
];

/** Long screen tours and random runs. They run only when named, as in `npm test -- e2e/languages`, or in `npm run test:net`. */
export const OPT_IN_TESTS: readonly string[] = [
  'test/e2e/languages/{accidents,attachments,editor,history,home,import-publish,import-review,plan,run,sharing,storage-errors}.test.ts',
  'test/e2e/{hidden-tab,screen-reader,zones-tour}.test.ts',
  'test/electron/{blind-job,full-disk}.test.ts',
  'test/net/forks.test.ts',
];
