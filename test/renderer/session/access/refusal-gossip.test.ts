import { expect, onTestFinished, test, vi } from 'vitest';
import { createGossip, withNotice } from '../../../../renderer/session/access/refusal-gossip.ts';
import type { Ephemeral } from '../../../../renderer/sync/relay/payloads.ts';

test('one of a hundred tells a newcomer of a refusal, which keeps its age', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const notice = { runs: [{ client: 1, from: 0, to: 5 }], deletes: [], at: Date.now() - 86_400_000 };
  const keep = vi.fn();
  const send = (message: Ephemeral): void => {
    for (const each of [...members, newcomer]) each.hear(message, 'member', 'writer');
  };
  const members = Array.from({ length: 100 }, () =>
    createGossip({ known: () => [notice], keep: () => {}, send }),
  );
  const newcomer = createGossip({ known: () => [], keep, send });
  for (const each of members) each.hear({ type: 'receiptRequest' }, 'newcomer', 'writer');
  await vi.runAllTimersAsync();
  expect(keep.mock.calls).toEqual([[notice]]);
  expect(withNotice([notice], { ...notice, at: notice.at + 500 })).toEqual([notice]);
});
