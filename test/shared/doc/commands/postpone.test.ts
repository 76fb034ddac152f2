import { describe, expect, test } from 'vitest';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { postponeItem, returnToProposals } from '../../../../shared/doc/commands/postpone.ts';
import { addProposal, scheduleProposal } from '../../../../shared/doc/commands/proposals.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { itemText, proposalNotes } from '../../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import type { TimeOfDay } from '../../../../shared/domain/time.ts';
import { toXml } from '../../text/to-xml.ts';
import { createScene, date, itemOf, newId, outline, present, type } from '../peers.ts';

describe('an item that its day has no time for', () => {
  test('goes to the end of another day, before its close, without the pinned start', () => {
    const { doc, day, item } = createScene();
    const loans = item({ title: 'Loans', start: 600 as TimeOfDay });
    const next = addDay(doc, newId, { date: date('2026-03-11') });
    expect(postponeItem(doc, newId, loans, next)).toBe(true);
    expect(outline(doc)).toEqual(['Morning: ', '-: Loans']);
    expect(itemOf(doc, loans).start).toBeNull();
    item({ title: 'Welcome' });
    item({ title: 'Close', kind: 'close' });
    expect(postponeItem(doc, newId, loans, day)).toBe(true);
    expect(outline(doc)).toEqual(['Morning: Welcome, Loans, Close', '-: ']);
  });

  test('D44: opens the proposal it was made of, with what was prepared since', () => {
    const { doc, block } = createScene();
    const proposal = addProposal(doc, newId, { title: 'Loans' });
    type(proposalNotes(doc, proposal), 'Which libraries?');
    const item = present(scheduleProposal(doc, newId, proposal, block));
    type(itemText(doc, item, 'prep'), 'All but two.');
    expect(returnToProposals(doc, newId, item)).toBe(proposal);
    expect(readMeeting(doc).proposals).toMatchObject([{ title: 'Loans', state: 'open', item: null }]);
    expect(proposalNotes(doc, proposal)?.toString()).toMatch(/Which libraries.*All but two/);
    expect(outline(doc)).toEqual(['Morning: ']);
  });

  test('D44: what was noted on the proposal since it was scheduled stays, and nothing is there twice', () => {
    const { doc, block } = createScene();
    const proposal = addProposal(doc, newId, { title: 'Loans' });
    const notes = proposalNotes(doc, proposal);
    type(notes, 'Which libraries?');
    const item = present(scheduleProposal(doc, newId, proposal, block));
    type(notes, 'Ines knows.');
    type(itemText(doc, item, 'prep'), 'All but two.');
    returnToProposals(doc, newId, item);
    expect(toXml(notes).match(/[A-Z][^<]*/g)).toEqual(['Which libraries?', 'Ines knows.', 'All but two.']);
  });

  test('D44: becomes a proposal where it never was one, and undo brings it back in one step', () => {
    const { doc, item } = createScene();
    const loans = item({ title: 'Loans', duration: '30+', presenterNote: 'Ben' });
    const undo = createUndoManager(doc);
    returnToProposals(doc, newId, loans);
    expect(readMeeting(doc).proposals).toMatchObject([
      { title: 'Loans', estimate: '30+', requestNote: 'Ben', state: 'open' },
    ]);
    undo.undo();
    expect(readMeeting(doc).proposals).toEqual([]);
    expect(outline(doc)).toEqual(['Morning: Loans']);
  });
});
