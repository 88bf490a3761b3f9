// The pages for paper: what a student gets tells no answer, what a teacher gets tells all.
import { expect, it } from 'vitest';
import { LESSONS } from '../../lessons/model/index.ts';
import { rightOf } from '../../lessons/model/right-answer.ts';
import { runTo } from '../../lessons/model/testing.ts';
import { framesOf } from './frames.ts';
import { HANDOUTS } from './handouts.ts';
import { htmlOf, toBase64 } from './markup.ts';

const lesson = LESSONS.find((l) => l.id === 'gaps') ?? LESSONS[0]!;
const make = (id: string): string => [...HANDOUTS.find((h) => h.id === id)!.make([lesson])].join('');
const questions = lesson.stops.flatMap((s) => (s.question === null ? [] : [s.question]));

it('looks at the lesson’s run at each of its stops', () => {
  const frames = [...framesOf(lesson)];
  expect(frames.length).toBe(lesson.stops.length);
  frames.forEach((frame, stop) => {
    const { runner } = runTo(lesson, stop);
    expect([frame.event, frame.at]).toEqual([runner.events, runner.world.now]);
  });
});

it('asks every question on the worksheet, each with its picture, and answers none', () => {
  const sheet = make('worksheet');
  expect(sheet.match(/<img /g)?.length).toBeGreaterThanOrEqual(questions.length);
  for (const q of questions) {
    expect(sheet).toContain(htmlOf(q.ask));
    for (const o of q.options) {
      expect(sheet).toContain(htmlOf(o.text));
      expect(sheet).not.toContain(htmlOf(o.reply));
    }
  }
});

it('tells the teacher what is right, and why the rest is wrong', () => {
  const notes = make('notes');
  for (const q of questions) {
    expect(notes).toContain(htmlOf(rightOf(q).reason));
    for (const o of q.options) if (!o.right) expect(notes).toContain(htmlOf(o.reply));
  }
});

it('writes base64 with its padding', () => {
  for (const text of ['', 'a', 'ab', 'abc', 'Paxos – ∅', '?>?>']) expect(toBase64(text)).toBe(Buffer.from(text).toString('base64'));
});
