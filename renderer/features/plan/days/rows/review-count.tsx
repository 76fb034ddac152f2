import type { ReactNode } from 'react';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { isClosed } from '../../../../../shared/domain/registers/tasks.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useIsReviewItem, useReview } from '../../../../session/meeting/use-review.ts';
import { Chip } from '../../../../ui/display/chip.tsx';

/** How many tasks wait in the review item. */
export function ReviewCount({ item }: { readonly item: ItemId }): ReactNode {
  return useIsReviewItem(item) && <Count />;
}

function Count(): ReactNode {
  const count = useReview()?.tasks.filter((task) => !isClosed(task)).length ?? 0;
  return count > 0 && <Chip>{t('actions.review.count', { count })}</Chip>;
}
