import { expect, test } from 'vitest';
import { inviteRoute } from '../../../electron/services/invite-links.ts';

test.each(['quorum:#/join/v1.a-B_c', 'quorum://join/v1.a-B_c/', 'QUORUM:v1.a-B_c'])(
  '%s opens Join',
  (link) => {
    expect(inviteRoute(['--flag', link])).toBe('/join/v1.a-B_c');
  },
);

test.each(['quorum:#/settings', 'quorum://join/v1.a/../../settings', 'v1.quorum', ''])(
  '"%s" is ignored',
  (link) => {
    expect(inviteRoute([link])).toBeUndefined();
  },
);
