import { EventEmitter } from 'node:events';
import type { Notification } from 'electron';
import { expect, test, vi } from 'vitest';
import { explainTray } from '../../../electron/system/tray-notice.ts';

test.each([
  ['show', []],
  ['failed', ['Quorum is still running']],
])('after the notification about the tray emits "%s", the message boxes are %j', (event, messages) => {
  class Emitting extends EventEmitter {
    show(): void {
      this.emit(event);
    }
  }
  const showMessageBox = vi.fn();
  explainTray(Emitting as unknown as typeof Notification, { showMessageBox }, 'icon.png');
  expect(showMessageBox.mock.calls.map(([box]) => box.message)).toEqual(messages);
});
