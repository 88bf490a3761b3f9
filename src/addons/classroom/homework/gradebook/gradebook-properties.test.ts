// Writes random gradebooks as Moodle and Canvas export them and spreadsheets save them, and compares the filled file cell by cell.
import { dsvFormat } from 'd3-dsv';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import { breakdownHtml, encode, fill, load, submission } from './gradebook-testing.ts';
import { readMarksFile } from './read-marks.ts';
import { loadCsvFile, withEncoding } from './csv-document.ts';
import type { LegacyEncoding } from './legacy-encodings.ts';
import { NO_MARK, type ScoreInput } from './scores.ts';

const words = (text: string): readonly string[] => text.split('|');

/** The last language is invented, so no list of words can cover it. Each language has a code page that can write its names. */
const LANGUAGES = [
  {
    sheet: words(
      'Identifier|Full name|Status|Grade|Maximum grade|Grade can be changed|Last modified (submission)|Last modified (grade)|Feedback comments',
    ),
    book: words('First name|Last name|ID number|Email address|Assignment: |Real|Percentage|Letter|Feedback'),
    values: words('Participant |Participant|Yes|No|.|windows-1252'),
    names: words("Sean,O'Brien|Ada,Lovelace|Zoë,de la Cruz|Zoe,de la Cruz|Anne-Marie,Müller"),
  },
  {
    sheet: words('ID|Name|Status|Bewertung|Bestwertung|Änderbar|Geändert (Abgabe)|Geändert (Bewertung)|Kommentar'),
    book: words('Vorname|Nachname(n)|Nummer (ID)|E-Mail|Aufgabe:|Punkte|Prozentsatz|Note|Rückmeldung'),
    values: words('Teilnehmer/in|Teilnehmerin|Ja|Nein|,|windows-1250'),
    names: words('Jiří,Dvořák|Jiri,Dvorak|Łucja,Nowak|Jörg,Weiß'),
  },
  {
    sheet: words('Κωδικός|Όνομα|Κατάσταση|Βαθμός|Μέγιστος|Αλλάζει|Αλλαγή (υποβολή)|Αλλαγή (βαθμός)|Σχόλια'),
    book: words('Όνομα|Επίθετο|Αριθμός|Διεύθυνση|Ανάθεση εργασίας:|Πραγματικό|Ποσοστό|Γράμμα|Σχόλια χρηστών'),
    values: words('Συμμετέχων|Συμμετέχοντας|Ναι|Όχι|,|windows-1253'),
    names: words('Νίκος,Παππάς|Ελένη,Παππά|Άννα,Δήμου'),
  },
  {
    sheet: words('标识符|全名|状态|成绩|最高分|允许更改|修改（作业）|修改（评分）|反馈意见'),
    book: words('名|姓|学号|邮件|作业：|分数|百分比|分数段|反馈'),
    values: words('参与人|参与人|是的|否|.|utf-8'),
    names: words('伟,张|芳,李|小明,王'),
    fullName: (first: string, last: string) => last + first,
  },
  {
    sheet: words('Ид|Кто|Как|Балл|Потолок|Можно|Когда (сдача)|Когда (балл)|Слова'),
    book: words('Зовут|Род|Место (где)|Ящик|Дело\u00a0|Суть|Доля|Знак|Слова'),
    values: words('Человек|Человек|Ага|Неа|,|windows-1251'),
    names: words('Иван,Петров|Пётр,Иванов|Петр,Иванов|Анна,Смирнова'),
    fullName: (first: string, last: string) => `${last} ${first}`,
  },
];

const freeText = fc.constantFrom('', '2,3', '1.500', '-', '50 %', 'a;b:c\td', 'He said "no",\nthen left (twice)', '1772366400', 'No');
const exports = fc.record({
  format: fc.constantFrom('moodle-worksheet', 'moodle-gradebook', 'canvas'),
  language: fc.constantFrom(...LANGUAGES),
  separator: fc.constantFrom(',', ';', '\t', ':'),
  encoding: fc.constantFrom('utf-8', 'utf-16le', 'legacy'),
  lineEnd: fc.constantFrom('\n', '\r\n'),
  max: fc.constantFrom(8, 10, 100, 1000),
  decimals: fc.integer({ min: 0, max: 5 }),
  options: fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }),
  students: fc.array(fc.record({ text: freeText, points: fc.nat(4), submits: fc.boolean(), isLocked: fc.boolean() }), {
    minLength: 5,
    maxLength: 5,
  }),
});
type Export = typeof exports extends fc.Arbitrary<infer T> ? T : never;

/** A cell that the filled file changes has its text before and after. */
type Cell = string | readonly [string, string];

function buildExport({ format, language, max, decimals, options, students }: Export): { rows: Cell[][]; inputs: ScoreInput[] } {
  const [isAnonymous, hasExtraColumns, hasFeedback, hasOtherItem] = options;
  const { sheet, book, fullName = (first, last) => `${first} ${last}` } = language;
  const [rowWord, folderWord, yes, no, localSign] = language.values;
  const sign = format === 'moodle-gradebook' || (format === 'moodle-worksheet' && decimals === 0) ? '.' : localSign!;
  const number = (value: number, digits = 2): string => value.toFixed(digits).replace('.', sign);
  const only = (condition: boolean | undefined, ...cells: Cell[]): Cell[] => (condition === true ? cells : []);
  const item = (name: string, ...cells: Cell[]): Cell[] =>
    [cells[0]!, ...only(hasExtraColumns, cells[1]!, cells[2]!), ...only(hasFeedback, cells[3]!)].map((cell) =>
      name === '' ? cell : `${name} (${cell as string})`,
    );
  const inputs: ScoreInput[] = [];
  const body = language.names.map((entry, i): Cell[] => {
    const [first, last] = entry.split(',') as [string, string];
    const { text, points, submits, isLocked } = students[i]!;
    const [id, email] = [String(11 + i), `u${i}@example.edu`];
    const moodleFolder = format === 'moodle-worksheet' && isAnonymous ? folderWord! : fullName(first, last).replace("'", '');
    const uploader = format === 'canvas' ? `${last}${first}`.toLowerCase().replace(/\P{L}/gu, '') : moodleFolder;
    // The first student always submits.
    const isGraded = i === 0 || submits;
    if (isGraded) inputs.push(submission(uploader, id, { name: id, mark: { ...NO_MARK, points, comment: `Good, ${id}` } }));
    const isFilled = isGraded && !(format === 'moodle-worksheet' && isLocked && i > 0);
    const filled = (before: string, after: string): Cell => (isFilled ? [before, after] : before);
    const grade = number(Math.round(((3 + points) * max * 100) / 8) / 100);
    if (format === 'canvas') return [`${last}, ${first}`, id, email, 'A', ...only(hasExtraColumns, text), filled('', grade), number(80)];
    if (format === 'moodle-gradebook')
      return [
        ...only(isAnonymous, `s${id}`),
        first,
        last,
        `400${id}`,
        email,
        ...only(hasOtherItem, ...item('', '5.00', '50.00 %', 'F', text)),
        ...item('', filled('-', grade), '-', '-', filled('', `${breakdownHtml(points)}<br>Good, ${id}`)),
        '1772366400',
      ];
    return [
      rowWord + id,
      ...only(!isAnonymous, fullName(first, last), email),
      'Submitted',
      filled('', grade),
      number(max, decimals),
      ...only(hasOtherItem, 'In marking'),
      isLocked && i > 0 ? no! : yes!,
      '1 March 2026, 12:00',
      ...only(hasExtraColumns, text),
      '-',
      ...only(hasFeedback, filled('', `${breakdownHtml(points)}<br>Good, ${id}`)),
    ];
  });
  const canvasMax = number(max).replace(/^1(?=000)/, sign === '.' ? '1,' : '1.');
  const heads: Record<Export['format'], Cell[][]> = {
    canvas: [
      ['Student', 'ID', 'SIS Login ID', 'Section', ...only(hasExtraColumns, 'Notes'), 'Homework 1 (8)', 'Current Score (2026)'],
      ['    Points Possible', '', '', '', ...only(hasExtraColumns, ''), canvasMax, '(read only)'],
    ],
    'moodle-gradebook': [
      [
        ...only(isAnonymous, 'Login'),
        ...book.slice(0, 4),
        ...only(hasOtherItem, ...item(`${book[4]}Old Homework 1`, ...book.slice(5))),
        ...item(`${book[4]}Homework 1`, ...book.slice(5)),
        'Time',
      ],
    ],
    'moodle-worksheet': [
      [
        sheet[0]!,
        ...only(!isAnonymous, sheet[1]!, book[3]!),
        ...sheet.slice(2, 5),
        ...only(hasOtherItem, 'Workflow'),
        sheet[5]!,
        sheet[6]!,
        ...only(hasExtraColumns, 'Text'),
        sheet[7]!,
        ...only(hasFeedback, sheet[8]!),
      ],
    ],
  };
  return { rows: [...heads[format], ...body], inputs };
}

const codePageOf = ({ language }: Export): LegacyEncoding => language.values[5] as LegacyEncoding;

function encodeLegacy(text: string, encoding: string): Uint8Array {
  const characters = new TextDecoder(encoding).decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return Uint8Array.from(text, (character) => characters.indexOf(character));
}

function writeExport({ separator, lineEnd, encoding, language, options }: Export, rows: readonly Cell[][], side: 0 | 1): Uint8Array {
  const title = options[4] === true ? [['Spring 2026'], []] : [];
  const cells = [...title, ...rows].map((row) => row.map((cell) => (typeof cell === 'string' ? cell : cell[side])));
  const text = cells.map((row) => dsvFormat(separator).formatRow(row) + lineEnd).join('');
  const codePage = language.values[5]!;
  if (encoding === 'utf-16le') return side === 0 ? Buffer.from(`\uFEFF${text}`, 'utf16le') : encode(`\uFEFF${text}`);
  return encoding === 'utf-8' || codePage === 'utf-8' ? encode(text) : encodeLegacy(text, codePage);
}

it('fills in every export as written, or names what it cannot know', { tags: ['slow'] }, () =>
  fc.assert(
    fc.property(exports, async (source) => {
      const { rows, inputs } = buildExport(source);
      const gradebook = await load(writeExport(source, rows, 0), codePageOf(source));
      const choices = source.format === 'moodle-gradebook' ? { maxGrade: source.max } : {};
      const { plan, bytes, commentsNotWritten } = fill(gradebook, inputs, choices);
      // An unknown word for “no” is asked for.
      const isAskable = source.language === LANGUAGES.at(-1);
      if (plan.problem !== null) return void expect([plan.problem.setting, isAskable]).toEqual(['lockedValue', true]);
      const asText = (file: Uint8Array): string => Buffer.from(file).toString(source.encoding === 'legacy' ? 'latin1' : 'utf8');
      expect([gradebook.format, asText(bytes)]).toEqual([source.format, asText(writeExport(source, rows, 1))]);
      const reported = new Set(commentsNotWritten.map(({ student }) => student));
      expect(reported.size).toBe(inputs.filter(({ mark }) => !asText(bytes).includes(mark.comment)).length);
    }),
    { numRuns: 120 },
  ),
);

it('reads or refuses a damaged file, and filling in nothing changes nothing', () => {
  const insertion = fc.constantFrom('', '"', ',', ';', ':', '\n', '\r', '1', '(x)', '\0', 'student,answer points\n');
  const damages = fc.array(fc.tuple(fc.nat(), fc.nat(30), insertion), { minLength: 1, maxLength: 3 });
  return fc.assert(
    fc.property(exports, damages, async (source, edits) => {
      const { rows, inputs } = buildExport(source);
      const bytes = [...writeExport(source, rows, 0)];
      for (const [at, length, text] of edits) bytes.splice(at % bytes.length, length, ...encode(text));
      const file = await loadCsvFile(Uint8Array.from(bytes), 'g.csv');
      const marks = file.ok ? withEncoding(file.value, codePageOf(source), '') : file;
      if (marks.ok) readMarksFile(marks.value, 4);
      const gradebook = await load(Uint8Array.from(bytes), codePageOf(source)).catch(
        (error: unknown) => void expect(error).toBeInstanceOf(UserFacingError),
      );
      if (gradebook === undefined) return;
      const { filled, plan, maxGrade } = fill(gradebook, inputs);
      expect(filled.filter(({ grade }) => !(grade >= 0 && grade <= maxGrade))).toEqual([]);
      if (plan.column.index < gradebook.header.cells.length)
        expect(Buffer.compare(fill(gradebook, []).bytes, gradebook.document.bytes)).toBe(0);
    }),
    { numRuns: 80 },
  );
});
