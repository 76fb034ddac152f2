import { expect, test } from 'vitest';
import {
  fileKind,
  formatSize,
  mediaType,
  opensSafely,
  previewOf,
} from '../../../../shared/domain/files/file-kinds.ts';
import { fileName, renameFile } from '../../../../shared/domain/files/file-name.ts';

test('nothing that could run is handed to another program or gets a type that a browser runs', () => {
  const endings =
    'exe com bat cmd ps1 sh bash js mjs vbs wsf jar msi msix app dmg iso pkg deb rpm desktop lnk url scr cpl hta html htm xhtml svg xml docm xlsm pptm reg py pl rb php command workflow';
  for (const ending of endings.split(' ')) {
    for (const name of [`slides.${ending}`, `slides.pdf.${ending.toUpperCase()}`]) {
      expect([name, opensSafely(name), previewOf(name), mediaType(name)]).toEqual([
        name,
        false,
        null,
        'application/octet-stream',
      ]);
    }
  }
  expect(opensSafely('constructor.constructor')).toBe(false);
  expect(opensSafely('no ending')).toBe(false);
});

test('a file is known by the ending of its name', () => {
  expect([fileKind('Slides.PPTX'), fileKind('a.pdf'), fileKind('README')]).toEqual([
    'slides',
    'pdf',
    'other',
  ]);
  expect([previewOf('Plan.PDF'), previewOf('room.jpeg'), previewOf('notes.docx')]).toEqual([
    'pdf',
    'image',
    null,
  ]);
  expect([formatSize(999), formatSize(240_400), formatSize(3_140_000)]).toEqual([
    '999 B',
    '240 kB',
    '3.1 MB',
  ]);
});

test('a file keeps its ending under a new name, and a name that no system takes is changed', () => {
  expect(renameFile('draft.pdf', 'Formats, final')).toBe('Formats, final.pdf');
  expect(renameFile('draft.pdf', 'Formats.PDF')).toBe('Formats.PDF');
  expect(renameFile('draft.pdf', '  ')).toBe('draft.pdf');
  expect(fileName('con.txt')).toBe('con file.txt');
  expect(fileName(`${'a'.repeat(400)}.pdf`)).toMatch(/^a{146}\.pdf$/);
  // Three bytes each, and eighteen.
  expect(fileName(`${'会议'.repeat(100)}.pdf`)).toMatch(/^(会议){24}\.pdf$/);
  expect(fileName('👩‍👩‍👧'.repeat(100))).toBe('👩‍👩‍👧'.repeat(8));
});
