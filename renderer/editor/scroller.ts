/** Moves a wide table sideways until `words` in it can be seen. */
export function showSideways(words: Range): void {
  const table = words.startContainer.parentElement?.closest('table');
  if (!table) return;
  const [{ left, right }, seen] = [words.getBoundingClientRect(), table.getBoundingClientRect()];
  table.scrollLeft += Math.min(left - seen.left, Math.max(0, right - seen.right));
}
