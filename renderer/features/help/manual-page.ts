export interface ManualPage {
  /** The name of its file in docs/, without the ending. */
  readonly id: string;
  readonly title: string;
  readonly html: string;
}

export interface HelpPlace {
  readonly page: string;
  /** The anchor of a heading; '' for the top. */
  readonly heading: string;
}

/** What a link in the manual points to, after the `#`. */
export function helpPath({ page, heading }: HelpPlace): string {
  return heading === '' ? `/help/${page}` : `/help/${page}/${heading}`;
}

/** `null` for all other addresses. */
export function readHelpPath(path: string): HelpPlace | null {
  const [, page, heading = ''] = /^\/help\/([\w-]+)(?:\/([\w-]+))?$/.exec(path) ?? [];
  return page ? { page, heading } : null;
}
