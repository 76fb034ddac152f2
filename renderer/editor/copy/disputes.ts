// A conflict stays with its text. A copy has the version that is shown, and says in words that it is disputed.

import { Fragment, type Schema } from '@tiptap/pm/model';
import { labelled } from '../../../shared/domain/disputes.ts';
import { t } from '../../../shared/i18n/translate.ts';

export function withDisputeLabels(content: Fragment, schema: Schema): Fragment {
  const plain = { type: 'doc', content: content.toJSON() ?? [] };
  const copy = labelled(plain, ` [${t('editor.review.disputed')}]`);
  return copy === plain ? content : Fragment.fromJSON(schema, copy.content);
}
