/** Whether a `mailto:` link can address all of `recipients`. Classic Outlook does not split them at the standard's commas. */
export function mailtoReaches(recipients: readonly string[]): boolean {
  return recipients.length < 2 || !/Windows/.test(navigator.userAgent);
}
