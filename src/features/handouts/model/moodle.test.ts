// Checks the export against the requirements of Moodle's importer (question/format/xml/format.php, question/format.php and
// question/type/multichoice in Moodle's source).
import { beforeAll, describe, expect, it } from 'vitest';
import { LESSONS } from '../../lessons/model/index.ts';
import { moodleOf } from './moodle.ts';
import { readXml, type Element } from './xml-testing.ts';

let file = '';
let questions: readonly Element[] = [];

const named = (e: Element, name: string): readonly Element[] => e.children.filter((c) => c.name === name);
const one = (e: Element, name: string): Element => {
  const found = named(e, name);
  expect(found.length, `${name} in ${e.name}`).toBe(1);
  return found[0]!;
};
const textOf = (e: Element): string => {
  const text = one(e, 'text');
  expect(text.children).toEqual([]); // Markup must be escaped, or Moodle reports "invalidxml".
  return text.text.trim();
};
const FORMATS = ['moodle_auto_format', 'html', 'plain_text', 'wiki_like', 'markdown'];
const NUMBERING = ['abc', 'ABCD', '123', 'iii', 'IIII', 'none'];

beforeAll(() => {
  file = [...moodleOf(LESSONS)].join('');
  questions = readXml(file).children;
});

describe('Moodle export', () => {
  it('is UTF-8 XML with a declaration and a quiz root that contains questions', () => {
    expect(file.startsWith('<?xml version="1.0" encoding="UTF-8"?>')).toBe(true);
    expect(readXml(file).name).toBe('quiz');
    expect(new Set(questions.map((q) => q.name))).toEqual(new Set(['question']));
    expect(new Set(questions.map((q) => q.attributes['type']))).toEqual(new Set(['category', 'multichoice']));
  });

  it('contains every question, with one category per lesson', () => {
    const asked = LESSONS.flatMap((l) => [...l.stops.filter((s) => s.question !== null), ...(l.recall ?? [])]);
    expect(questions.filter((q) => q.attributes['type'] === 'multichoice').length).toBe(asked.length);
    const categories = questions.filter((q) => q.attributes['type'] === 'category');
    expect(categories.length).toBe(LESSONS.length);
    for (const c of categories) {
      expect(textOf(one(c, 'category'))).toMatch(/^\$course\$\/top\/Synod\/([^/]|\/\/)+$/);
      expect(FORMATS).toContain(one(c, 'info').attributes['format']);
    }
  });

  it('gives each question the fields that the multiple-choice importer reads', () => {
    const ids = new Set<string>();
    for (const q of questions.filter((x) => x.attributes['type'] === 'multichoice')) {
      const name = textOf(one(q, 'name'));
      expect(name.length).toBeGreaterThan(0);
      expect(name.length).toBeLessThanOrEqual(255);
      for (const part of ['questiontext', 'generalfeedback']) {
        expect(FORMATS).toContain(one(q, part).attributes['format']);
        expect(textOf(one(q, part))).not.toBe('');
      }
      expect(one(q, 'single').text).toBe('true');
      expect(['true', 'false']).toContain(one(q, 'shuffleanswers').text);
      expect(NUMBERING).toContain(one(q, 'answernumbering').text);
      ids.add(one(q, 'idnumber').text);
      expect(one(q, 'idnumber').text.length).toBeLessThanOrEqual(100);
    }
    expect(ids.size).toBe(questions.filter((x) => x.attributes['type'] === 'multichoice').length);
  });

  it('gives each question at least two answers with feedback, exactly one worth 100%', () => {
    for (const q of questions.filter((x) => x.attributes['type'] === 'multichoice')) {
      const answers = named(q, 'answer');
      expect(answers.length).toBeGreaterThanOrEqual(2);
      expect(answers.map((a) => a.attributes['fraction']).sort()).toEqual([...answers.slice(1).map(() => '0'), '100']);
      for (const a of answers) {
        expect(textOf(a)).not.toBe('');
        expect(textOf(one(a, 'feedback'))).not.toBe('');
      }
    }
  });

  it('embeds each image and references it from the question text', () => {
    // Recall questions have no image.
    const shown = questions.filter((q) => q.attributes['type'] === 'multichoice' && !one(q, 'idnumber').text.includes('-recall-'));
    expect(shown.length).toBe(LESSONS.flatMap((l) => l.stops.filter((s) => s.question !== null)).length);
    for (const q of shown) {
      const text = one(q, 'questiontext');
      const picture = one(text, 'file');
      expect(picture.attributes).toMatchObject({ path: '/', encoding: 'base64' });
      expect(picture.attributes['name']).toMatch(/^[\w.-]+\.svg$/);
      expect(textOf(text)).toContain(`src="@@PLUGINFILE@@/${picture.attributes['name']}"`);
      const svg = readXml(Buffer.from(picture.text, 'base64').toString('utf8'));
      expect(svg.name).toBe('svg');
    }
  });
});
