import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { isLanguage, LANGUAGE_NAMES, LANGUAGES } from '../../../shared/domain/language.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Select } from '../../ui/controls/select.tsx';
import { languageStore } from '../../ui/language.ts';
import type { PreferencesStore } from './preferences.ts';
import { Row } from './settings-rows.tsx';
import styles from './settings-view.module.css';

/** A new language remounts the page, which would drop the focus. */
let shouldRefocus = false;

export function LanguageRow({ preferences }: { readonly preferences: PreferencesStore }): ReactNode {
  const chosen = useStore(preferences, ({ language }) => language);
  const failed = useStore(languageStore, (state) => state.failed);
  const field = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (shouldRefocus) field.current?.querySelector('button')?.focus();
    shouldRefocus = false;
    return languageStore.subscribe((next, before) => {
      shouldRefocus ||= next.language !== before.language;
    });
  }, []);
  return (
    <Row
      label={t('settings.language')}
      hint={failed ? <span role="alert">{t('settings.language.failed')}</span> : t('settings.language.hint')}
    >
      <div ref={field}>
        <Select<string>
          label={t('settings.language')}
          hideLabel
          className={styles.field}
          items={[
            { id: 'auto', label: t('settings.language.automatic') },
            ...LANGUAGES.map((id) => ({ id, label: LANGUAGE_NAMES[id] })),
          ]}
          value={chosen ?? 'auto'}
          onChange={(id) => preferences.setState({ language: isLanguage(id) ? id : null })}
        />
      </div>
    </Row>
  );
}
