// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { readHtmlPage } from './formats/html-page.ts';
