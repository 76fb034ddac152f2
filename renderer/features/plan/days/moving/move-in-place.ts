/**
 * Has rows that change places within this part of a table moved by the browser as they are, with the focus in them. React
 * takes a row out and puts it back, and the browser then finds the focus, the styles and the layout of all of it anew.
 */
export function moveInPlace(rows: HTMLElement | null): void {
  if (!rows || !('moveBefore' in rows)) return;
  rows.insertBefore = <T extends Node>(row: T, before: Node | null): T => {
    if (row.parentNode === rows) rows.moveBefore(row, before);
    else Node.prototype.insertBefore.call(rows, row, before);
    return row;
  };
}
