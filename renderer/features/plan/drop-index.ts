import type { DragEvent } from 'react';

/** Where a drop would go among the elements that match `selector`: before or after each, by the half it is over. */
export function dropIndex(
  event: DragEvent<HTMLElement>,
  selector: string,
  dragged: readonly string[],
): number {
  const others = [...event.currentTarget.querySelectorAll<HTMLElement>(selector)].filter(
    ({ dataset }) => !dragged.includes(dataset.item ?? dataset.proposal ?? ''),
  );
  const index = others.findIndex((element) => {
    const box = element.getBoundingClientRect();
    return event.clientY < box.top + box.height / 2;
  });
  return index < 0 ? others.length : index;
}
