// The paths of a PDF, reduced to upright boxes.

export type Matrix = readonly number[];
export type Box = readonly [left: number, top: number, right: number, bottom: number];
type Point = readonly [x: number, y: number];

export interface Area {
  readonly box: Box;
  /** The shape fills its box, apart from rounded corners. */
  readonly isWhole: boolean;
}

/** How many numbers follow each of pdf.js's path commands: move, line, cubic curve, quadratic curve and close. */
const LENGTHS = [2, 2, 6, 4, 0];
/** A path with more parts is a drawing, and none of them is taken for a box. */
const MOST_PARTS = 200;
/** In points. A thinner line that slants is no background. */
const BROAD = 3;

export function multiply(outer: Matrix, [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: Matrix): Matrix {
  const turn = outer.slice(0, 4);
  return [...apply(a, b, turn), ...apply(c, d, turn), ...apply(e, f, outer)];
}

export function apply(x: number, y: number, [a = 1, b = 0, c = 0, d = 1, e = 0, f = 0]: Matrix): Point {
  return [a * x + c * y + e, b * x + d * y + f];
}

function around(points: readonly Point[]): Box {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const [x, y] of points) {
    [left, right] = [Math.min(left, x), Math.max(right, x)];
    [top, bottom] = [Math.min(top, y), Math.max(bottom, y)];
  }
  return [left, top, right, bottom];
}

/** The box around a rectangle after a transformation. */
export function boxOf([x1 = 0, y1 = 0, x2 = 0, y2 = 0]: readonly number[], matrix: Matrix): Box {
  return around([apply(x1, y1, matrix), apply(x2, y1, matrix), apply(x1, y2, matrix), apply(x2, y2, matrix)]);
}

export const touches = (a: Box, b: Box): boolean =>
  a[0] <= b[2] && b[0] <= a[2] && a[1] <= b[3] && b[1] <= a[3];
export const contains = (a: Box, b: Box): boolean =>
  a[0] <= b[0] && a[1] <= b[1] && a[2] >= b[2] && a[3] >= b[3];

export function overlap(a: Box, b: Box): Box | null {
  if (!touches(a, b)) return null;
  return [Math.max(a[0], b[0]), Math.max(a[1], b[1]), Math.min(a[2], b[2]), Math.min(a[3], b[3])];
}

/** The points that each part of a path passes through. */
function outlines(path: ArrayLike<number>, matrix: Matrix): Point[][] {
  const parts: Point[][] = [];
  for (let at = 0; at < path.length; at += 1) {
    const command = path[at] ?? 0;
    const length = LENGTHS[command] ?? 0;
    if (command === 0) parts.push([]);
    at += length;
    const point = length > 0 ? apply(path[at - 1] ?? 0, path[at] ?? 0, matrix) : parts.at(-1)?.[0];
    if (point) parts.at(-1)?.push(point);
  }
  return parts.filter(({ length }) => length > 1);
}

export function filledAreas(path: ArrayLike<number>, matrix: Matrix): Area[] {
  const parts = outlines(path, matrix).map((points) => ({ points, box: around(points) }));
  return parts.map(({ points, box }) => {
    const doubled = points.reduce((sum, [x, y], at) => {
      const [nextX, nextY] = points[(at + 1) % points.length] ?? [x, y];
      return sum + x * nextY - nextX * y;
    }, 0);
    const isBox = Math.abs(doubled) / 2 >= 0.85 * (box[2] - box[0]) * (box[3] - box[1]);
    // A border may be drawn as a box with a hole.
    const isFrame = (other: Box): boolean => other !== box && (contains(box, other) || contains(other, box));
    return { box, isWhole: isBox && parts.length <= MOST_PARTS && !parts.some((one) => isFrame(one.box)) };
  });
}

/** One area for each level piece of a line, and for each other piece of a broad one. */
export function strokedAreas(path: ArrayLike<number>, matrix: Matrix, lineWidth: number): Area[] {
  const half = (lineWidth * Math.hypot(matrix[2] ?? 0, matrix[3] ?? 1)) / 2;
  return outlines(path, matrix).flatMap((points) =>
    points.slice(1).flatMap((point, at): Area[] => {
      const [left, top, right, bottom] = around([points[at] ?? point, point]);
      const middle = (top + bottom) / 2;
      if (bottom - top <= Math.max(half, 0.5))
        return [{ box: [left, middle - half, right, middle + half], isWhole: true }];
      return half * 2 < BROAD
        ? []
        : [{ box: [left - half, top - half, right + half, bottom + half], isWhole: false }];
    }),
  );
}
