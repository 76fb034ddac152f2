import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../../build/scripts/project.ts';
import { GROUND, WALL_GROUND } from '../../../electron/windows/ground.ts';

test('a window opens in the colours of the page that will be in it', () => {
  const tokens = readFileSync(join(ROOT, 'renderer', 'ui', 'tokens.css'), 'utf8');
  expect(tokens).toContain(`--bg: light-dark(${GROUND.light}, ${GROUND.dark});`);
  expect(/--wall:\s*(#[0-9a-f]{6})/.exec(tokens)?.[1]).toBe(WALL_GROUND);
});
