import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkLesson } from './check-lesson.ts';
import { listBuiltInLessons } from './index.ts';
import { parseLesson } from './parse-lesson.ts';
import { scenarioUpToLessonStop } from './stop-scenario.ts';
import { LESSON_TEXTS } from './texts.ts';

const SMALL = `# One vote is not enough

A leader that dies too early.

- Speed: 10 ms a second

## The leader proposes

\`\`\`scenario
cluster 3 exact seed=1
timeout n1
run until leader n1
command x=1
run until sent Accept
\`\`\`

n1 has proposed \`x=1\` in slot 1. A *vote* is
on its way to its disk.

- Look at log n1 slot 1: the first vote
- Try: Crash n1 yourself.
- Goal: crashed n1
- Done: It is down.

### Predict: Is x=1 chosen?

- [ ] Yes
  > One vote of three
  > is no majority.
- [x] No
  > Right. It needs two votes.

## After the crash

\`\`\`
crash n1
run until leader
\`\`\`

### Recall: How many of three nodes are a majority?

- [x] Two
  > Right. More than half.
- [ ] Three
  > That is all of them.
`;

/** Replaces text in the `SMALL` lesson fixture and returns the parse errors as `line: message`. */
const errorsAfterEdit = (from: string | RegExp, to: string): string[] => {
  const text = SMALL.replace(from, to);
  expect(text).not.toBe(SMALL);
  return parseLesson(text).errors.map((m) => `${m.line}: ${m.message}`);
};

describe('parseLesson', () => {
  it('parses a small lesson', () => {
    const { lesson, errors, stopLines } = parseLesson(SMALL);
    expect(errors).toEqual([]);
    expect(stopLines).toEqual([7, 33]);
    expect(lesson).toMatchObject({
      id: 'one-vote-is-not-enough',
      title: 'One vote is not enough',
      about: 'A leader that dies too early.',
      speed: 0.01,
    });
    const [first, second] = lesson!.stops;
    expect(first).toMatchObject({
      id: 'the-leader-proposes',
      actions: [],
      until: null,
      prose: ['n1 has proposed `x=1` in slot 1. A *vote* is on its way to its disk.'],
      highlights: [{ panel: 'log', nodes: [1], slots: [1], label: 'the first vote' }],
      task: { ask: 'Crash n1 yourself.', goal: 'crashed n1', done: 'It is down.' },
    });
    expect(first!.question!.options).toEqual([
      { text: 'Yes', right: false, feedback: 'One vote of three is no majority.' },
      { text: 'No', right: true, feedback: 'Right. It needs two votes.' },
    ]);
    expect(second).toMatchObject({ actions: [{ kind: 'crash', node: 1 }], until: 'leader', question: null });
    expect(lesson!.reviewQuestions).toHaveLength(1);
    expect(checkLesson(parseLesson(SMALL))).toEqual([]);
  });

  it('gives the same result for text from Word, Notepad or an email client', () => {
    const odd = `\ufeff${SMALL.replaceAll('\n', '\r\n').replaceAll('- [', '– [').replace('cluster 3', 'Cluster\u00a03')}`;
    expect(parseLesson(odd)).toEqual({ ...parseLesson(SMALL), text: odd });
  });

  it('keeps a scenario block verbatim if it is more than inputs and one wait', () => {
    const { lesson, errors } = parseLesson(SMALL.replace('crash n1\nrun until leader', 'drop Accept n1 -> n2\nrun 5ms'));
    expect(errors).toEqual([]);
    expect(lesson!.stops[1]).toMatchObject({ actions: [], until: null, script: 'drop Accept n1 -> n2\nrun 5ms' });
    expect(scenarioUpToLessonStop(lesson!, 1)).toContain('run until sent Accept\n\ndrop Accept n1 -> n2\nrun 5ms');
  });

  it.each([
    SMALL.replace('# One vote is not enough', 'One vote'),
    `Notes.\n\nMore notes.\n\n${SMALL}`,
    '### Ballots\n\nEvery attempt has a number.\n\n```scenario\ncluster 3\n```\n\n### Question: Why?',
  ])('asks once for a title at the start (%#)', (text) => {
    expect(parseLesson(text).errors).toEqual([{ line: 1, message: expect.stringMatching(/^The lesson does not start with its title/) }]);
  });

  it('reports each error with its line and the found and expected text', () => {
    expect(errorsAfterEdit('run until leader n1', 'run untl leader n1')).toEqual([
      '12: Found “untl”; expected a time, such as 150us, 3ms or 2s.',
    ]);
    expect(errorsAfterEdit('crash n1\nrun', 'crash n7\nrun')).toEqual(['36: Found “n7”; expected a node, n1 to n3.']);
    expect(errorsAfterEdit('- [x] No', '- [ ] No')).toEqual([expect.stringMatching(/^25: No option is marked as correct/)]);
    expect(errorsAfterEdit('- [ ] Yes', '- [x] Yes')).toEqual([expect.stringMatching(/^25: 2 options are marked as correct/)]);
    expect(errorsAfterEdit('  > Right. It needs two votes.\n', '')).toEqual([
      expect.stringMatching(/^30: The correct option has no explanation/),
    ]);
    expect(errorsAfterEdit('Look at log', 'Look at lag')).toEqual([expect.stringMatching(/^20: Found “lag”; expected one of: stage, log/)]);
    expect(errorsAfterEdit('- Goal: crashed n1\n', '')).toEqual([expect.stringMatching(/^21: A task needs the fields/)]);
    expect(errorsAfterEdit('crashed n1', 'broken n1')).toEqual([expect.stringMatching(/^22: /)]);
    expect(errorsAfterEdit('10 ms a second', 'fast')).toEqual([expect.stringMatching(/^5: Found “fast”; expected a playback speed/)]);
    expect(errorsAfterEdit(/```\n\n### Recall/, '\n\n### Recall')).toEqual([expect.stringMatching(/^35: This block is not closed/)]);
    expect(errorsAfterEdit('### Predict: ', '### ')).toEqual([
      expect.stringMatching(/^25: Found “Is x=1 chosen\?”; expected “### Predict/),
    ]);
    expect(errorsAfterEdit('## After the crash', '## The leader proposes')).toEqual([
      expect.stringMatching(/^33: The ID “the-leader-proposes” is already used/),
    ]);
  });

  it('rejects empty and overlong text', () => {
    expect(parseLesson('')).toMatchObject({ lesson: null, errors: [{ line: 1 }] });
    expect(parseLesson('x'.repeat(300_000)).errors[0]!.message).toMatch(/expected at most 200000/);
  });

  it('reports errors found by running the lesson', () => {
    expect(checkLesson(parseLesson(SMALL.replace('run until leader\n', 'run until leader n1 within 1s\n')))).toEqual([
      { line: 37, message: expect.stringMatching(/^“leader n1” did not come within 1s/) },
    ]);
    expect(checkLesson(parseLesson(SMALL.replace('crashed n1', 'leader n1')))).toEqual([
      { line: 7, message: expect.stringMatching(/^The goal “leader n1” is already met/) },
    ]);
  });
});

describe('every lesson of the course', () => {
  it.each(listBuiltInLessons().map((l) => l.id))('%s has no errors, and is the same without the checks', (id) => {
    const read = parseLesson(LESSON_TEXTS.get(id)!);
    expect(listBuiltInLessons().find((l) => l.id === id)).toEqual(read.lesson);
    expect([...read.errors, ...read.warnings]).toEqual([]);
  });
});

describe('arbitrary text', () => {
  const lines = SMALL.split('\n');
  const anyLine = fc.oneof(
    fc.constantFrom(...lines),
    fc.string({ maxLength: 30 }),
    fc.constantFrom('# ', '## ', '### Predict: ', '- [x]', '- [ ] ', '> ', '```', '- Look at ', '- Goal: ', '<!--'),
  );

  it('parses without throwing, and every error refers to an existing line', { tags: ['slow'] }, async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(lines.length), anyLine), { maxLength: 6 }), fc.boolean(), (changes, removes) => {
        const text = [...lines];
        for (const [at, line] of changes) text.splice(at, removes ? 1 : 0, line);
        const { errors, lesson } = parseLesson(text.join('\n'));
        for (const { line, message } of errors) {
          expect(line).toBeGreaterThan(0);
          expect(line).toBeLessThanOrEqual(text.join('\n').split(/\r\n?|[\n\v\f\u0085\u2028\u2029]/).length);
          expect(message).toMatch(/^\S.*[.”]$/s);
        }
        expect(lesson === null && errors.length === 0).toBe(false);
      }),
    );
  });
});
