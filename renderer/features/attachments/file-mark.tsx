import {
  Archive,
  File,
  FileImage,
  FileText,
  FileType,
  Film,
  type LucideIcon,
  Music,
  Presentation,
  Sheet,
} from 'lucide-react';
import { type FileKind, fileKind } from '../../../shared/domain/files/file-kinds.ts';

const MARKS: Readonly<Record<FileKind, LucideIcon>> = {
  image: FileImage,
  pdf: FileText,
  text: FileText,
  document: FileType,
  sheet: Sheet,
  slides: Presentation,
  sound: Music,
  film: Film,
  archive: Archive,
  other: File,
};

/** The kind of a file at a glance; its name says the same in letters. */
export function FileMark({ name }: { readonly name: string }) {
  const Mark = MARKS[fileKind(name)];
  return <Mark size={18} aria-hidden />;
}
