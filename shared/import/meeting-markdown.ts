// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { readMeetingMarkdown } from './formats/quorum/meeting-markdown.ts';
