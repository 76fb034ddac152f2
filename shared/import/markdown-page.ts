// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { readMarkdownPage } from './formats/markdown-page.ts';
