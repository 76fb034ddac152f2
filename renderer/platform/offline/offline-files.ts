/** What a browser downloads ahead, by path. The build writes it beside the entry script (build/offline-files.ts). */
export interface OfflineFiles {
  /** All scripts, the interface's fonts and the manual's pictures, smallest first. */
  readonly code: readonly string[];
  /** One of them, about 400 kB compressed, for measuring the connection. */
  readonly sample: string;
  readonly pdfEngine: string;
  readonly pdfFonts: readonly string[];
  /** The subresource integrity of the engine and of each font. */
  readonly integrity: Readonly<Record<string, string>>;
}

export const offlineFilesPath = (entryScript: string): string => entryScript.replace(/\.js$/, '.json');
