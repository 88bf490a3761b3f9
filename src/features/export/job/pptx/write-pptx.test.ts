// PowerPoint is not available to tests, so these check the package for the known causes of its repair prompt.
// @module-tag slow
import { posix } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { Window } from 'happy-dom';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Audience } from '../../../../core/documents/student-copy.ts';
import type { VectorImage } from '../../../../core/view/drawing/shapes.ts';
import { ANSWER, AWKWARD_TEXT, makeLecture, PRIVATE_NOTE, QUESTION, writePart } from '../deck-testing.ts';
import { planLectureDeck } from '../plan-deck.ts';
import { writePptx } from './write-pptx.ts';

type Package = Readonly<Record<string, string>>;

const ignoreProgress = (): void => undefined;
const NOTE = `${AWKWARD_TEXT}\nSecond\u000b line\uffff`;

async function writePackage(audience: Audience, hasSpeakerNotes: boolean): Promise<Package> {
  const awkward = writePart(AWKWARD_TEXT, [{ title: AWKWARD_TEXT, explanation: 'שלום עולם', text: 'A note' }]);
  const traces = [...makeLecture().parts, awkward].map((text) => ({ name: 'Part', text }));
  const deck = planLectureDeck(`Week\u0001 3\ud800`, traces, { audience, hasTitleSlides: true }, ignoreProgress);
  // The reader of traces refuses some of these characters, but a bookmark in the page can have them.
  Object.assign(deck.parts[2]!.pauses[0]!.stop!, { text: NOTE });
  const encodePng = (image: VectorImage): Promise<Blob> => Promise.resolve(new Blob([image.description]));
  const file = await writePptx(deck, { theme: 'light', hasSpeakerNotes }, encodePng, ignoreProgress);
  const parts = Object.entries(unzipSync(new Uint8Array(await file.arrayBuffer())));
  return Object.fromEntries(parts.map(([name, bytes]) => [name, strFromU8(bytes)]));
}

let teacherCopy: Package;
beforeAll(async () => void (teacherCopy = await writePackage('teacher', true)));

const listXmlParts = (): [string, string][] => Object.entries(teacherCopy).filter(([name]) => /\.(xml|rels)$/.test(name));
const findAll = (xml: string, pattern: RegExp): string[] => [...xml.matchAll(pattern)].map((match) => match[1] ?? match[0]);
const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const unescape = (xml: string): string => xml.replaceAll(/&(\w+);/g, (_, name: string) => ENTITIES[name]!);
const listParagraphs = (xml: string): string[] =>
  findAll(xml, /<a:p>.*?<\/a:p>/gs).map((p) => unescape(findAll(p, /<a:t>([^<]*)/g).join('')));
const slide = (number: number, copy = teacherCopy): string => copy[`ppt/slides/slide${number}.xml`]!;
const findShapes = (xml: string, pattern: RegExp): string[] => findAll(xml, /<p:sp>.*?<\/p:sp>/gs).filter((shape) => pattern.test(shape));

describe('the package', () => {
  it('has only well-formed XML', () => {
    const { DOMParser } = new Window();
    for (const [name, xml] of listXmlParts()) {
      expect(xml, name).not.toMatch(/(?![\t\r\n])[\p{Cc}\p{Cs}\ufffd-\uffff]|&(?!(amp|lt|gt|quot|apos|#x\w+);)|"(NaN|undefined|null)"/u);
      expect(new DOMParser().parseFromString(xml, 'text/xml').querySelector('parsererror')?.textContent, name).toBeUndefined();
    }
  });

  it('declares the type of each part, and of nothing else', () => {
    const types = teacherCopy['[Content_Types].xml']!;
    const parts = Object.keys(teacherCopy).filter((name) => !/\.(rels|png)$|^\[/.test(name));
    expect(findAll(types, /PartName="\/([^"]+)"/g).sort()).toEqual(parts.sort());
    expect(findAll(types, /Extension="([^"]+)"/g).sort()).toEqual(['png', 'rels', 'xml']);
  });

  it('has the target of each relationship, and a theme for each master', () => {
    const listTargets = ([name, xml]: [string, string]): string[] =>
      findAll(xml, /Target="([^"]+)"/g).map((target) => posix.join(posix.dirname(name), '..', target));
    const relationships = listXmlParts().filter(([name]) => name.endsWith('.rels'));
    expect(relationships.flatMap(listTargets).filter((target) => !(target in teacherCopy))).toEqual([]);
    const ofMasters = relationships.filter(([name]) => name.includes('Masters/')).flatMap(listTargets);
    expect(ofMasters.filter((target) => target.includes('theme')).sort()).toEqual(['ppt/theme/theme1.xml', 'ppt/theme/theme2.xml']);
    expect(teacherCopy['ppt/presentation.xml']).toMatch(/<\/p:sldMasterIdLst><p:notesMasterIdLst>.*<\/p:notesMasterIdLst><p:sldIdLst>/);
  });

  it('has valid shapes', () => {
    for (const [name, xml] of listXmlParts().filter(([part]) => /slide(Layout|Master)?\d+\.xml$/.test(part))) {
      const ids = findAll(xml, /<p:cNvPr id="(\d+)"/g);
      expect(new Set(ids).size, name).toBe(ids.length);
      for (const shape of findShapes(xml, /./)) expect(shape, name).toMatch(/<p:txBody>.*<a:p>/s);
      for (const paragraph of findAll(xml, /<a:p>.*?<\/a:p>/gs))
        expect(paragraph.lastIndexOf('<a:pPr'), name).toBeLessThanOrEqual('<a:p>'.length);
      for (const number of findAll(xml, /\b(?:x|y|cx|cy|w|marL|lIns)="([^"]*)"/g)) expect(number, name).toMatch(/^\d+$/);
      for (const size of findAll(xml, / sz="(\d+)"/g)) expect(Number(size), name).toBeGreaterThanOrEqual(100);
      for (const color of findAll(xml, /srgbClr val="([^"]*)"/g)) expect(color, name).toMatch(/^[\dA-F]{6}$/);
      for (const background of findAll(xml, /<p:bgPr>.*?<\/p:bgPr>/gs)) expect(background, name).toContain('<a:effectLst/>');
    }
  });
});

it('gives each slide a title, and each part a section', () => {
  const titles = Array.from({ length: 11 }, (_, i) => findShapes(slide(i + 1), /type="title"/).flatMap(listParagraphs));
  expect(titles.map(({ length }) => length)).toEqual(Array(11).fill(1));
  expect([0, 1, 2, 3, 9, 10].map((i) => titles[i]![0])).toEqual([
    'Week  3 ',
    'A failover',
    'Before the vote',
    'Question',
    AWKWARD_TEXT,
    AWKWARD_TEXT,
  ]);
  const sections = findAll(teacherCopy['ppt/presentation.xml']!, /<p14:section name="([^"]*)"/g).map(unescape);
  expect(sections).toEqual(['1. A failover', '2. Other names', `3. ${AWKWARD_TEXT}`]);
  expect(findShapes(slide(11), /name="Explanation"/)[0]).toContain('rtl="1"');
});

it('describes the board in the alternative text of its picture', () => {
  const [description] = findAll(slide(3), /name="Board" descr="([^"]*)"/g).map(unescape);
  expect(description).toMatch(/\bn2\b/);
  expect(teacherCopy['ppt/media/image-3-1.png']).toBe(description);
});

it('shows a question without its answer, and then with it', () => {
  const listMarks = (xml: string): string[] =>
    findAll(xml, /buChar char="&#x(\w+);"/g).map((code) => String.fromCharCode(parseInt(code, 16)));
  for (const number of [4, 5])
    expect(listParagraphs(slide(number))).toEqual(expect.arrayContaining([QUESTION.ask, 'Nobody', 'The candidate']));
  expect([slide(4), slide(5)].map(listMarks)).toEqual([
    ['A', 'B', 'C'],
    ['A', '✓', 'C'],
  ]);
  expect([slide(4), slide(5)].map((xml) => xml.includes(ANSWER))).toEqual([false, true]);
});

it('has speaker notes only in a teacher copy, and answers only on request', async () => {
  const notesOf = (number: number): string[] =>
    listParagraphs(findShapes(teacherCopy[`ppt/notesSlides/notesSlide${number}.xml`]!, /type="body"/)[0]!);
  expect([notesOf(3), notesOf(4), notesOf(11)]).toEqual([[PRIVATE_NOTE], [''], [AWKWARD_TEXT, 'Second', ' line ']]);
  for (const audience of ['teacher', 'students'] as const) {
    const content = Object.values(await writePackage(audience, false)).join('');
    expect([content.includes(PRIVATE_NOTE), content.includes(ANSWER)]).toEqual([false, audience === 'teacher']);
  }
});
