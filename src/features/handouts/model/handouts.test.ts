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

it('captures a frame at each stop of the lesson', () => {
  const frames = [...framesOf(lesson)];
  expect(frames.length).toBe(lesson.stops.length);
  frames.forEach((frame, stop) => {
    const { runner } = runTo(lesson, stop);
    expect([frame.event, frame.at]).toEqual([runner.events, runner.world.now]);
  });
});

it('puts every question on the worksheet with its image and without answers', () => {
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

it('explains the correct and the wrong answers in the teacher notes', () => {
  const notes = make('notes');
  for (const q of questions) {
    expect(notes).toContain(htmlOf(rightOf(q).reason));
    for (const o of q.options) if (!o.right) expect(notes).toContain(htmlOf(o.reply));
  }
});

it('encodes base64 with padding', () => {
  for (const text of ['', 'a', 'ab', 'abc', 'Paxos – ∅', '?>?>']) expect(toBase64(text)).toBe(Buffer.from(text).toString('base64'));
});
