import { expect, test } from 'vitest';
import { importInput } from '../../../electron/cli/import-input.ts';
import { importOptions } from './import-fixture.ts';
import { OVER_LIMIT } from './over-limit.ts';

test.each(Object.entries(OVER_LIMIT))(
  '%s is refused with the limit that it passes',
  { timeout: 60_000 },
  async (name, make) => {
    expect(await importInput(name, Buffer.from(make(1)), importOptions())).toMatchObject({
      error: {
        code: expect.stringMatching(/^too-(?:large|complex)$/),
        message: expect.stringMatching(/(?:more than|limit is) \d/),
      },
    });
  },
);
