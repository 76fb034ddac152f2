// The handle and the "more" of rows, as lucide draws them, but as little as possible for the browser to style, lay out and
// paint: there is one of each in every row, and a row that moves has it look at all of them.

import { createLucideIcon } from 'lucide-react';
import styles from './dots-icons.module.css';

export function GripDots() {
  return <span className={styles.grip} aria-hidden />;
}

export const Ellipsis = createLucideIcon('ellipsis', [
  ['path', { strokeWidth: '4', d: 'M5 12h0M12 12h0M19 12h0', key: 'dots' }],
]);
