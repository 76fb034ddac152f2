import type { BrowserContext } from 'playwright-core';
import { LOAD_ENGINE } from '../../../renderer/features/publish/worker/messages.ts';

/**
 * Publish, and the end of a meeting, load the typesetter and make a PDF unasked, which takes seconds in each new browser.
 * Here the export worker never hears of either, so the preview stays on its way.
 */
export async function withoutTypesetter(context: BrowserContext): Promise<void> {
  await context.addInitScript((loadEngine) => {
    Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
      apply: (post, worker, args) =>
        args[0] === loadEngine || args[0]?.kind === 'pdf' || Reflect.apply(post, worker, args),
    });
  }, LOAD_ENGINE);
}
