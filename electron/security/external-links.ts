import { fail, ok, type Result } from '../../shared/base/result.ts';
import { t } from '../../shared/i18n/translate.ts';
import type { IpcError } from '../../shared/ipc/errors.ts';
import { safeHref } from '../../shared/text/safe-href.ts';

/** Hands an address to the system's browser, mail or phone program; any other scheme than theirs is refused. */
export async function openLink(
  text: string,
  open: (url: string) => Promise<void>,
): Promise<Result<null, IpcError>> {
  const url = safeHref(text);
  if (url === null) {
    return fail({ code: 'link-refused', message: t('desktop.link.refused') });
  }
  try {
    await open(url);
    return ok(null);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return fail({ code: 'failed', message: t('desktop.link.failed', { reason }) });
  }
}
