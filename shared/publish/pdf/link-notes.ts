// The notes that give links' addresses at the foot of the PDF's pages. An address has one number in the whole document, and
// its note stands once on each page that has its mark.
//
// Typst's own footnotes can slip to the next page, and would repeat an address on one page. So the footer draws the notes of
// the marks that it finds on its page, and invisible footnotes only keep the room for them free (template.ts).

export interface LinkNotes {
  /** The addresses so far. The first has the number 1. */
  readonly addresses: readonly string[];
  /** Call it for each mark, in reading order. `needsRoom` is false where one of the spare lines would hold its note. */
  mark(address: string): { readonly number: number; readonly needsRoom: boolean };
  /** How many lines every page keeps free for notes. */
  spareLines(): number;
}

/** A repeated link reserves no room for its note if its address is among this many that reserved room last. */
const MOST_SPARE_LINES = 3;
/** An address of this many characters fits one line. */
const ONE_LINE = 100;

export function createLinkNotes(): LinkNotes {
  const addresses: string[] = [];
  const spared = new Set<string>();
  let recent: readonly string[] = [];
  return {
    addresses,
    mark: (address) => {
      const needsRoom = !recent.includes(address);
      if (!needsRoom) spared.add(address);
      else if (address.length <= ONE_LINE) recent = [...recent, address].slice(-MOST_SPARE_LINES);
      return { number: addresses.indexOf(address) + 1 || addresses.push(address), needsRoom };
    },
    spareLines: () => Math.min(spared.size, MOST_SPARE_LINES),
  };
}
