import { onTestFinished } from 'vitest';
import { setDisplayLanguage } from '../../../shared/domain/calendar/region.ts';
import type { Language } from '../../../shared/domain/language.ts';
import { loadTranslator } from '../../../shared/i18n/load-translator.ts';
import { ENGLISH } from '../../../shared/i18n/message.ts';
import { setTranslator } from '../../../shared/i18n/translate.ts';

/** Sets the interface language until the test ends. The system's language stays English. */
export async function speak(language: Language): Promise<void> {
  setTranslator(await loadTranslator(language));
  setDisplayLanguage(language);
  onTestFinished(() => {
    setTranslator(ENGLISH);
    setDisplayLanguage('en');
  });
}
