// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { draftReport, isLeftOut } from './report/fidelity-report.ts';
