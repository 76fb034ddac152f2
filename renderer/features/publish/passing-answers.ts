// Keeps in memory those answers to Publish's question "Print or leave out?" that no document could store, as for an action item
// of a meeting that the user may not edit. They hold in this window, and a version that is published meanwhile stores them.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { type Answer, asAnswers, overlay } from '../../../shared/domain/doubts/answers.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';

const stores = new WeakMap<OpenMeeting['doc'], StoreApi<readonly Answer[]>>();

export function passingAnswersOf(doc: OpenMeeting['doc']): StoreApi<readonly Answer[]> {
  const store = stores.get(doc) ?? createStore<readonly Answer[]>(() => []);
  stores.set(doc, store);
  return store;
}

export function withPassingAnswers(record: MeetingRecord, passing: readonly Answer[]): MeetingRecord {
  return passing.length === 0 ? record : { ...record, ...asAnswers(overlay(passing, record.answers)) };
}
