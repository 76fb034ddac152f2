import { ListPlus, Pencil } from 'lucide-react';
import { createContext, use } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import { IconButton } from '../../../ui/controls/button.tsx';
import { excerpt } from '../correction-words.ts';

const NAMES = {
  editTask: 'import.editTask',
  addTask: 'import.addTask',
  editWords: 'import.editWords',
} as const;
export type EditForm = keyof typeof NAMES;

/** Opens a form for a topic or a line of the result. Missing where the file cannot be corrected. */
export const OpenForm = createContext<((form: EditForm, id: string) => void) | undefined>(undefined);

export function EditButton({
  form,
  id,
  text,
}: {
  readonly form: EditForm;
  readonly id: string;
  readonly text: string;
}) {
  const open = use(OpenForm);
  return (
    open && (
      <IconButton
        size="sm"
        label={`${t(NAMES[form])}: ${t('import.quoted', { text: excerpt(text) })}`}
        icon={form === 'addTask' ? <ListPlus /> : <Pencil />}
        onPress={() => open(form, id)}
      />
    )
  );
}
