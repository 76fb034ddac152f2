import { expect, test } from 'vitest';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { NOW, sampleRecord } from './sample-record.ts';
import { docOf, FIRST, weeklySeries } from './sample-series.ts';

test('D138 held minutes keep the name of their series until they are corrected, and later ones take the new name', () => {
  const series = weeklySeries(docOf(sampleRecord()));
  const nameIn = (id: typeof FIRST) =>
    /Series: (.*)/.exec(renderMarkdown(series.exported(id), defaultPublishOptions('minutes', NOW)))?.[1];
  const [next] = series.open('2026-03-17');
  editMeta(series.document, { series: 'Renamed' });
  expect([nameIn(FIRST), nameIn(next)]).toEqual(['Platform leads', 'Renamed']);
  editMeta(series.meetings.get(FIRST) ?? expect.unreachable(), { series: 'Renamed' });
  expect(nameIn(FIRST)).toBe('Renamed');
});
