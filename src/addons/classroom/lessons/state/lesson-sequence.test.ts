import { expect, it } from 'vitest';
import { getBuiltInLesson, listBuiltInLessons } from '../model/index.ts';
import type { Lesson } from '../model/lesson.ts';
import { lessonToBookmarks } from '../model/lesson-to-bookmarks.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { describeStopQuestion } from './lesson-sequence.ts';
import { CONCLUSIONS } from '../../../../core/history/question-conclusions.ts';

const SCENARIO = '```scenario\ncluster 3\n```';
const QUESTION = '### Question: Who leads?\n\n- [x] Nobody\n  > Right. It is early.\n- [ ] n1';

const lessonWith = (header: string, step: string): Lesson =>
  parseLesson(['# A lesson', header, '## A step', SCENARIO, step, QUESTION].join('\n\n')).lesson!;

it.each([
  ['', '', CONCLUSIONS],
  ['', 'See the “Chosen” row.', []],
  ['', '- Look at disks n1: its disk', CONCLUSIONS.filter((conclusion) => conclusion !== 'waiting')],
  ['', '- Look at clients you: your command', CONCLUSIONS.filter((conclusion) => conclusion !== 'outcomes')],
  ['- Hide: nothing', '', []],
  ['- Hide: state', '- Hide: timers, chosen', ['chosen', 'timers']],
  ['- Hide: Nothing.', '', []],
  ['', '- hide: `Timers` and chosen,', ['chosen', 'timers']],
  ['', '- Hide: the state of n1', CONCLUSIONS],
])('with the header “%s” and the step “%s”, a question hides %j', (header, step, hidden) => {
  expect(describeStopQuestion(lessonWith(header, step).stops[0]!).hidden).toEqual(hidden);
});

it('keeps an item that only starts like the field as text', () => {
  expect(lessonWith('', '- Hide: the state of n1').stops[0]!.prose).toEqual(['- Hide: the state of n1']);
});

it('hides the same when the lesson is presented as a lecture', () => {
  expect(drainGenerator(lessonToBookmarks(lessonWith('', '- Hide: timers'), 0)).bookmarks[0]!.question!.hide).toEqual(['timers']);
});

it('shows what the text of a built-in step describes, and hides its answer', () => {
  const hiddenAt = (lesson: string, stop: string): readonly string[] =>
    describeStopQuestion(getBuiltInLesson(lesson).stops.find(({ id }) => id === stop)!).hidden;
  expect(hiddenAt('one-log', 'wrong')).toEqual([]);
  expect(hiddenAt('majority', 'cut')).toEqual(['quorums']);
  expect(
    listBuiltInLessons()
      .flatMap(({ stops }) => stops)
      .filter(({ hide }) => hide === undefined),
  ).toEqual([]);
});

it('hides nothing that a highlight of a built-in step points at', () => {
  const patterns = {
    chosen: /Chosen row/,
    timers: /timer/,
    waiting: /^disks.*wait/,
    outcomes: /^clients/,
    state: /memory|checkpoint/,
    quorums: /shaded/,
  };
  for (const { title, hide, highlights } of listBuiltInLessons().flatMap(({ stops }) => stops))
    for (const [conclusion, pattern] of Object.entries(patterns))
      if (highlights.some(({ panel, label }) => pattern.test(`${panel}: ${label}`))) expect(hide, title).not.toContain(conclusion);
});
