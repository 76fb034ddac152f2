// Who made a change. Only LOCAL changes are undoable; everything else is somebody else's, or the past.

/** A command of the person at this window. */
export const LOCAL = Symbol('local');
/** The file of a pasted picture. The text's own undo hides it (pasted-files.ts). */
export const PASTED = Symbol('pasted');
/** Read back from storage. */
export const LOADED = Symbol('loaded');
/** A record written into a fresh document. */
export const IMPORTED = Symbol('imported');
/** The document brought to a newer schema. */
export const UPGRADE = Symbol('upgrade');
/** What a broken or hostile member left, put right (repair-document.ts). */
export const REPAIR = Symbol('repair');
/** New ids for lines that a merge left with the same one (line-ids.ts). */
export const PARTED = Symbol('parted');
/** A session saying who writes in it (writers.ts). */
export const WRITER = Symbol('writer');
/** The numbers under which lines were exported (sent-numbers.ts). */
export const NUMBERED = Symbol('numbered');
/** Hidden text erased for good (purge.ts). */
export const PURGE = Symbol('purge');
/** The same, by the app itself once the text has been hidden long enough. */
export const EXPIRED = Symbol('expired');
