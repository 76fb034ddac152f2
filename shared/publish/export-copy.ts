// Writes a redacted copy of a meeting in any format. The app and the command line both export through this.

import { strToU8 } from 'fflate';
import type { Attachment, MeetingRecord } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { statedDate } from '../domain/run/held-dates.ts';
import { message } from '../i18n/message.ts';
import { layOut } from './build-printable.ts';
import { writeIcs } from './calendar/write-ics.ts';
import { datedName } from './dated-name.ts';
import { extensionOf, type FormatId, isRedacted, LAID_OUT, type RedactedFormat } from './export-formats.ts';
import { ExportError, type Exported, type ExportWarning, namedOnly } from './exported.ts';
import { bytesOfAddress } from './images.ts';
import { type Translate, translator } from './labels/labels.ts';
import { meetingLanguage } from './labels/meeting-language.ts';
import type { Printable } from './layout/model.ts';
import { summarize } from './mail/summary.ts';
import { unreachableOf, writeEml } from './mail/write-mail.ts';
import { preparePdf, type ReadAttachment } from './pdf/pdf-job.ts';
import type { PdfJob } from './pdf/write-pdf.ts';
import { hasMinutes, isExtract, type PublishOptions, type PublishWhat } from './publish-options.ts';
import { latestPublished } from './published.ts';
import { writeReadable } from './readable/write-readable.ts';
import { type Copy, lossesOf } from './redact.ts';
import { writeMarkdown } from './render-markdown.ts';
import { writeWebPage } from './render-web-page.ts';
import { statedDays } from './stated-days.ts';
import { redactWithAmendments } from './versions/amendments.ts';
import { countConfidential, holdsConfidential } from './without-confidential.ts';
import { writeTable } from './write-table.ts';

/** What differs between Node and the app: where files are, and where the two large writers run. */
export interface ExportHost {
  readonly readAttachment: ReadAttachment;
  /** As a `data:` address; `null` where it is not here or is no picture. */
  readPicture(file: Attachment): Promise<string | null>;
  /** The logo as `readPicture` gives a picture. One that an earlier release stored may still have its EXIF. */
  fitLogo?(bytes: Uint8Array): Promise<string | null>;
  writePdf(job: PdfJob): Promise<Exported>;
  writeDocx(document: Printable): Promise<Exported>;
}

type Writer = (copy: Copy, host: ExportHost) => Promise<Exported>;
/** A mail names its attachment after the whole meeting, whose version the copy alone cannot tell. */
type FormatWriter = (copy: Copy, host: ExportHost, pdfName: () => string) => Promise<Exported>;

const text =
  (write: (copy: Copy) => string): Writer =>
  async (copy) => ({ bytes: strToU8(write(copy)), warnings: [] });

const withPictures =
  (write: Writer): Writer =>
  async (copy, host) => {
    const images = new Map(copy.options.images);
    const missing: ExportWarning[] = [];
    for (const file of isExtract(copy.options.what) ? [] : copy.pictures) {
      const address = images.get(file.id) ?? (await host.readPicture(file));
      if (address === null) missing.push({ code: 'picture-left-out', subject: file.name });
      else images.set(file.id, address);
    }
    const logo = await logoOf(copy.options, host);
    if (logo === null) missing.push({ code: 'picture-left-out', subject: copy.t('logo') });
    const { bytes, warnings } = await write(
      { ...copy, options: { ...copy.options, images, logo: logo ?? '' } },
      host,
    );
    return { bytes, warnings: [...missing, ...warnings] };
  };

async function logoOf({ logo = '', logoFile }: PublishOptions, host: ExportHost): Promise<string | null> {
  if (logo === '' && logoFile) return host.readPicture(logoFile);
  return host.fitLogo && /^data:image\/\w+;base64,/.test(logo) ? host.fitLogo(bytesOfAddress(logo)) : logo;
}

const pdf: Writer = withPictures(async (copy, host) => {
  const prepared = await preparePdf(copy, host.readAttachment);
  const { bytes, warnings } = await host.writePdf(prepared.job);
  return { bytes, warnings: [...prepared.warnings, ...warnings] };
});

const WRITERS: Readonly<Record<RedactedFormat, FormatWriter>> = {
  pdf,
  docx: withPictures((copy, host) => host.writeDocx(layOut(copy))),
  html: withPictures(text(writeWebPage)),
  readable: async (copy) => ({
    bytes: strToU8(writeReadable(copy).markdown),
    warnings: namedOnly(isExtract(copy.options.what) ? [] : copy.pictures),
  }),
  md: async (copy) =>
    isExtract(copy.options.what)
      ? { bytes: strToU8(summarize(copy).markdown), warnings: [] }
      : { bytes: strToU8(writeMarkdown(copy)), warnings: namedOnly(copy.pictures) },
  ics: text((copy) => {
    if (copy.record.days.some(({ undated }) => undated))
      throw new ExportError(message('publish.error.noDate'));
    return writeIcs(copy);
  }),
  csv: text(writeTable),
  eml: async (copy, host, pdfName) => {
    const { bytes, warnings } = await pdf(copy, host);
    return {
      bytes: strToU8(writeEml(copy, { name: pdfName(), bytes })),
      warnings: [
        ...warnings,
        ...unreachableOf(copy).map((subject) => ({ code: 'recipient-left-out', subject }) as const),
      ],
    };
  },
};

/** Rejects with an `ExportError` where the copy cannot be made. */
export async function exportCopy(
  format: RedactedFormat,
  record: MeetingRecord,
  options: PublishOptions,
  host: ExportHost,
): Promise<Exported> {
  // Programs read the other formats, so their times and dates are the same for every user.
  const region = LAID_OUT.includes(format) || format === 'readable' ? options.region : undefined;
  const copy = redactWithAmendments(record, { ...options, region });
  const { bytes, warnings } = await WRITERS[format](copy, host, () => exportName('pdf', record, options));
  // A table has no place for a note.
  const losses = format === 'csv' ? lossesOf(record, options) : [];
  return {
    bytes,
    warnings: [
      ...warnings,
      ...losses.slice(0, 1).map(() => ({ code: 'version-incomplete', subject: '' }) as const),
    ],
  };
}

/** "Web team weekly, 2026-10-27, minutes, v2.pdf". */
export function exportName(format: FormatId, record: MeetingRecord, options: PublishOptions): string {
  const { what, days } = options;
  const language = meetingLanguage(record, options.fallbackLanguage);
  const t = translator(language);
  const content = format === 'csv' && !isExtract(what) ? 'attendance' : what;
  const first = statedDays(record, options).find(
    ({ id }) => !isRedacted(format) || days === null || days.includes(id),
  );
  // A closed session goes by its item's number, since the title is a secret.
  const number = options.partOf?.itemNumbers[agendaItems(record.days)[0]?.id ?? ''];
  const parts = [
    datedName(record.meta.title, statedDate(first), t('untitledMeeting')),
    number && `${language === 'en' ? 'item' : t('item')} ${number}`,
    language === 'en' ? content : t(content),
    hasMinutes(what) && versionInName(record, what, isRedacted(format), t),
    (isRedacted(format)
      ? options.confidential && countConfidential(record) > 0
      : holdsConfidential(record)) && t('confidential').toLowerCase(),
  ];
  return `${parts.filter(Boolean).join(', ')}.${extensionOf(format)}`;
}

function versionInName(record: MeetingRecord, what: PublishWhat, isCopy: boolean, t: Translate): string {
  const published = latestPublished(record);
  if (!published) return t('fileDraft');
  const { name, isAmended, publication } = published;
  if (isAmended) return t('fileAmended', name);
  if (isCopy && !record.asVersion) {
    if (publication.frozen === undefined) return t('fileUnchecked', name);
    return t(isExtract(what) ? 'fileBasedOn' : 'fileWorkingCopy', name);
  }
  return publication.approval ? t('fileApproved', name) : `v${name}`;
}
