import { describe, expect, it } from 'vitest';
import { withEngineVersionField } from './engine-field.ts';
import { identifyLesson } from './identify-lesson.ts';
import { splitLessonStamp } from './lesson-stamp.ts';
import { withNotationLines } from './notation-line.ts';
import { MAX_LESSON_LENGTH, parseLesson } from './parse-lesson.ts';
import { withLessonStamp } from './stamp-lesson.ts';
import { hasHiddenText, losesHiddenText, toStudentLesson } from './student-lesson.ts';

const TEXT = `# Votes

Read *the* **[paper](https://example.org)** and \`this\`: ![A dot](data:image/png;base64,AA==)

- Speed: 10 ms a second

## A leader {#leader}

\`\`\`scenario
cluster 3 exact
timeout n1
\`\`\`

1. Prepare
2. Accept

| Nodes | Quorum |
|---|--:|
| 3 | 2 |

> A quote.

- Look at log n1: its *promise*

### Question: Who leads?

- [x] n1
  > Right. It has a majority.
- [ ] n2
`;
const STAMP = { id: 'votes', editor: 'ada', revision: 7 };
const checksumOf = (text: string): string => identifyLesson(text).checksum;

describe('the checksum', () => {
  it('is the one that browsers have stored', () => {
    expect(parseLesson(TEXT).errors).toEqual([]);
    expect(identifyLesson(TEXT)).toEqual({ kind: 'lesson', checksum: '15353274731698', title: 'Votes', subject: 'votes' });
  });

  it.each([
    ['other line endings', TEXT.replaceAll('\n', '\r\n')],
    ['spaces after a directive', TEXT.replace('exact', 'exact  ')],
    ['other Markdown', TEXT.replace('*the*', '_the_').replace('It has', 'It\n  > has')],
    ['comments', `${TEXT.replace('timeout', '# Why?\ntimeout')}<!-- Ask Bob. -->\n`],
    ['the formatting of a student copy', toStudentLesson(TEXT.replace('org)', 'org "A title")').replace('*the*', '_the_'))],
    ['an engine', withEngineVersionField(TEXT, 6)],
    ['a notation', withNotationLines(TEXT, { names: 'letters' })],
    ['a stamp', withLessonStamp(TEXT, STAMP)],
  ])('ignores %s', (_, text) => {
    expect(text).not.toBe(TEXT);
    expect(checksumOf(text)).toBe(checksumOf(TEXT));
  });

  it.each([
    ['Votes', 'Ballots'],
    ['example.org', 'example.com'],
    ['10 ms', '20 ms'],
    ['timeout n1', 'timeout n2'],
    ['a majority', 'two promises'],
  ])('changes if “%s” becomes “%s”', (from, to) => expect(checksumOf(TEXT.replace(from, to))).not.toBe(checksumOf(TEXT)));

  it('changes with an error in a field that it otherwise ignores', () => {
    expect(checksumOf(TEXT.replace('- Speed', '- Engine: next\n- Speed'))).not.toBe(checksumOf(TEXT));
  });
});

it('keeps the subject of a renamed lesson that has an ID', () => {
  expect(identifyLesson(TEXT.replace('# Votes', '# Week 4 {#votes}')).subject).toBe(identifyLesson(TEXT).subject);
});

describe('the stamp', () => {
  it.each([
    ['no front matter', TEXT],
    ['blank lines first', `\n\n${TEXT}`],
    ['a byte order mark and CRLF', `\ufeff${TEXT.replaceAll('\n', '\r\n')}`],
    ['YAML', `---\ntags: [paxos]\nengine: 7\n...\n${TEXT}`],
    ['TOML', `+++\nengine = 7\n[extra]\nweek = 3\n+++\n\n${TEXT}`],
    ['invalid YAML', `---\ntags: [paxos\n---\n\n${TEXT}`],
  ])('is added to a lesson with %s, and removed without a trace', (_, text) => {
    const stamped = withLessonStamp(withLessonStamp(text, { ...STAMP, id: 'other' }), STAMP);
    expect(splitLessonStamp(stamped)).toEqual({ text, stamp: STAMP });
    expect(parseLesson(stamped)).toMatchObject({ lesson: parseLesson(text).lesson, errors: [] });
    expect(hasHiddenText(stamped)).toBe(hasHiddenText(text));
    expect(splitLessonStamp(toStudentLesson(`${stamped}<!-- Ask Bob. -->`)).stamp).toEqual(STAMP);
  });

  it.each([
    ['JSON as its front matter', `---\n{ "engine": 7 }\n---\n${TEXT}`],
    ['the maximum length', TEXT.padEnd(MAX_LESSON_LENGTH)],
  ])('is left out of a lesson with %s', (_, text) => expect(withLessonStamp(text, STAMP)).toBe(text));

  it('is not found in a huge file', () => expect(splitLessonStamp(`---\n${'a\n'.repeat(2e7)}`).stamp).toBeUndefined());

  it('may be quoted', () => expect(splitLessonStamp(`---\n'synod-document': "votes-ada-7" \n---\n${TEXT}`).stamp).toEqual(STAMP));

  it.each(['', 'votes-ada', 'votes-ada-x', 'Votes-ada-7', 'votes-ada-99999999999999999999', '[votes-ada-7]'])(
    'is an error at its line with the value “%s”',
    (value) => {
      const text = `---\nlang: en\nsynod-document: ${value}\n---\n${TEXT}`;
      expect(splitLessonStamp(text)).toEqual({ text, stamp: undefined });
      expect(parseLesson(text).errors).toEqual([{ line: 3, message: expect.stringContaining('or delete the line') }]);
    },
  );

  it('is an error if it is repeated', () => {
    const text = `---\nsynod-document: a-b-1\nsynod-document: c-d-2\n---\n${TEXT}`;
    expect(parseLesson(splitLessonStamp(text).text).errors).toEqual([{ line: 3, message: expect.stringContaining('appears twice') }]);
  });
});

it('tells whether another version lacks hidden text, even if it shows the same words', () => {
  const commented = `${TEXT}<!-- Ask Bob -->`;
  expect(losesHiddenText(commented, `${TEXT.replace('A quote.', '')}<!-- Ask Bob twice -->`)).toBe(false);
  expect(losesHiddenText(commented, TEXT.replace('A quote.', 'Ask Bob'))).toBe(true);
  expect(losesHiddenText(TEXT, commented)).toBe(false);
});
