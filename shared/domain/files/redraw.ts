// The type of the function that turns, scales or crops a picture. The browser and the command line each implement it with their
// canvas.

export type Matrix = readonly [a: number, b: number, c: number, d: number, e: number, f: number];

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Drawing extends Size {
  /** A canvas transform from the picture's pixels to the drawing's. */
  readonly transform: Matrix;
  /** JPEG is drawn on white. */
  readonly type: 'image/jpeg' | 'image/png';
}

/** Decodes a picture, draws it as `plan` says and encodes it as a `data:` address. Rejects where it cannot. */
export type Redraw = (bytes: Uint8Array, plan: (size: Size) => Drawing) => Promise<string>;

/** Drawing takes four bytes for each pixel. */
export const MAX_PIXELS = 250e6;
