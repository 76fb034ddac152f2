import { createStore } from 'zustand/vanilla';
import type { Attachment } from '../../../../shared/domain/meeting.ts';

/** The transcript that the user has asked to remove, while its quotations are checked (removal-questions.tsx). */
export const transcriptToRemove = createStore<Attachment | null>(() => null);
