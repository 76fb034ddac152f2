import { type ReactNode, useState } from 'react';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { isLanguage, LANGUAGE_NAMES, LANGUAGES } from '../../../../shared/domain/language.ts';
import { currentTranslator, t } from '../../../../shared/i18n/translate.ts';
import { meetingLanguage } from '../../../../shared/publish/labels/meeting-language.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { Select } from '../../../ui/controls/select.tsx';
import { Popover } from '../../../ui/overlays/popover.tsx';
import { usePlan } from '../plan-context.tsx';
import { Fact } from './fact.tsx';
import styles from './facts.module.css';

/** The language of the meeting's exports. Until someone chooses one, it is detected from the text. */
export function LanguageFact(): ReactNode {
  const { readOnly } = usePlan();
  const language = useMeeting(({ meta }) => meta.language);
  const label = t('plan.language.meeting');
  const value = language ? LANGUAGE_NAMES[language] : t('plan.language.automatic');
  return (
    <Fact name={t('plan.language.label')}>
      {readOnly ? (
        <span className={styles.value}>{value}</span>
      ) : (
        <Popover
          label={label}
          trigger={
            <Button variant="quiet" className={styles.edit} aria-label={t('plan.labelled', { label, value })}>
              {value}
            </Button>
          }
        >
          {(close) => <LanguageForm onDone={close} />}
        </Popover>
      )}
    </Fact>
  );
}

function LanguageForm({ onDone }: { readonly onDone: () => void }): ReactNode {
  const { doc } = usePlan();
  const { locale } = currentTranslator();
  const [language, setLanguage] = useState(() =>
    meetingLanguage(readRecord(doc), isLanguage(locale) ? locale : 'en'),
  );
  const submit = (): void => {
    editMeta(doc, { language });
    onDone();
  };
  return (
    <Form className={styles.form} onSubmit={submit}>
      <Select
        label={t('plan.language.meeting')}
        items={LANGUAGES.map((id) => ({ id, label: LANGUAGE_NAMES[id] }))}
        value={language}
        onChange={setLanguage}
      />
      <p className={styles.hint}>{t('plan.language.hint')}</p>
      <Button type="submit" variant="primary">
        {t('common.save')}
      </Button>
    </Form>
  );
}
