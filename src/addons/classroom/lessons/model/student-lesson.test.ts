import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { eachByTier, samplesByTier } from '../../../../base/tier-testing.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import { renderBlocksHtml, renderInlineHtml } from '../../handouts/model/markup.ts';
import { carryProgress } from '../state/carry-progress.ts';
import { checkLesson } from './check-lesson.ts';
import type { LessonQuestion } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { findLessonsForQuestion, COURSE_QUESTIONS } from './questions.ts';
import { identifyLesson } from './identify-lesson.ts';
import { findStudentCopyError, hasHiddenText, parseShownLesson, toStudentLesson } from './student-lesson.ts';
import { LESSON_TEXTS } from './texts.ts';

const LESSON = '# Quorums\n\n## One\n\n```scenario\ncluster 3\n```\n\nTwo of three.\n';
const QUESTION = '\n### Question: How many?\n\n- [ ] One\n- [x] Two\n  > Right. A majority.\n';

const renderQuestion = (question: LessonQuestion | null): unknown =>
  question && {
    ...question,
    ask: renderInlineHtml(question.ask),
    options: question.options.map(({ text, right, feedback }) => [renderInlineHtml(text), right, renderBlocksHtml([feedback])]),
  };

/** What a student can see of a lesson, and the directives that it runs. */
function play(text: string): unknown {
  const { lesson, scenarios, errors } = parseLesson(text);
  expect(errors).toEqual([]);
  const { title, intro, speed, engine, language, buildsOn, reviewQuestions, stops } = lesson!;
  const topics = COURSE_QUESTIONS.filter((question) => findLessonsForQuestion(question, [lesson!]).length > 0);
  return [
    [title, renderBlocksHtml(intro), speed, engine, language, buildsOn, topics, reviewQuestions?.map(renderQuestion)],
    scenarios
      .map(parseScenario)
      .map((read) => read.ok && read.value.blocks.flatMap(({ steps }) => steps.map(({ directive }) => directive))),
    stops.map(({ title, speed, hide, prose, highlights, question, task, worksheet }) => [
      [title, speed, hide, renderBlocksHtml(prose), renderQuestion(question)],
      highlights.map(({ label, ...target }) => [target, renderInlineHtml(label)]),
      task && [renderInlineHtml(task.ask), task.goal, renderInlineHtml(task.done ?? '')],
      question && [renderInlineHtml(worksheet?.text ?? ''), renderBlocksHtml(worksheet?.details ?? []), worksheet?.mode],
    ]),
  ];
}

/** Returns the student copy, after checking that it stands in for the lesson. */
function checkedCopyOf(text: string): string {
  const copy = toStudentLesson(text);
  expect(findStudentCopyError(text)).toBeNull();
  expect(play(copy)).toEqual(play(text));
  expect(hasHiddenText(copy)).toBe(false);
  expect(identifyLesson(copy).checksum).toBe(identifyLesson(text).checksum);
  const [before, after] = [parseLesson(text).lesson!, parseLesson(copy).lesson!];
  const answers = Object.fromEntries(before.stops.flatMap(({ question }, stop) => (question === null ? [] : [[stop, 1]])));
  const progress = { stop: before.stops.length - 1, answers, done: true };
  expect(carryProgress(before, after, progress).progress).toEqual(progress);
  return copy;
}

describe('a lesson that hides nothing is its own student copy', () => {
  it.each([
    LESSON,
    `---\nlang: de\nBuilds_on: [gaps, race]\n---\n${LESSON}`,
    `+++\ntitle = "Quorums"\n+++\n${LESSON.replace('# Quorums', '')}`,
    `${LESSON}\nWrite \`<!-- this -->\` &amp; \\*that\\*.\n`,
    `${LESSON}\nSee [the paper][Größe] and [more].\n\n[größe]: https://a.org/Größe?a=1&b=2\n[more]: <https://a.org/a%20b>\n`,
    `${LESSON}\n## Two *x* {#two}\n\n### question : Which?\n\n1. [] One\n2. [✓] Two\n> Right.\n`.replaceAll('\n', '\r\n'),
  ])('%j', (text) => expect(toStudentLesson(text)).toBe(text));
});

it.each([
  `${LESSON}\nWrite \`<!-- this -->\`. <!-- SECRET -->\n\n<!-- SECRET -->\n`,
  `${LESSON}\nA comment starts with \`<!--\`.\n\n<!-- SECRET -->\n`,
  `${LESSON}<!-- SECRET -->\nThree of five.\n`,
  `${LESSON}\n[//]: # (SECRET)\n\n[comment]: <> (SECRET)\n\n[SECRET]: https://a.org\n`,
  `${LESSON}\n- a\n\n[//]: # (SECRET)\n\n- b\n\n  [//]: # (SECRET)\n\n> [//]: # "SECRET"\n> c\n`,
  `${LESSON}\n[a] and \`[b]\`\n\n[a]: https://a.org "SECRET"\n[a]: https://a.org/SECRET\n[b]: https://a.org/SECRET\n`,
  `${LESSON}\n[a](https://a.org "SECRET") [b](SECRET.md) [](https://a.org/SECRET) ![c](SECRET.png) [d][SECRET]\n\n[SECRET]: #\n`,
  `${LESSON}\n## [Two](https://a.org/SECRET)\n${QUESTION.replace('?', '? {#SECRET}')}`,
  `${LESSON}\n| a | b |\n|:-|-:|\n| 1 \\| 2 | \`3\` | SECRET |\n`,
  `${LESSON}\n~~~js SECRET\n\`\`\`\n~~~\n`,
  `${LESSON}\n1. a\n   ~~~js SECRET\n   b\n   ~~~\n2. c\n`,
  `${LESSON}\n- Worksheet text: SECRET\n`,
  LESSON.replace('scenario\ncluster 3\n```', 'scenario SECRET\n# SECRET\ncluster 3\n----\nSECRET\n``` SECRET'),
  LESSON.replace('## One', '- Teaches: Q3, SECRET\n\n## One'),
  `---\nlang: de # SECRET\n---\n${LESSON}`,
  `---\nlanguage: de\nlang: SECRET\ntitle: SECRET\n---\n${LESSON}`,
  `---\nSECRET: a: b\n---\n${LESSON}`,
  `+++\nengine = 7 # SECRET\n[params]\nanswer = "SECRET"\n+++\n${LESSON}`,
])('removes the hidden text of %j', (text) => expect(checkedCopyOf(text)).not.toMatch(/secret/i));

it.each(['<!-- three -->', '<!-- ?? -->', '| a |\n|-|\n| b | ✓ |'])('finds %j, which has no new word', (hidden) =>
  expect(hasHiddenText(`${LESSON}\n${hidden}\n`)).toBe(true),
);

it('leaves no trace of what it has removed', () => {
  expect(toStudentLesson(`---\nsolution: SECRET\n---\n\n${LESSON}${QUESTION}\n[//]: # (SECRET)\n`)).toBe(LESSON + QUESTION);
});

eachByTier(it, { slow: 1 }, [...LESSON_TEXTS.keys()])('copies the built-in lesson %s', (id) => {
  expect(checkedCopyOf(`${LESSON_TEXTS.get(id)}\n<!-- SECRET -->\n`)).not.toContain('SECRET');
});

it('recognizes a copy that has kept hidden text, as those of release 0.6.0 do', () => {
  const received = `${LESSON}${QUESTION.replace('One', '[One](https://a.org "A title")')}\n\n## Two\n\n\`\`\`js\ncode\n\`\`\`\n\n[//]: # (note)\n`;
  expect(parseShownLesson(checkedCopyOf(received)).lesson).toEqual(parseShownLesson(received).lesson);
});

it.each([
  ['<!-- note ->\n\n## Two', /rest of the lesson is hidden/],
  ['a <!-- note', /rest of the paragraph is hidden/],
  ['<!-- note\n## Two\n<!-- other -->', /up to line 13 is hidden/],
])('plays a lesson with the unclosed comment %j, but does not share it', (body, message) => {
  const parsed = parseLesson(`${LESSON}\n${body}\n`);
  expect(parsed).toMatchObject({ lesson: { title: 'Quorums' }, errors: [] });
  expect(checkLesson(parsed)).toEqual([{ line: 11, message: expect.stringMatching(message) }]);
});

it('does not share a lesson whose student copy would have an error', () => {
  const text = `${LESSON}\n## [Two](https://a.org/a)\n\n## [Two](https://a.org/b)\n`;
  expect(checkLesson(parseLesson(text))).toEqual([{ line: 1, message: expect.stringContaining('already used') }]);
});

const RICH_LESSON = `---
lang: de
tags: [a, b]
---
# A *rich* lesson {#rich}

An introduction with [a link][paper], <https://a.org/b> and https://a.org/c.

- Teaches: Q3
- Speed: 5 ms a second

## First [step](https://a.org/step)

\`\`\`scenario
cluster 3 exact

timeout n1
\`\`\`

**Bold**, _thin_ &amp; \`code\` with ![a picture](data:image/png;base64,AAAA)\\
and [paper] again.

| left | right |
|:--|--:|
| 1 | [two](https://a.org/2) |

> [!NOTE]
> 1. A quoted list
>    - that is nested

* Loose

* list

~~~text
code
~~~

- Look at log slot 1: the *first* slot
- Worksheet text: Three nodes

### Predict: Who [leads][paper]?

A hint.

- [ ] The [first](https://a.org/1) node
- [x] Any node
  > Right. See [paper]:
  >
  > - a reason

## Second

\`\`\`scenario
run until leader
\`\`\`

    indented code

- Try: Crash **n1**
- Goal: crashed n1
- Done: It is down

### Recall: How many?

- [x] Two
  > Right.
- [ ] One

[paper]: https://a.org/paper?a=1&b=2
`;

/** Each `@` becomes a marker. Depending on its place, the lesson shows the marker, hides it, or has an error. */
const PLANTS = [
  ...['@', ' @', ' "@"', ' (@)', ' # @', ' | @', '<!-- @ -->', ' <!-- @\n\n@ -->', ' [](@)', ' [a](@)', ' ![](@ "@")', ' [a][paper]'],
  ...['[//]: # (@)', '[@]: <>', '[paper]: https://a.org/@', '[a]: https://a.org\n  "@"', '# @', '@: @', '----\n@'].flatMap((block) => [
    `\n${block}`,
    `\n\n${block}\n`,
    `\n  ${block}`,
    `\n\n  ${block}\n`,
    `\n  > ${block}`,
    `\n>\n> ${block}`,
  ]),
];

const offsetsOf = (pattern: RegExp): number[] => Array.from(RICH_LESSON.matchAll(pattern), ({ index }) => index);
const plant = fc.tuple(
  fc.oneof(fc.constantFrom(...offsetsOf(/\n/g)), fc.constantFrom(...offsetsOf(/[ )\]|\n]/g))),
  fc.constantFrom(...PLANTS),
);

for (const { size, tags } of samplesByTier({ slow: 40, soak: 2_000 }))
  it(`has only the shown markers of ${size} lessons with markers in random places`, { tags }, () =>
    fc.assert(
      fc.property(fc.array(plant, { minLength: 1, maxLength: 4 }), (plants) => {
        let count = 0;
        const text = plants
          .toSorted(([a], [b]) => b - a)
          .reduce((all, [at, form]) => all.slice(0, at) + form.replaceAll('@', () => `mark${count++}x`) + all.slice(at), RICH_LESSON);
        const { errors, sharingErrors } = parseLesson(text);
        fc.pre(errors.length + sharingErrors.length === 0);
        const markersIn = (content: string): Set<string> => new Set(content.toLowerCase().match(/mark\d+x/g));
        expect(markersIn(checkedCopyOf(text))).toEqual(markersIn(JSON.stringify(play(text))));
      }),
      { numRuns: size },
    ),
  );
