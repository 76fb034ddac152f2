// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { linesIn } from '../../../../shared/domain/registers/registers.ts';
import type { Peer } from '../merge/peer.ts';
import { fieldsIn, typeLines, writer } from './three-ways.ts';

const fresh = () => writer({ names: ['Mara Okafor'], date: '2026-12-17' });
const ticks = (peer: Peer) =>
  linesIn(peer.content).flatMap((line) => (line.type === 'remark' ? line.attrs.settled : []));

test.each([
  'Question: Who pays?\nAnswer: We do',
  'q: Ready?\na: No',
  'Q: How many?\nA: 42',
  'Frage: Wer zahlt?\nAntwort: Wir',
  'Question : Qui paie ?\nRéponse : Nous',
  '- q: Ready?\nAnswer: Pending orders ship first',
])('%j ticks the question, with or without Enter', (text) => {
  const [question = '', answer = ''] = text.split('\n');
  const peer = typeLines(fresh(), question).type(answer);
  expect(ticks(peer)).toEqual([true]);
  expect(ticks(peer.press('Enter').type('More'))).toEqual([true]);
});

test.each([
  'Answer: ',
  'Answer: TBD',
  "Answer: don't know yet",
  'Antwort: noch offen',
  'Answer: ?',
  'a: find an operator by Friday',
  'We will see.\nAnswer: Yes',
  'Answers are due: Friday',
])('%j leaves the question open', (text) => {
  expect(ticks(typeLines(fresh(), `q: Who pays?\n${text}`))).toEqual([false]);
});

test('an answer ticks only the question right above it, and no parked topic', () => {
  const peer = typeLines(fresh(), 'q: Who pays?\nq: When?\nAnswer: Soon\nt: Roof\nAnswer: Later on');
  expect(ticks(peer)).toEqual([false, true, false]);
});

test('deleting the answer at once opens the question again', () => {
  const peer = typeLines(fresh(), 'q: Who pays?').type('Answer: W');
  expect(ticks(peer)).toEqual([true]);
  expect(ticks(peer.press('Backspace'))).toEqual([false]);
});

test('a question that was unticked stays open while its answer is edited', () => {
  const peer = typeLines(fresh(), 'q: Who pays?').type('Answer: We');
  const { state, view } = peer.editor;
  state.doc.descendants((node, pos) => {
    if (node.type.name === 'remark') view.dispatch(state.tr.setNodeAttribute(pos, 'settled', false));
  });
  expect(ticks(peer.type(' might').press('Enter'))).toEqual([false]);
});

test('"a: @Mara" below a question is an action item with words, and an answer without', () => {
  const task = typeLines(fresh(), 'q: Who pays?\na: @mara ask the bank by Friday');
  expect([ticks(task), fieldsIn(task.content)]).toEqual([[false], ['action Mara Okafor 2026-12-18']]);
  const answer = typeLines(fresh(), 'q: Who pays?\na: @mara \n');
  expect([ticks(answer), fieldsIn(answer.content)]).toEqual([[true], []]);
});
