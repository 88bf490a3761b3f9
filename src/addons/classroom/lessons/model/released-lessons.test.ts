// Lessons written for release 5eccacf keep their meaning, also after Prettier or another editor has saved them.
import { readFileSync } from 'node:fs';
import { format } from 'prettier';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { digestText, formatDigest } from '../../../../base/digest.ts';
import { runCli } from '../../../../cli/testing.ts';
import { renderInlineHtml, renderBlocksHtml } from '../../handouts/model/markup.ts';
import { getBuiltInLesson } from './built-in-lessons.ts';
import type { LessonQuestion } from './lesson.ts';
import { parseLesson } from './parse-lesson.ts';
import { hasStopsLeft, scoreLesson } from '../state/progress.ts';
import { cleanImportedText } from '../../../../runtime/files/file-text.ts';

/** Expected digests of `meaningOf`, computed with the parser and HTML renderer of release 5eccacf. */
const RELEASED: Readonly<Record<string, string>> = {
  'ballots.md': '1869f27f99dc36',
  'batching.md': '0acd5c4cce4c16',
  'checkpoints.md': '13b3ea4c0b1254',
  'elections.md': '01fb15be23e6c2',
  'gaps.md': '1fcb14661feb9c',
  'leader-dies.md': '19e7abc5cd4660',
  'majority.md': '1d27059e6dbf2f',
  'membership.md': '1fe1b0ded434de',
  'one-log.md': '00fc44e3bef5d2',
  'one-value.md': '0a9fb7b26fd9f9',
  'persist-first.md': '1416430c8766bd',
  'phantom.md': '12cfede282c8a9',
  'phase-one.md': '0d5c2bda31ca1c',
  'race.md': '108cbff9dc1137',
  'reads.md': '07f3a4ae8cf668',
  'recovery.md': '134a399bf5bd46',
  'relatives.md': '05c4e20396d80e',
  'retries.md': '1eff1fb019372e',
  'side-by-side.md': '1327aaf04ccb18',
  'slow-follower.md': '0090a3aae11522',
  'stability.md': '12a1d33b8cc0cc',
  'stale-checkpoint.md': '170466a8e51f6e',
  'sync-bottleneck.md': '0b2a2183310f44',
};

const rendered = (q: LessonQuestion | null): unknown =>
  q && [
    renderInlineHtml(q.ask),
    q.answered,
    q.options.map((o) => [renderInlineHtml(o.text), o.right, renderBlocksHtml([o.feedback].filter(Boolean))]),
  ];

/** The lesson's structure and scenarios, with its text as HTML. */
function meaningOf(text: string): unknown {
  const { lesson, errors } = parseLesson(text);
  expect(errors).toEqual([]);
  const { id, title, about, teaches, buildsOn, language, speed, scenario, reviewQuestions, stops } = lesson!;
  return [
    [id, title, about, teaches, buildsOn, language, speed, scenario, reviewQuestions?.map(rendered)],
    ...stops.map((s) => [
      s.id,
      s.title,
      s.actions,
      s.until,
      s.scenario,
      s.script,
      s.speed,
      renderBlocksHtml(s.prose),
      s.highlights.map((l) => [l.panel, l.nodes, l.slots, l.clients, renderInlineHtml(l.label)]),
      rendered(s.question),
      s.task && [renderInlineHtml(s.task.ask), s.task.goal, renderInlineHtml(s.task.done!)],
    ]),
  ];
}

const digestOf = (text: string): string => formatDigest(digestText(JSON.stringify(meaningOf(text))));
const read = (name: string): string => readFileSync(new URL(`testdata/5eccacf/${name}`, import.meta.url), 'utf8').replaceAll('\r\n', '\n');

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.entries(RELEASED),
)('%s keeps its meaning with LF and CRLF', (name, digest) => {
  expect(digestOf(read(name))).toBe(digest);
  expect(digestOf(read(name).replaceAll('\n', '\r\n'))).toBe(digest);
});

eachByTier(
  it,
  { slow: (name) => name === 'membership.md' },
  Object.keys(RELEASED),
)('%s runs with the front matter that its import adds', async (name) => {
  const { code, out, err } = await runCli(['lesson', '-'], `---\nEngine: 4\n---\n\n${read(name)}`);
  expect(code, out + err).toBe(0);
});

/** The ID of each stop of release 0.5.0, and the options of each question, with `x` for a right one. Earlier releases had fewer. */
const POSITIONS = JSON.parse(readFileSync(new URL('testdata/positions.json', import.meta.url), 'utf8')) as Record<
  string,
  { readonly stops: readonly string[]; readonly review: readonly string[] }
>;

// Stored progress and `#lesson=ID&step=N` refer to stops, options and review questions by position.
it.each(Object.entries(POSITIONS))('the course keeps the positions of %s', (id, released) => {
  const verdictsOf = (question: LessonQuestion | null): string => question?.options.map(({ right }) => (right ? 'x' : '-')).join('') ?? '';
  const { stops, reviewQuestions = [] } = getBuiltInLesson(id);
  expect({
    stops: stops.slice(0, released.stops.length).map((stop) => `${stop.id} ${verdictsOf(stop.question)}`.trim()),
    review: reviewQuestions.slice(0, released.review.length).map(verdictsOf),
  }).toEqual(released);
});

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.keys(RELEASED),
)('a student who has finished %s keeps the score, and continues with any added stops', (name) => {
  const released = parseLesson(read(name)).lesson!;
  const current = getBuiltInLesson(released.id);
  const answers = Object.fromEntries(released.stops.map(({ question }, i) => [i, question?.options.findIndex(({ right }) => right) ?? 0]));
  const progress = { stop: released.stops.length - 1, answers, done: true };
  expect(scoreLesson(current, progress)).toEqual(scoreLesson(released, progress));
  expect(hasStopsLeft(current, progress)).toBe(current.stops.length > released.stops.length);
});

const LONG = `${'word '.repeat(23)}slot`;
const LESSON = `# Title {#name}

Intro.

- Builds on: gaps, race
- Teaches: P6, Q3
- Speed: 5 ms a second
- Language: de

## First {#one}

\`\`\`scenario
cluster 3
\`\`\`

A *term* and \`code\`.

${LONG} 1. Then more.

- Speed: 1 s a second
- Look at log n2 slot 3: a label
- Try: Send it.
- Goal: acknowledged x=2*3
- Done: Good.

### Predict: Which?

- [ ] This
  > ${LONG} 1. Then more.
- [x] That
  > Right. Because.

## Second

\`\`\`scenario
crash n1
run until leader
\`\`\`

### Recall: Again?

- [x] Yes
  > Right.
- [ ] No
`;

describe('forms that the release accepted', () => {
  it.each<[string, RegExp, string]>([
    ['fences without a language', /```scenario/g, '```'],
    ['tilde fences', /```/g, '~~~'],
    ['indented fences', /^```/gm, '    ```'],
    ['a shorter closing fence', /```scenario/g, '```` Scenario'],
    ['two scenario blocks', /crash n1\n/, 'crash n1\n```\n```scenario\n'],
    ['typographic bullets', /^- /gm, '•\t'],
    ['dashes as bullets', /^- /gm, '— '],
    ['asterisks as bullets', /^- /gm, '*   '],
    ['indented items', /^- /gm, '    - '],
    ['indented headings', /^##/gm, '\t##'],
    ['deeper question headings', /^###/gm, '#####'],
    ['unindented replies', /^ {2}> /gm, '>'],
    ['replies aligned with the option', /^ {2}>/gm, '      >'],
    ['blank lines before replies and items', /^( {2}>|-)/gm, '\n$1'],
    ['no blank lines before headings, items and fences', /\n\n(?=[-#`])/g, '\n'],
    ['wrapped fields and replies', / (label|it\.|Because)/g, '\n$1'],
    ['a paragraph wrapped before “1.”', /^(word.*) 1\./m, '$1\n1.'],
    ['a reply wrapped before “1.”', /(> word.*) 1\./, '$1\n  > 1.'],
    ['empty brackets', /\[ \] /g, '[]'],
    ['check marks', /\[x\]/g, '[ ✓ ]'],
    ['lowercase keywords', /Predict:/, 'predict :'],
    ['comments between options', /^- \[x/gm, '      <!-- n1 --> n2 -->\n- [x'],
    ['a commented-out stop', /^## Second/m, '<!--\n## Old\n\n```scenario\ncrash n2\n-->\n## Second'],
    ['an unclosed comment at the end', /$/, '<!--\n## Draft\n'],
    ['non-breaking spaces', / /g, '\u00a0'],
    ['CR line endings', /\n/g, '\r'],
  ])('%s', (_, pattern, replacement) => {
    const changed = LESSON.replace(pattern, replacement);
    expect(changed).not.toBe(LESSON);
    expect(meaningOf(changed)).toEqual(meaningOf(LESSON));
  });
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  {},
  { proseWrap: 'always', printWidth: 40, tabWidth: 4 },
  { proseWrap: 'never', useTabs: true },
] as const)('Prettier with %o keeps the meaning', async (options) => {
  for (const text of [LESSON, read('majority.md')])
    expect(meaningOf(await format(text, { parser: 'markdown', ...options }))).toEqual(meaningOf(text));
});

it('reads a lesson saved with terminal colors', () => {
  expect(cleanImportedText(LESSON.replace(/^#.*/gm, '\u001b[1m$&\u001b[0m'), 'lesson.md')).toEqual({ ok: true, value: LESSON });
});
