import { t } from '../../../shared/i18n/translate.ts';
import { ENCODINGS } from '../../../shared/import/formats/encodings.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { Select } from '../../ui/controls/select.tsx';
import { type Asking, Question } from './date-questions.tsx';

/** Lets the user choose how to read a text file that is not valid Unicode. `encoding` is what it was last read as. */
export function EncodingQuestion(props: {
  readonly asking: Asking;
  readonly source: OpenedFile;
  readonly encoding: string;
  readonly isGuess: boolean;
}) {
  const { source, encoding } = props;
  const { answers, onAnswers } = props.asking;
  const items = Object.entries(ENCODINGS).flatMap(([group, names]) =>
    names.map((id) => ({ id, label: t('import.encodingName', { group, name: id.toUpperCase() }) })),
  );
  if (!items.some(({ id }) => id === encoding))
    items.unshift({ id: encoding, label: encoding.toUpperCase() });
  return (
    <Question title={t('import.askEncoding')} isAnswered={!props.isGuess}>
      <Select
        label={t('import.encoding')}
        items={items}
        value={answers.encodings?.get(source) ?? encoding}
        onChange={(chosen) =>
          onAnswers({ ...answers, encodings: new Map(answers.encodings).set(source, chosen) })
        }
      />
    </Question>
  );
}
