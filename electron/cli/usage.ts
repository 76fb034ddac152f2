import { LANGUAGES } from '../../shared/domain/language.ts';
import { FORMATS } from './formats.ts';
import { INPUT_ENDINGS } from './input-arguments.ts';

export const USAGE = `Quorum on the command line.

  quorum [start [--browser] [FILE]]  opens the app
  quorum convert IN OUT [options]    in a checkout: npm run -s quorum -- convert IN OUT
  quorum convert --schema            prints the JSON Schema of the json format
  quorum relay --help                the sync server

convert reads a meeting from IN (${INPUT_ENDINGS}, or no ending)
and writes it to OUT (${FORMATS.map((id) => `.${id}`).join(' ')}).
OUT may be - for standard output; then --to says the format.

  --to FORMAT          the format, whatever OUT is called
  --readable           Markdown for a wiki or git, in place of the Markdown that Quorum can reopen
  --zone NAME          time zone of the meeting, e.g. America/Phoenix; it is never guessed
  --date YYYY-MM-DD    the date, if IN gives none; of several meetings in IN, the one to take
  --date-order dmy|mdy how to read a date like 3/9/2027
  --original           quorum: attach IN, which everybody invited then gets; a scan is always attached
  --language CODE      of labels and dates: ${LANGUAGES.join(', ')}; otherwise the meeting's
  --help, --version

What to write instead of the minutes (for csv: instead of the attendance):
  --agenda             the agenda
  --pack               the agenda followed by its attached PDFs (pdf, eml)
  --decisions          the decisions only
  --actions            the action items only; with --person NAME, those of one person

What the export shows (json and quorum always hold everything, confidential items too):
  --minutes-version N  a published version, or "working" for the meeting as it is now
  --days 1,3           only these days
  --no-preparation     leave out preparation notes
  --absence-reasons    say why people were absent (--no-absence-reasons hides it)
  --dial-in            show call links, numbers and passcodes (--no-dial-in hides them)
  --confidential       include confidential items
  --quotes             print public lines that match a transcript's confidential talk
  --deleted-text       json, quorum: published versions keep confidential text that was deleted since
  --status TEXT        e.g. "Minutes v2" instead of "Draft minutes"
  --paper A4|Letter    A4 unless given
  --logo FILE          a picture above the title
  --footer TEXT        a line at the foot of every page
  --approval           lines for approval and signatures
  --embed              the PDF can be reopened in Quorum
  --no-recurring       the calendar entry of a repeating meeting covers this date only

What was understood, and any warnings, go to standard error. The formats are described in docs/formats.md.

Exit code: 0 done; 2 cannot be done, with one line that says why.
`;
