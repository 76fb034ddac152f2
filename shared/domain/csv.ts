// biome-ignore lint/performance/noBarrelFile: a released path, see docs/public-interface.md
export { writeCells, writeCsv } from './files/csv.ts';
