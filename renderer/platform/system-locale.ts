declare global {
  interface Window {
    /** Set by the desktop app's preload script. */
    readonly systemLocale?: string;
  }
}

/** The locale whose regional formats the user expects. Systems also report "C", or add a variant as in "en-US@posix". */
export function systemLocale(): string {
  return /^[a-z]{2,3}(-[a-z\d]+)+/i.exec(globalThis.window?.systemLocale ?? '')?.[0] ?? navigator.language;
}
