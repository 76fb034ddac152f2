// Run shows the review, and another feature draws it: the app hands it down.

import { createContext, type ReactNode, use } from 'react';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { useIsReviewItem } from './use-review.ts';

export const ReviewContext = createContext<ReactNode>(null);

/** Nothing for any item but the review item. */
export function ReviewSlot({ item }: { readonly item: ItemId }): ReactNode {
  const review = use(ReviewContext);
  return useIsReviewItem(item) && review;
}
