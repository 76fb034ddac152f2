// What the main process accepts from a window, channel by channel. A window is not trusted: it shows text from outside.

import * as v from 'valibot';
import { BACKUP_CHECKS } from './backups.ts';
import { CALENDAR_CHECKS } from './calendar.ts';
import { MAX_FILE_BYTES, MAX_LINK_LENGTH, MAX_NAME_LENGTH, MAX_RELAYS } from './limits.ts';
import { FOLDER_CHECKS } from './markdown-folder.ts';
import { SHELL_CHECKS } from './shell.ts';
import { TICKET_CHECKS } from './tickets.ts';
import { TIMER_KINDS } from './timer-window.ts';

export const PEER_MODES = ['off', 'guest', 'host'] as const;

const nothing = v.null();

/** A file name and nothing else: no folder, no control character, not `.` or `..`. */
const fileName = v.pipe(
  v.string(),
  v.minLength(1),
  v.maxLength(MAX_NAME_LENGTH),
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what it refuses
  v.regex(/^[^/\\\u0000-\u001f\u007f]+$/),
  v.check((name) => !/^\.+$/.test(name)),
);

const mediaType = v.pipe(v.string(), v.maxLength(100), v.regex(/^[a-z]+\/[a-z0-9.+-]+$/));

const bytes = v.custom<Uint8Array>(
  (value) => value instanceof Uint8Array && value.byteLength <= MAX_FILE_BYTES,
);

const begun = { name: fileName, type: mediaType, fromOthers: v.exactOptional(v.boolean()) };
const fileToSave = v.strictObject({ ...begun, bytes });

/** Only its first look: electron/security/requests.ts reads it. */
const relay = v.pipe(v.string(), v.maxLength(MAX_LINK_LENGTH), v.regex(/^wss?:\/\//));

export const PAYLOAD_CHECKS = {
  ...BACKUP_CHECKS,
  ...FOLDER_CHECKS,
  ...SHELL_CHECKS,
  ...TICKET_CHECKS,
  ...CALENDAR_CHECKS,
  'file:open': nothing,
  'file:take': nothing,
  'file:save': fileToSave,
  'file:begin': v.strictObject(begun),
  'file:add': bytes,
  /** True after the last part: the file appears. False: nothing is left of it. */
  'file:end': v.boolean(),
  /** Opens a copy in the program that the system has for it; refuses kinds that could run. */
  'file:show': fileToSave,
  /** Opens an email that the page has written in the system's mail app; refuses all but `.eml`. */
  'file:mail': fileToSave,
  /** Deletes the copies that were made for `file:mail`, or those for `file:show`. */
  'file:remove-copies': v.picklist(['mail', 'opened']),
  /** Opens an http, https, mailto or tel address outside the app. */
  'link:open': v.pipe(v.string(), v.maxLength(MAX_LINK_LENGTH)),
  'link:read-title': v.pipe(v.string(), v.maxLength(MAX_LINK_LENGTH)),
  /** True while something written here is not yet stored. From the first call on, closing asks the window first. */
  'window:set-unsaved': v.boolean(),
  'window:set-unsent': v.boolean(),
  /** True while others are in a meeting that this computer hosts. */
  'window:set-guests': v.boolean(),
  /** The answer to `window:closing`: true when everything is stored now. */
  'window:finish-closing': v.boolean(),
  /** True while a meeting runs: timers are not throttled and the screen stays on. */
  'window:keep-awake': v.boolean(),
  /** What the taskbar or dock shows on the window's icon; `null` for nothing. */
  'window:show-progress': v.nullable(
    v.strictObject({
      part: v.pipe(v.number(), v.minValue(0), v.maxValue(1)),
      state: v.picklist(['running', 'paused', 'over']),
    }),
  ),
  /** Opens a timer beside the window that asks, or brings it before the user. It closes with that window. */
  'timer:open': v.strictObject({
    kind: v.picklist(TIMER_KINDS),
    meeting: v.pipe(v.string(), v.regex(/^[A-Za-z0-9_-]{1,64}$/)),
  }),
  /** WebSocket addresses of relays that the page was invited to: it reaches no others. */
  'relay:allow': v.pipe(v.array(relay), v.minLength(1), v.maxLength(MAX_RELAYS), v.readonly()),
  'relay:probe': relay,
  'lan:start': nothing,
  'lan:stop': nothing,
  'lan:state': nothing,
  /** A `guest` reaches others' relays through the peer-to-peer network; a `host` also offers its own. */
  'lan:peers': v.picklist(PEER_MODES),
};

type Checks = typeof PAYLOAD_CHECKS;

/** The payload as its type, or `null` in a box when it is not of that form. */
export function checkPayload<C extends keyof Checks>(
  channel: C,
  payload: unknown,
): { readonly payload: v.InferOutput<Checks[C]> } | null {
  const result = v.safeParse(PAYLOAD_CHECKS[channel], payload);
  return result.success ? { payload: result.output } : null;
}
