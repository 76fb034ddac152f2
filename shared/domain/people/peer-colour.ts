/** First letters of the first and the last word of a name: "Jonas Lindqvist" is "JL". */
export function initials(name: string): string {
  const words = name.split(/\s+/).filter((word) => /\p{L}/u.test(word));
  const first = words[0]?.match(/\p{L}/u)?.[0] ?? '?';
  const last = words.length > 1 ? (words.at(-1)?.match(/\p{L}/u)?.[0] ?? '') : '';
  return (first + last).toLocaleUpperCase();
}

export type PeerColour = 1 | 2 | 3 | 4 | 5 | 6;

const COLOURS: readonly PeerColour[] = [1, 2, 3, 4, 5, 6];

/** One of the six peer colours, always the same for the same name (FNV-1a over its letters). */
export function peerColour(name: string): PeerColour {
  let hash = 0x811c9dc5;
  for (const letter of name.trim().toLocaleLowerCase()) {
    hash = Math.imul(hash ^ (letter.codePointAt(0) ?? 0), 0x01000193) >>> 0;
  }
  return COLOURS[hash % COLOURS.length] ?? 1;
}

/** How one of several people is told apart: a colour, and a ring where an earlier one has the same. */
export interface PeerMark {
  readonly colour: PeerColour;
  readonly ringed: boolean;
}

export interface Peer {
  readonly user: string;
  readonly name: string;
  /** The one they picked; none before they have. */
  readonly colour?: PeerColour | undefined;
}

export function isPeerColour(value: unknown): value is PeerColour {
  return COLOURS.some((colour) => colour === value);
}

/**
 * The colour that `me` announces to the `others` who are present. Everybody picks their own and keeps it, so all devices
 * show the same and nobody changes when others come or go. Of two who picked one colour at once, the lower id keeps it.
 */
export function pickColour(me: Peer, others: readonly Peer[]): PeerColour {
  const wanted = me.colour ?? peerColour(me.name);
  const wearers = (colour: PeerColour) => others.filter((other) => colourOf(other) === colour);
  const isRival = ({ user, colour }: Peer) =>
    (colour === undefined) === (me.colour === undefined) ? user < me.user : colour !== undefined;
  if (!wearers(wanted).some(isRival)) return wanted;
  // The least worn, from the wanted one on. Whoever has a colour gives it up only for a free one.
  const inTurn = [...COLOURS.slice(wanted - 1), ...COLOURS.slice(0, wanted - 1)];
  const least = inTurn.reduce((best, each) => (wearers(each).length < wearers(best).length ? each : best));
  return wearers(least).length === 0 ? least : (me.colour ?? least);
}

/** Marks of people who are here together, by user. Who gets the ring follows the ids. */
export function peerMarks(people: readonly Peer[]): ReadonlyMap<string, PeerMark> {
  const taken = new Set<PeerColour>();
  const marks = new Map<string, PeerMark>();
  for (const person of [...people].sort((a, b) => (a.user < b.user ? -1 : 1))) {
    const colour = colourOf(person);
    marks.set(person.user, { colour, ringed: taken.has(colour) });
    taken.add(colour);
  }
  return marks;
}

function colourOf({ name, colour }: Peer): PeerColour {
  return colour ?? peerColour(name);
}
