import { expect, it } from 'vitest';
import { makeRunCursor } from '../../runtime/traces/run-walker.ts';
import { findPrintFaults, textsOf } from './figure-testing.ts';
import { drawRunFigure } from './run-figure.ts';

function drawEnd(text: string) {
  const cursor = makeRunCursor({ name: 'test', text });
  cursor.to(cursor.end, () => undefined);
  const board = cursor.board!('space-time', null);
  return { data: board.spaceTime!, image: drawRunFigure({ ...cursor.frame(), board }, { view: 'space-time', answers: 'all' }) };
}

it('tells an election in order, with a label for every message and a key for the marks that occur', () => {
  const { image } = drawEnd('cluster 3 exact clients=0\ncrash n3\ntimeout n1\nrun until leader n1');
  expect(image.description).toMatch(
    /^n3: crashes\. n1: candidate 1\.n1\. n1 sends Prepare 1\.n1 to n2 and n3 \(lost\)\. n2 sends Promise 1\.n1, nothing to report, to n1\. n1: leader 1\.n1\. /,
  );
  expect(textsOf(image).slice(0, 8)).toEqual([
    'n1',
    'n2',
    'n3',
    'crashes',
    'candidate 1.n1',
    'Prepare 1.n1',
    'Promise 1.n1, nothing to report',
    'leader 1.n1',
  ]);
  expect(textsOf(image).join(' ')).toMatch(/not to scale.*dashed.*A cross marks a lost message/);
  expect(textsOf(drawEnd('cluster 3 exact clients=0\ntimeout n1\nrun until leader n1').image).join(' ')).not.toMatch(/dashed|cross/);
});

it('keeps the latest messages of a crowded range on one page, and counts the others', { tags: ['slow'] }, () => {
  const { data, image } = drawEnd('cluster 9 clients=12 think=0\ntimeout n1\nrun until acknowledged 30');
  const messages = data.flights.filter((m) => m.from !== m.to && m.sentAt < data.to && m.endsAt > data.from);
  const omitted = Number(/lack of room: (\d+) earlier messages/.exec(image.description)![1]);
  const drawn = [...image.description.matchAll(/ sends .*? to (.*?)\.(?= )/g)].flatMap(([, receivers]) => receivers!.split(/, | and /));
  expect(drawn.length + omitted).toBe(messages.length);
  expect(image.height).toBeLessThan(540);
  expect(findPrintFaults(image)).toEqual([]);
});

it('draws the lines of a run without messages', () => {
  expect(textsOf(drawEnd('cluster 2 clients=0').image).slice(0, 2)).toEqual(['n1', 'n2']);
});
