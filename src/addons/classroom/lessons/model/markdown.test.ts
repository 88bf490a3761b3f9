// Ordinary Markdown in a lesson: structure, comments, front matter, the Engine field, warnings and limits.
import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { is } from 'valibot';
import { declaredEngineVersion } from '../../../../core/scenario/engine-line.ts';
import { looksLikeLesson } from '../../../../core/syntax/detect-format.ts';
import { bookmarkSchema } from '../../../../core/trace/schema.ts';
import { lessonToBookmarks } from './lesson-to-bookmarks.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { withEngineVersionField } from './engine-field.ts';
import { extractExampleLesson } from './guide.ts';
import { rightAnswerOf, type Lesson } from './lesson.ts';
import { blocksToPlainText, inlineToPlainText } from '../../../../core/markdown/markup.ts';
import { escapeParagraph } from '../../../../core/markdown/escape-markdown.ts';
import { parseLesson } from './parse-lesson.ts';
import { scenarioUpToLessonStop } from './stop-scenario.ts';

/** A minimal lesson. Text appended to it starts at line 9. */
const START = '# Title\n\n## Stop\n\n```scenario\ncluster 3\n```\n\n';
const QUESTION = '### Question: Which?\n\n- [ ] One\n- [x] Two\n  > Right. Because.\n';

function lessonOf(text: string): Lesson {
  const { lesson, errors } = parseLesson(text);
  expect(errors).toEqual([]);
  return lesson!;
}

const proseOf = (body: string): string =>
  lessonOf(START + body)
    .stops[0]!.prose.map(blocksToPlainText)
    .join('\n');

describe('structure', () => {
  it('shows code in other languages without running or parsing it', () => {
    const code = 'crash n2\n## Not a stop\n- Goal: none\n<!-- shown -->\n```scenario\ncrash n3\n```';
    const body = `\`\`\`\`text\n${code}\n\`\`\`\``;
    expect(lessonOf(START + body)).toMatchObject({ scenario: 'cluster 3', stops: [{ task: null }] });
    expect(proseOf(body)).toBe(code);
  });

  it('separates fields from ordinary items in the same list', () => {
    const body = '- a\n  - Goal: agree\n- Try this: think\n- Speed matters: a lot\n- Look at [it](https://a.org)\n\n- Look at log: here';
    expect(proseOf(body)).toBe('• a\n  • Goal: agree\n• Try this: think\n• Speed matters: a lot\n• Look at it');
    expect(lessonOf(START + body).stops[0]!.highlights).toEqual([{ panel: 'log', label: 'here' }]);
  });

  it.each(['try {\n  send(accept);\n}', 'title Paxos\nA->B: Prepare'])('does not run the unlabelled code %j', (code) => {
    expect(proseOf(`\`\`\`\n${code}\n\`\`\``)).toBe(code);
  });

  it.each(['Language skills needed: none', 'Teaches one idea: quorums', 'Builds on last week: logs', 'Ballots: numbered attempts'])(
    'shows the item “%s”',
    (item) => {
      expect(lessonOf(START.replace('## Stop', `- ${item}\n\n## Stop`)).intro).toEqual([`- ${item}`]);
    },
  );

  it('accepts underlined, closed and formatted headings', () => {
    const text = 'The **title**\n===\n\nOne\n---\n\n## Two `x` ##\n';
    expect(lessonOf(text)).toMatchObject({ id: 'the-title', title: 'The title', stops: [{ title: 'One' }, { title: 'Two x' }] });
    expect(looksLikeLesson(text)).toBe(true);
  });

  it('accepts text before the options, blocks in a reply, and a rule after it', () => {
    const body =
      '### Predict: Which?\n\n> Hint\n\n1. [ ] One\n2. [x] Two\n   > **Right.** See:\n   > - a\n   > ```text\n   > b\n   > ```\n\n---\n';
    expect(proseOf(body)).toBe('Hint');
    expect(blocksToPlainText(rightAnswerOf(lessonOf(START + body).stops[0]!.question!).reason)).toBe('See:\n• a\nb');
  });

  it('does not show the options of a mistyped question as prose', () => {
    for (const heading of ['### Qestion', 'Question'])
      expect(parseLesson(START + QUESTION.replace('### Question', heading)).errors).toEqual([
        { line: expect.any(Number), message: expect.stringContaining('### Question') },
      ]);
  });

  it('gives a lecture plain text that fits its bookmarks', () => {
    const body = `**Bold** <!-- note -->\n\n| a | b |\n|-|-|\n| 1 | 2 |\n\n${'1. item\n'.repeat(300)}\n${QUESTION.replace('One', 'long '.repeat(30))}  > - more`;
    const [bookmark] = drainGenerator(lessonToBookmarks(lessonOf(START + body), 0)).bookmarks;
    expect(bookmark!.text).toMatch(/^Bold\n\na \| b\n1 \| 2\n\n1\. item\n2\. item[^]*item$/);
    expect(is(bookmarkSchema, { branch: 1, ...bookmark })).toBe(true);
  });
});

describe('comments', () => {
  it('change nothing, wherever they are', { tags: ['slow'] }, () => {
    const text = `# Title {#name}\n\nThe intro\n\n- Speed: 5 ms a second\n\n## A stop\n\nSome **bold text** here\n\n| a | b |\n|-|-|\n\n- Look at log: a b\n- Try: it\n- Goal: applied 2\n- Done: ok\n\n${QUESTION}`;
    for (const comment of ['<!-- the `right | one -->', '<!-- two\n\nparagraphs -->'])
      for (const { index } of text.matchAll(/(?<=\S)\s/g))
        expect(lessonOf(`${text.slice(0, index)} ${comment}${text.slice(index)}`)).toEqual(lessonOf(text));
  });

  it.each([
    ['`<!-- a -->` and `b\nc <!-- d -->` <!-- e -->', '<!-- a --> and b c <!-- d -->'],
    ['\\<!-- a -->', '<!-- a -->'],
    ['one ` tick <!-- a -->\n\nanother `', 'one ` tick\nanother `'],
    ['1. one ` <!-- a -->\n2. two `', '1. one `\n2. two `'],
    ['<!-- a --> text', 'text'],
    ['[//]: # (note)', ''],
    ['[n1]: crashed', '[n1]: crashed'],
    ['text <!-- open\nnote\n\nnext', 'text\nnext'],
  ])('%j is shown as %j', (body, shown) => expect(proseOf(body)).toBe(shown));

  it('do not shift line numbers', () => {
    expect(parseLesson(`---\na: b\n---\n${START}a <!-- b\nc -->\n\n\`\`\`scenario\ncrash n9\n\`\`\``).errors).toMatchObject([{ line: 16 }]);
  });
});

it.each([
  ['a <!— note —>', 9, /will see this comment/],
  ['%%note%%', 9, /Students will see/],
  ['$f+1$', 9, /not typeset/],
  ['2*f and 2*k', 9, /multiplication/],
  ['[a](b.md)', 9, /shown as text/],
  ['![a](https://a.org/b.png)', 9, /its description/],
  ['<details>a</details>', 9, /HTML is shown as text/],
  ['- Sped: 5 ms a second', 9, /fields allowed here/],
  ['- Engine: 4', 9, /fields allowed here/],
  ['- Worksheet: omit', 9, /step has no question/],
  ['- Worksheet: no picture\n- Speed: 5 ms a second', 9, /fields allowed here/],
  ['Text\n---', 9, /subheading/],
  ['```\ncrash n1\n```', 9, /runs as a scenario/],
  ['```\nif b > promised\n```', 9, /shown as text/],
  ['## Next\n```senario\ncrash n1\n```', 10, /only shown/],
  [`${QUESTION}### Solution`, 14, /before they answer/],
])('warns about %j', (body, line, message) => {
  expect(parseLesson(START + body)).toMatchObject({ errors: [], warnings: [{ line, message: expect.stringMatching(message) }] });
});

it.each(['<b>a</b>', 'a<br>b', '%%note%%', '$f+1$ and $$', '<!— note —>', '2*f and 2*k'])(
  'has no warning for the escaped text %j',
  (text) => {
    expect(parseLesson(START + escapeParagraph(text))).toMatchObject({ errors: [], warnings: [] });
  },
);

it('reads an item that starts with “Worksheet:” as text unless it has one of the field’s values', () =>
  expect(proseOf('- Worksheet: see page 3')).toContain('Worksheet: see page 3'));

describe('the header', () => {
  it('can be front matter', () => {
    const front = '---\ntitle: "A: b"\ntags: [x]\nEngine: 4 # note\nlang: de\nbuilds-on:\n  - gaps\n  - race\nother:\n  engine: 9\n---\n';
    expect(lessonOf(`${front}## Stop`)).toMatchObject({ title: 'A: b', engine: 4, language: 'de', buildsOn: ['gaps', 'race'] });
    expect(lessonOf(front + START).title).toBe('Title');
  });

  it('can be TOML', () => {
    const front = `+++\ntitle = 'A = b' # note\ndate = 2026-01-02\nengine = 4\nbuilds_on = ["gaps", "race"]\n[other]\nlang = "de"\n+++\n`;
    expect(lessonOf(`${front}## Stop`)).toEqual(lessonOf('# A = b\n- Engine: 4\n- Builds on: gaps, race\n## Stop'));
    expect(looksLikeLesson(`${front}## Stop`)).toBe(true);
    expect(parseLesson(`+++\na = 1\nengine = "new"\n+++\n${START}`).errors).toMatchObject([{ line: 3 }]);
    expect(parseLesson(`+++\na = 1\nb = c\n+++\n${START}`).warnings).toEqual([
      { line: 3, message: expect.stringMatching(/TOML: [^:\n]+$/) },
    ]);
    expect(parseLesson(`+++\n${START}`).errors[0]!.message).toContain('expected a line “+++”');
  });

  it('reports errors with their lines', () => {
    expect(parseLesson(`---\na: b\nengine: new\n---\n${START}`).errors).toMatchObject([{ line: 3 }]);
    expect(parseLesson(`---\na: b\nc: d: e\n---\n${START}`).warnings).toMatchObject([{ line: 3 }]);
    expect(parseLesson(`---\n${START}`).errors[0]!.message).toMatch(/not closed/);
  });

  it.each(['\ufeff---\r\ntags: [a]\r\n---\r\n', '---\n---\n', '[//]: # (note)\n\n', `<!-- ${'note '.repeat(1000)}-->\n`])(
    'does not keep a file from being recognized (%#)',
    (prefix) => {
      expect(looksLikeLesson(prefix + START)).toBe(true);
      expect(lessonOf(prefix + START)).toEqual(lessonOf(START));
    },
  );

  it('names the engine of every run that does not name its own', () => {
    const text = '# T\n- Engine: 3\n## A\n## B\n```scenario\ncluster 5\n```\n## C\n```scenario\nengine 4\ncluster 3\n```';
    expect(parseLesson(text).scenarios.map(declaredEngineVersion)).toEqual([3, 3, 4]);
    expect([0, 1, 2].map((stop) => declaredEngineVersion(scenarioUpToLessonStop(lessonOf(text), stop)))).toEqual([3, 3, 4]);
  });

  it.each([
    START,
    '# T\r\nIntro\r\n- Language: de\r\n## A',
    '---\ntitle: T\nlang: de\n---\n## A',
    'T\n===\n- item\n\nA\n---',
    '# T\n<!--\n- Engine: 3\n--> ## A',
    '    # T\n\n    Intro\n\n    ## A',
  ])('gets the Engine field on saving: %j', (text) => {
    const saved = withEngineVersionField(text, 4);
    expect(lessonOf(saved)).toEqual({ ...lessonOf(text), engine: 4 });
    expect(withEngineVersionField(saved, 5)).toBe(saved);
  });
});

it.each(['\n', '\r\n'])('finds the example in a guide with %j line endings', (ending) => {
  const guide = readFileSync(new URL('../../../../../docs/reference/lessons.md', import.meta.url), 'utf8').replace(/\r?\n/g, ending);
  expect(parseLesson(extractExampleLesson(guide))).toMatchObject({ lesson: { title: 'One crash of three' }, errors: [], warnings: [] });
});

describe('any input', () => {
  it.each([
    ['deep quotes', '>'.repeat(100_000), /nested too deeply/],
    ['sparse tables', `${'|a'.repeat(250)}\n${'|-'.repeat(250)}\n${'a\n'.repeat(250)}\n`.repeat(100), /table cells/],
    ['a long link used often', `[a]: https://a.org/${'a'.repeat(50_000)}\n\n${'[a]\n\n'.repeat(100)}`, /too long in total/],
  ])('is rejected if it exceeds a limit: %s', (_, body, message) => {
    expect(parseLesson(START + body)).toMatchObject({ lesson: null, errors: [{ message: expect.stringMatching(message) }] });
  });

  it('can nest emphasis without overflowing the stack', { tags: ['slow'] }, () =>
    expect(proseOf(`${'*'.repeat(20_000)}a${'*'.repeat(20_000)}`)).toBe('a'),
  );

  it('is parsed and rendered without throwing, and messages name existing lines', { tags: ['slow'] }, async () => {
    const pieces = [
      ...'\n\n\n\n\t `*_[]|\\>a\0',
      '\n\n',
      '    ',
      '- ',
      '1. ',
      '# ',
      '## ',
      '---',
      '===',
      '```',
      '~~~',
      'scenario',
      '<!--',
      '-->',
      '|-|',
      '[x] ',
      '[a]',
      '[a]: /b',
      '![',
      '](https://a.org)',
      '&#10;',
      '- Try: ',
      '- Engine: 4',
      QUESTION,
    ];
    await fc.assert(
      fc.property(
        fc.constantFrom('', '---\n', '# T\n', START, START + QUESTION),
        fc.array(fc.constantFrom(...pieces), { maxLength: 30, size: 'max' }),
        (start, rest) => {
          const text = start + rest.join('');
          const { lesson, errors, warnings } = parseLesson(text);
          expect([...errors, ...warnings].filter(({ line }) => !(line >= 1 && line <= text.split('\n').length))).toEqual([]);
          if (errors.length > 0) return;
          for (const { prose, question } of lesson!.stops) {
            prose.forEach(blocksToPlainText);
            for (const option of question?.options ?? []) expect(inlineToPlainText(option.text)).not.toContain('\n');
          }
          expect(lessonOf(withEngineVersionField(text, 4))).toEqual({ engine: 4, ...lesson });
        },
      ),
      { numRuns: 500 },
    );
  });
});
