// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { placePictures } from '../../../renderer/editor/paste/pictures.ts';

test.for([
  ['<svg><text>42</text></svg>', ['Image']],
  ['<img width=10 height=20 src="file:///C:/Temp/clip_image002.png">', ['clip_image002.png']],
  ['<img width=10 height=20 src="https://a.example/icon.png">', []],
  ['<svg viewBox="0 0 600 400" aria-label="Sales"><path/></svg>', ['Sales']],
  ['<svg viewBox="0 0 24 24"><path/></svg>', []],
  ['<svg viewBox="0 0 512 512" aria-hidden="true"><path/></svg>', []],
  ['<svg viewBox="0 0 512 512" width="16" height="16"><path/></svg>', []],
] as const)('a pasted drawing is named as missing unless it is an icon: %s', ([html, names]) => {
  const page = new DOMParser().parseFromString(`<p>a${html}b</p>`, 'text/html');
  expect(placePictures(page, new Map()).missing).toEqual(names);
});
