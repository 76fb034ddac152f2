import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createStore } from 'zustand/vanilla';
import {
  createTextImages,
  type TextImagesHost,
} from '../../../../renderer/features/attachments/text-images.ts';
import type { AttachmentId } from '../../../../shared/domain/ids.ts';

const PICTURE = readFileSync(new URL('../../../../docs/pictures/run.png', import.meta.url));
const [HERE, AWAY] = ['here', 'away'] as [AttachmentId, AttachmentId];

test('a copy takes pictures up to 10 MB, and a notice counts those over that or not on this device', async () => {
  const warnings: string[] = [];
  const attachments = [HERE, AWAY].map((id) => ({ id, name: `${id}.png`, sha256: id }));
  const states = createStore(() => new Map([[HERE, { here: true, copies: 0, fetched: null, problem: '' }]]));
  const images = createTextImages({
    open: {
      meeting: createStore(() => ({ attachments })),
      files: { states, read: async () => new Blob([PICTURE]) },
    },
    warn: (text: string) => warnings.push(text),
  } as unknown as TextImagesHost);
  for (const id of [HERE, AWAY]) images.watch(id, () => {});
  await expect.poll(() => images.forCopy([HERE])[0]).toMatch(/^data:image\/png/);
  warnings.length = 0;
  const [one = ''] = images.forCopy([HERE]);
  const fitting = Math.floor((10 * 2 ** 20) / one.length);
  const copied = images.forCopy([AWAY, ...Array(fitting + 2).fill(HERE)]);
  expect(copied.map(Boolean)).toEqual([false, ...Array(fitting).fill(true), false, false]);
  expect(warnings).toEqual([expect.stringMatching(/^3 pictures were not copied.* 10 MB/)]);
  images.dispose();
});
