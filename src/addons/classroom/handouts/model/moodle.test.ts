// Checks the export against the requirements of Moodle's importer (question/format/xml/format.php, question/format.php and
// question/type/multichoice in Moodle's source).
import { beforeAll, describe, expect, it } from 'vitest';
import { listBuiltInLessons } from '../../lessons/model/index.ts';
import { generateMoodleXml } from './moodle.ts';
import { parseXml, type XmlElement } from './xml-testing.ts';

let file = '';
let questions: readonly XmlElement[] = [];

const childrenNamed = (e: XmlElement, name: string): readonly XmlElement[] => e.children.filter((c) => c.name === name);
const onlyChild = (e: XmlElement, name: string): XmlElement => {
  const found = childrenNamed(e, name);
  expect(found.length, `${name} in ${e.name}`).toBe(1);
  return found[0]!;
};
const textOf = (e: XmlElement): string => {
  const text = onlyChild(e, 'text');
  expect(text.children).toEqual([]); // Markup must be escaped, or Moodle reports "invalidxml".
  return text.text.trim();
};
const FORMATS = ['moodle_auto_format', 'html', 'plain_text', 'wiki_like', 'markdown'];
const NUMBERING = ['abc', 'ABCD', '123', 'iii', 'IIII', 'none'];

beforeAll(() => {
  file = [...generateMoodleXml(listBuiltInLessons())].join('');
  questions = parseXml(file).children;
});

describe('Moodle export', () => {
  it('replaces angle brackets in names, from which Moodle would strip tags', { tags: ['slow'] }, () => {
    const xml = [...generateMoodleXml([{ ...listBuiltInLessons()[0]!, title: 'x<y and y>z' }])].join('');
    expect(xml).toContain('Synod/x‹y and y›z</text></category>');
    expect(xml).toContain('<name><text>x‹y and y›z: ');
  });

  it('is UTF-8 XML with a declaration and a quiz root that contains questions', () => {
    expect(file.startsWith('<?xml version="1.0" encoding="UTF-8"?>')).toBe(true);
    expect(parseXml(file).name).toBe('quiz');
    expect(new Set(questions.map((q) => q.name))).toEqual(new Set(['question']));
    expect(new Set(questions.map((q) => q.attributes['type']))).toEqual(new Set(['category', 'multichoice']));
  });

  it('contains every question, with one category per lesson', () => {
    const lessonQuestions = listBuiltInLessons().flatMap((l) => [
      ...l.stops.filter((s) => s.question !== null),
      ...(l.reviewQuestions ?? []),
    ]);
    expect(questions.filter((q) => q.attributes['type'] === 'multichoice').length).toBe(lessonQuestions.length);
    const categories = questions.filter((q) => q.attributes['type'] === 'category');
    expect(categories.length).toBe(listBuiltInLessons().length);
    for (const c of categories) {
      expect(textOf(onlyChild(c, 'category'))).toMatch(/^\$course\$\/top\/Synod\/([^/]|\/\/)+$/);
      expect(FORMATS).toContain(onlyChild(c, 'info').attributes['format']);
    }
  });

  it('gives each question the fields that the multiple-choice importer reads', { tags: ['slow'] }, () => {
    const ids = new Set<string>();
    for (const q of questions.filter((x) => x.attributes['type'] === 'multichoice')) {
      const name = textOf(onlyChild(q, 'name'));
      expect(name.length).toBeGreaterThan(0);
      expect(name.length).toBeLessThanOrEqual(255);
      for (const part of ['questiontext', 'generalfeedback']) {
        expect(FORMATS).toContain(onlyChild(q, part).attributes['format']);
        expect(textOf(onlyChild(q, part))).not.toBe('');
      }
      expect(onlyChild(q, 'single').text).toBe('true');
      expect(onlyChild(q, 'shuffleanswers').text).toBe('false');
      expect(NUMBERING).toContain(onlyChild(q, 'answernumbering').text);
      ids.add(onlyChild(q, 'idnumber').text);
      expect(onlyChild(q, 'idnumber').text.length).toBeLessThanOrEqual(100);
    }
    expect(ids.size).toBe(questions.filter((x) => x.attributes['type'] === 'multichoice').length);
  });

  it('gives each question at least two answers with feedback, exactly one worth 100%', () => {
    for (const q of questions.filter((x) => x.attributes['type'] === 'multichoice')) {
      const answers = childrenNamed(q, 'answer');
      expect(answers.length).toBeGreaterThanOrEqual(2);
      expect(answers.map((a) => a.attributes['fraction']).sort()).toEqual([...answers.slice(1).map(() => '0'), '100']);
      for (const a of answers) {
        expect(textOf(a)).not.toBe('');
        expect(textOf(onlyChild(a, 'feedback'))).not.toBe('');
      }
    }
  });

  it('embeds each image and references it from the question text', () => {
    const shown = questions.filter((q) => q.attributes['type'] === 'multichoice' && textOf(onlyChild(q, 'questiontext')).includes('<img'));
    const illustrated = listBuiltInLessons()
      .flatMap((l) => l.stops)
      .filter((s) => s.question !== null && s.worksheet?.mode !== 'no figure');
    expect(shown.length).toBe(illustrated.length);
    for (const q of shown) {
      const text = onlyChild(q, 'questiontext');
      const picture = onlyChild(text, 'file');
      expect(picture.attributes).toMatchObject({ path: '/', encoding: 'base64' });
      expect(picture.attributes['name']).toMatch(/^[\w.-]+\.svg$/);
      expect(textOf(text)).toContain(`src="@@PLUGINFILE@@/${picture.attributes['name']}"`);
      const svg = parseXml(Buffer.from(picture.text, 'base64').toString('utf8'));
      expect(svg.name).toBe('svg');
    }
  });
});
