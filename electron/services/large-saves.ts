// Saves what is too large for one message: the page sends it part by part, and the file appears when the last one has
// come. One at a time for each window.

import type { WebContents } from 'electron';
import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import type { SaveFile } from './save-file.ts';

type Saved = Result<null, IpcError>;

export interface LargeSaves {
  begin(sender: WebContents, path: string, saveFile: SaveFile): void;
  /** Resolves when the next part may come. */
  add(sender: WebContents, part: Uint8Array): Promise<Saved>;
  /** `whole`: all parts have come. Else nothing is left of them, and what was there before stays. */
  end(sender: WebContents, whole: boolean): Promise<Saved>;
}

interface Running {
  readonly writer: WritableStreamDefaultWriter<Uint8Array>;
  readonly saved: Promise<Saved>;
}

const GIVEN_UP = Symbol('given up');
const interrupted = (code: IpcError['code']): Saved => fail({ code, message: t('desktop.file.interrupted') });

export function createLargeSaves(): LargeSaves {
  const running = new Map<WebContents, Running>();

  async function end(sender: WebContents, whole: boolean): Promise<Saved> {
    const { writer, saved } = running.get(sender) ?? {};
    running.delete(sender);
    if (!writer || !saved) return interrupted('refused');
    // When the disk refused a part, this is refused as well; why is in `saved`.
    (whole ? writer.close() : writer.abort(GIVEN_UP)).catch(() => {});
    return saved;
  }

  return {
    begin: (sender, path, saveFile) => {
      void end(sender, false);
      const { writable, readable } = new TransformStream<Uint8Array, Uint8Array>();
      const saved = saveFile(path, readable).catch((error: unknown) => {
        if (error === GIVEN_UP) return interrupted('failed');
        throw error;
      });
      running.set(sender, { writer: writable.getWriter(), saved });
      sender.once('destroyed', () => void end(sender, false));
    },
    add: async (sender, part) => {
      const save = running.get(sender);
      if (!save) return interrupted('refused');
      const taken = save.writer.write(part).then(
        () => ok(null),
        () => save.saved,
      );
      return Promise.race([taken, save.saved]);
    },
    end,
  };
}
