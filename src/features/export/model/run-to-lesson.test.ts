// A lesson exported from a run with bookmarks must reproduce that run, whatever its inputs.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { propertySeeds } from '../../../base/seed-testing.ts';
import type { Run } from '../../../core/history/run.ts';
import { formatBallot } from '../../../consensus/ballot.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import type { InputJournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { convertRunToLessonText } from './run-to-lesson.ts';
import { blocksToPlainText, inlineToPlainText } from '../../../core/markdown/markup.ts';
import { parseLesson } from '../../../addons/classroom/lessons/model/parse-lesson.ts';
import { rightAnswerOf } from '../../../addons/classroom/lessons/model/lesson.ts';
import { scenarioUpToLessonStop } from '../../../addons/classroom/lessons/model/stop-scenario.ts';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';

/** Builds a run with a bookmark at each of these events. */
function runWithBookmarks(header: RunHeader, journal: readonly InputJournalEntry[], events: readonly number[]): Run {
  const tip = events.at(-1)!;
  const bookmarks = events.map((event, i) => ({ branch: 0, event, title: `Moment ${i % 2}`, text: '# See\n- this\n\nand that' }));
  const branches = [{ id: 0, name: 'First run', parent: null, forkEvent: 0, tip }];
  return { title: 'A random run', author: '', notes: 'Notes', bookmarks, header, branches, journal: new Map([[0, journal]]), current: 0 };
}

/**
 * Summarizes the world's state. Events cannot be compared directly, because a rejected input is an event in the run but not in the lesson.
 */
function stateAt(header: RunHeader, journal: readonly InputJournalEntry[], events: number): readonly string[] {
  const world = makePaxosWorld(header);
  const inputs = new Map(journal.map((e) => [e.event, e]));
  while (world.events < events) {
    const entry = inputs.get(world.events);
    if (entry === undefined) world.step();
    else world.apply(entry.input, entry.at);
  }
  return [
    `${world.now}`,
    ...world.nodes.map(
      ({ id, status, node }) => `n${id} ${status} ${node.role} ${formatBallot(node.promised)} ${node.appliedIndex} ${node.commitIndex}`,
    ),
    ...world.flights().map((f) => `${f.from} > ${f.to} ${f.message.type}`),
  ];
}

describe('exporting a run as a lesson', () => {
  it('keeps the view of the records', { tags: ['slow'] }, () => {
    const { header, journal } = runFuzzSeed(1);
    const run = runWithBookmarks(header, journal, [10]);
    const text = convertRunToLessonText({ ...run, bookmarks: [{ ...run.bookmarks[0]!, view: 'records' }] });
    expect(parseLesson(text.ok ? text.value : text.error).lesson!.stops[0]!.highlights).toMatchObject([{ view: 'records' }]);
  });

  it('converts bookmark questions to lesson questions', { tags: ['slow'] }, () => {
    const { header, journal } = runFuzzSeed(1);
    const run = runWithBookmarks(header, journal, [10, 20, 30]);
    const answers = [
      { text: '- [x] n2', right: true },
      { text: 'n3', right: false },
    ];
    const withQuestions = run.bookmarks.map((b, i) => ({
      ...b,
      question: { ask: `Who *leads* next, ${i}?`, answers: i === 1 ? [] : answers, why: i === 0 ? '' : 'Its time-out ends first.' },
    }));
    const text = convertRunToLessonText({ ...run, bookmarks: withQuestions });
    const { lesson, errors } = parseLesson(text.ok ? text.value : text.error);
    expect(errors).toEqual([]);
    const [first, second, third] = lesson!.stops;
    expect(first!.question).toEqual({
      ask: 'Who \\*leads\\* next, 0?',
      answered: 'as-it-happens',
      keepsOrder: true,
      options: [
        { text: '- \\[x\\] n2', right: true, feedback: 'Right.' },
        { text: 'n3', right: false, feedback: '' },
      ],
    });
    expect([second!.question, second!.prose.slice(-2)]).toEqual([null, ['Who \\*leads\\* next, 1?', 'Its time-out ends first.']]);
    expect(third!.question).toMatchObject({
      answered: 'at-once',
      options: [{ feedback: 'Right. Its time-out ends first.' }, { feedback: '' }],
    });
  });

  eachByTier(
    it,
    { quick: 1, slow: 2 },
    propertySeeds(8),
  )('reaches the same states as the run: seed %i', (seed) => {
    const { header, journal, events } = runFuzzSeed(seed);
    const bookmarks = [0.1, 0.3, 0.7, 1].map((part) => Math.floor(Math.min(events, 4_000) * part));
    const text = convertRunToLessonText(runWithBookmarks(header, journal, bookmarks));
    if (!text.ok) throw new Error(text.error);
    const { lesson, errors } = parseLesson(text.value);
    expect(errors).toEqual([]);
    expect(lesson!.stops.map((s) => s.prose.map(blocksToPlainText))).toEqual(bookmarks.map(() => ['# See', '- this', 'and that']));
    expect(new Set(lesson!.stops.map((s) => s.id)).size).toBe(4);
    bookmarks.forEach((event, i) => {
      const opened = loadAndSetUpScenario(scenarioUpToLessonStop(lesson!, i));
      if (!opened.ok) throw new Error(opened.error);
      const { startEvent, ...lessonRun } = opened.value;
      expect(stateAt(lessonRun.header, lessonRun.journal, startEvent)).toEqual(stateAt(header, journal, event));
    });
  });

  it('names its engine and keeps all user text as text', { tags: ['slow'] }, async () => {
    const { header, journal } = runFuzzSeed(1);
    const pieces = [
      ...'\\`*_[]()<>!#|~&-+=:.•–{}$%aß多1',
      ' ',
      ' ',
      ' ',
      '1. ',
      '<!--',
      '-->',
      '```',
      '---',
      '&amp;',
      '{#id}',
      'https://a.org/%20',
      '- Goal: ',
      '[x] ',
      'word '.repeat(23),
    ];
    const texts = fc
      .array(fc.constantFrom(...pieces), { maxLength: 8 })
      .map((parts) => parts.join('').replace(/ +/g, ' ').trim())
      .filter((text) => text !== '');
    const run = runWithBookmarks(header, journal, [1, 2]);
    await fc.assert(
      fc.property(texts, (text) => {
        const question = { ask: text, answers: [true, false].map((right) => ({ text, right })), why: text };
        const written = convertRunToLessonText({
          ...run,
          title: text,
          notes: text,
          bookmarks: run.bookmarks.map((b) => ({ ...b, title: text, text, question })),
        });
        const { lesson, errors } = parseLesson(written.ok ? written.value : '');
        expect(errors).toEqual([]);
        expect(lesson).toMatchObject({ title: text, about: text, engine: ENGINE_VERSION });
        const stop = lesson!.stops[1]!;
        const right = rightAnswerOf(stop.question!);
        expect([
          stop.title,
          ...stop.prose.map(blocksToPlainText),
          inlineToPlainText(stop.question!.ask),
          inlineToPlainText(right.text),
          blocksToPlainText(right.reason),
        ]).toEqual(Array(5).fill(text));
      }),
      { numRuns: 200 },
    );
  });

  it('fails with an error message if the run has no bookmarks', () => {
    const { header, journal } = runFuzzSeed(1);
    expect(convertRunToLessonText({ ...runWithBookmarks(header, journal, [10]), bookmarks: [] })).toMatchObject({
      ok: false,
      error: expect.stringMatching(/no selected steps/),
    });
  });
});
