// Why a file does not come, for the person who waits for it.

import { shownName } from '../../shared/i18n/display-names.ts';
import { saveProblem } from '../storage/save-problem.ts';
import type { FileTrouble } from '../sync/blobs/exchange-types.ts';

export function troubleWords(trouble: FileTrouble): string {
  switch (trouble.kind) {
    case 'nobody':
      return 'Nobody who has it is connected.';
    case 'wrong':
      return `What ${shownName(trouble.name)} sent is not this file.`;
    case 'no-room-in-meeting':
      return 'The files of a meeting can have 500 MB together. Remove some first.';
    case 'storage':
      return saveProblem(trouble.error).code === 'disk-full'
        ? 'The disk is full. Free some space, then try again.'
        : 'The storage of this computer does not take it. Reload this window, then try again.';
  }
}
