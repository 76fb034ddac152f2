// The format that a meeting's file declares (docs/formats.md). Readers take every number up to it.

export const MEETING_JSON_VERSION = 7;
export const MEETING_MARKDOWN_VERSION = 5;
