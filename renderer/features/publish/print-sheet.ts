// What the browser's own Print puts on paper in a meeting: the document that Publish makes, in place of the page.

import { useEffect, useEffectEvent, useRef } from 'react';
import { readMeta } from '../../../shared/doc/rows.ts';
import { disclosureTest } from '../../../shared/domain/files/confidential-quotes.ts';
import { previewOf } from '../../../shared/domain/files/file-kinds.ts';
import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { layOut } from '../../../shared/publish/build-printable.ts';
import { unaskedCopy } from '../../../shared/publish/gate/copies.ts';
import { DOCUMENT_STYLE } from '../../../shared/publish/html/html-style.ts';
import type { Printable } from '../../../shared/publish/layout/model.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMain } from '../../../shared/publish/render-html.ts';
import { redactWithAmendments } from '../../../shared/publish/versions/amendments.ts';
import { registerStoreOf } from '../../session/library/register-store.ts';
import { seriesWhenRead } from '../../session/library/use-registers.ts';
import { useTranscriptCues } from '../../session/meeting/files/use-transcript-cues.ts';
import { useMeeting, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { onPrint } from '../../stores/printing.ts';
import { useTextImages } from '../../ui/text/text-images.tsx';
import { hasBegun } from './choices.ts';
import { type CopyOptions, useHandOut } from './outgoing.ts';
import { readerOptions } from './reader-options.ts';

/** The layout takes pictures only as `data:` addresses, which cannot be made in time. This one stands in for them. */
const PLACEHOLDER = 'data:image/svg+xml,%3Csvg xmlns="http://www.w3.org/2000/svg"/%3E';

/** Without `options`: the minutes, or the agenda of a meeting that has not begun. */
export function PrintSheet(props: {
  readonly options?: CopyOptions;
  readonly series?: Series | null;
  /** Those of the version, where `options` name one. */
  readonly files?: readonly Attachment[];
}): null {
  const { id, doc } = useOpenMeeting();
  const { now, ownZone, library } = useServices();
  const registers = registerStoreOf(library);
  useEffect(() => registers.retain(), [registers]);
  const handOut = useHandOut();
  const cues = useTranscriptCues();
  const own = useMeeting(({ attachments }) => attachments);
  const logo = props.options?.logo ? undefined : props.options?.logoFile;
  const urls = useImageUrls(props.files ?? own, logo);
  const prepare = useEffectEvent(() => {
    const { options, series = seriesWhenRead(registers.getState().all, id, { meta: readMeta(doc) }) } = props;
    // The browser does not wait, and the series may mark items confidential.
    if (series === undefined) {
      const note = emptySheet();
      document.body.appendChild(note).append(t('publish.printLater'));
      return () => note.remove();
    }
    const { record } = handOut(series, options?.version);
    const logoUrl = logo && urls.get(logo.id);
    const chosen: PublishOptions = {
      ...defaultPublishOptions(hasBegun(record) ? 'minutes' : 'agenda', now()),
      ...readerOptions(ownZone),
      ...options,
      ...(logoUrl && { logo: PLACEHOLDER }),
      images: new Map([...urls.keys()].map((id) => [id, PLACEHOLDER])),
    };
    // The options that Publish gives say which quotes to leave out.
    const printable = layOut(
      options
        ? redactWithAmendments(record, chosen)
        : unaskedCopy(record, chosen, disclosureTest(record, cues ?? new Map())),
    );
    const sheet = document.body.appendChild(createSheet(printable, urls, logoUrl));
    return () => sheet.remove();
  });
  useEffect(() => onPrint(() => prepare()), []);
  return null;
}

function emptySheet(): HTMLElement {
  const sheet = document.createElement('div');
  sheet.className = 'print-sheet';
  sheet.dataset.printed = 'true';
  return sheet;
}

function createSheet(printable: Printable, urls: ReadonlyMap<string, string>, logo?: string): HTMLElement {
  const sheet = emptySheet();
  sheet.lang = printable.language;
  // A shadow root keeps the document's style and the app's apart; the content policy allows no style element.
  const root = sheet.attachShadow({ mode: 'open' });
  const style = new CSSStyleSheet();
  style.replaceSync(DOCUMENT_STYLE.replace(/^ *(:root|html) /gm, ':host '));
  root.adoptedStyleSheets = [style];
  root.innerHTML = renderMain(printable);
  for (const image of root.querySelectorAll('img'))
    image.src = (image.dataset.file ? urls.get(image.dataset.file) : logo) ?? image.src;
  return sheet;
}

function useImageUrls(files: readonly Attachment[], logo?: Attachment): ReadonlyMap<AttachmentId, string> {
  const images = useTextImages();
  const urls = useRef(new Map<AttachmentId, string>()).current;
  useEffect(() => {
    const pictures = [...files, ...(logo ? [logo] : [])].filter(({ name }) => previewOf(name) === 'image');
    const { watch } = images.among(pictures);
    const offs = pictures.map(({ id }) => watch(id, ({ url }) => url && urls.set(id, url)));
    return () => {
      for (const off of offs) off();
      urls.clear();
    };
  }, [files, logo, images, urls]);
  return urls;
}
