import { describe, expect, test } from 'vitest';
import {
  asksToSend,
  dayPath,
  historyPath,
  meetingPath,
  readMeetingPath,
  readSearchPath,
  readSeriesPath,
  searchPath,
  seriesPath,
  wordsPath,
} from '../../../../renderer/app/routes/paths.ts';
import type { ItemId, MeetingId } from '../../../../shared/domain/ids.ts';

describe('addresses', () => {
  test('of a meeting and of an item in it lead back to them', () => {
    const id = 'V1StGXR8_Z5jdHi6B-myT0' as MeetingId;
    const item = 'item_1' as ItemId;
    expect(readMeetingPath(meetingPath(id, 'publish'))).toEqual({ id, view: 'publish', item: null });
    expect(readMeetingPath(meetingPath(id, 'run', item))).toEqual({ id, view: 'run', item });
  });

  test('of words that were found lead back to them, whatever they are', () => {
    const [id, item] = ['abc' as MeetingId, 'item_1' as ItemId];
    const words = 'Is 50 % of "it" /at/ #1? 🦊';
    expect(readMeetingPath(wordsPath(id, item, words))).toEqual({ id, view: 'run', item, words });
    expect(wordsPath(id, item, '🦊'.slice(0, 1))).toBe(meetingPath(id, 'run', item));
    expect(readSearchPath(searchPath('q=a%2Fb'))).toBe('q=a%2Fb');
    expect(readSearchPath('/searches')).toBeNull();
  });

  test('ask Publish to send by their path or their query', () => {
    const sends = (path: string, search = '') => {
      const place = readMeetingPath(path);
      return place?.view === 'publish' && asksToSend(place, search);
    };
    expect(sends('/m/abc/publish/send')).toBe(true);
    expect(sends('/m/abc/publish?send=1')).toBe(true);
    expect(sends('/m/abc/publish', '?send=1')).toBe(true);
    expect(sends('/m/abc/publish', '?send=0')).toBe(false);
  });

  test('of a version lead back to it', () => {
    const id = 'abc' as MeetingId;
    const place = { id, view: 'history', item: null };
    expect(readMeetingPath(historyPath(id))).toEqual({ ...place, shown: '' });
    expect(readMeetingPath(historyPath(id, '12-9'))).toEqual({ ...place, shown: '12-9' });
  });

  test('that name a meeting and no view leave it to its day', () => {
    const id = 'abc' as MeetingId;
    expect(readMeetingPath(dayPath(id))).toEqual({ id, view: 'plan', item: null, ofDay: true });
  });

  test('that name no view there is, or carry more than ids, are no meeting', () => {
    for (const path of ['/m/', '/m/abc/', '/m/abc/past', '/m//plan', '/m/a/plan/../../x', '/meetings', '/']) {
      expect(readMeetingPath(path)).toBeNull();
    }
  });

  test('keep a series name with any letters in it', () => {
    const name = 'Bücher & Räume / 100 %?';
    expect(readSeriesPath(seriesPath(name))).toBe(name);
    expect(readSeriesPath('/series/%E0%A4%A')).toBe('%E0%A4%A');
    expect(readSeriesPath('/meetings')).toBeNull();
  });
});
