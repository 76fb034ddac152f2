// The mark on words that have a conflict. The text model derives it, so it is never pasted or typed on.

import { Mark } from '@tiptap/core';
import { t } from '../../../shared/i18n/translate.ts';
import { DISPUTED } from '../../../shared/text/runs.ts';

export const DisputedMark = Mark.create({
  name: DISPUTED,
  inclusive: false,
  renderHTML: () => [
    'span',
    { 'data-disputed': t('editor.review.disputed'), title: t('editor.review.hint') },
    0,
  ],
});
