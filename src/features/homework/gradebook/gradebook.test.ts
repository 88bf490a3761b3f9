import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { unwrapOrReject } from '../../../runtime/host/handler-context.ts';
import { fillGradebook, findGradeColumn, listGradeColumns, type FillOptions, type FillReport } from './fill-gradebook.ts';
import { readGradebook, type Gradebook } from './read-gradebook.ts';
import { NO_MARK, scoreClass, type ScoreInput } from './scores.ts';

const ASSIGNMENT = { title: 'Homework 1', question: '', goals: ['leader', 'gap'], by: null, points: [1, 3], answerPoints: 4 };

/** A student who reached only the second goal, which gives 3 of 8 points. */
function submission(student: string, studentId: string, rest: Partial<ScoreInput> = {}, author = student): ScoreInput {
  const goals = [null, 5].map((event) => ({ goal: '', event, at: event }));
  const grade = { author, verdict: 'failed' as const, acts: 1, goals, why: '' };
  return {
    name: student || author,
    student,
    studentId,
    studentKey: studentId || student,
    variantId: '',
    answer: '',
    mark: NO_MARK,
    grade,
    ...rest,
  };
}

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const read = (file: string | Uint8Array): Gradebook =>
  unwrapOrReject(readGradebook(typeof file === 'string' ? encode(file) : file, 'g.csv'));

function fill(
  file: string | Uint8Array,
  inputs: readonly ScoreInput[],
  options: Partial<FillOptions> = {},
): FillReport & { text: string; bytes: Uint8Array } {
  const gradebook = read(file);
  const column = findGradeColumn(gradebook, ASSIGNMENT.title) ?? listGradeColumns(gradebook, ASSIGNMENT.title).at(-1)!;
  const { bytes, report } = fillGradebook(gradebook, scoreClass(inputs, ASSIGNMENT, gradebook), {
    column,
    replace: false,
    maxGrade: null,
    ...options,
  });
  return { ...report, bytes, text: new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes) };
}

const WORKSHEET = `\uFEFFIdentifier,"Full name","ID number","Email address",Status,Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Last modified (grade)","Feedback comments"
"Participant 11","Ada Lovelace",0042,ada@example.edu,"Submitted for grading",,100.00,Yes,"Monday, 2 March 2026, 9:00 AM",-,
"Participant 12","Ben Müller",0043,ben@example.edu,"Submitted for grading",80.00,100.00,Yes,-,"Monday, 2 March 2026, 9:30 AM","Old, ""quoted""
feedback"
"Participant 13","Cem Kaya",0044,cem@example.edu,"No submission",,100.00,No,-,-,
"Participant 14","Dana Öz",0045,dana@example.edu,"No submission",,100.00,Yes,-,-,
`;
const MARKED = { answer: 'Because.', mark: { ...NO_MARK, points: 2, comment: '=Gut, aber a < b\nÖ' } };
const ADA = submission('Ada Lovelace', '11', MARKED);

describe('a Moodle grading worksheet', () => {
  it('changes only in the grade and feedback cells of matched students', () => {
    const result = fill(WORKSHEET, [ADA, submission('Ben Müller', '12'), submission('Cem Kaya', '13'), submission('Eve Stray', '99')]);
    expect(result.text).toBe(
      WORKSHEET.replace('grading",,100', 'grading",62.50,100').replace('AM",-,', 'AM",-,"&#61;Gut, aber a &#60; b<br>Ö"'),
    );
    expect(result).toMatchObject({ notInGradebook: ['Eve Stray'], withoutSubmission: ['Dana Öz'] });
    expect(result.skipped.map(({ why }) => why)).toEqual([
      expect.stringContaining('already has the grade 80.00'),
      'The grade is locked in Moodle.',
    ]);
  });

  it('replaces a grade on request, and keeps the feedback if there is no comment', () =>
    expect(fill(WORKSHEET, [submission('Ben Müller', '12')], { replace: true }).text).toBe(WORKSHEET.replace('80.00', '37.50')));

  it('is read in another language, with decimal commas, a workflow column and CRLF', () => {
    const german = [
      'ID,"Vollständiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,Workflow,"Bewertung kann geändert werden","Zuletzt geändert (Abgabe)","Texteingabe online","Zuletzt geändert (Bewertung)"',
      'Teilnehmer/in11,"Ada Lovelace",ada@example.edu,Abgegeben,,"10,00",Unbewertet,Ja,-,Text,-',
      '',
    ].join('\r\n');
    expect(fill(german, [ADA]).text).toBe(german.replace('Abgegeben,', 'Abgegeben,"6,25"'));
  });

  it('keeps the bytes of a legacy code page, and writes only ASCII into it', () => {
    const legacy = (text: string): Uint8Array => Uint8Array.from(text.slice(1), (character) => character.charCodeAt(0));
    const expected = WORKSHEET.replace('grading",,100', 'grading",62.50,100').replace(
      'AM",-,',
      'AM",-,"&#61;Gut, aber a &#60; b<br>&#214;"',
    );
    expect(fill(legacy(WORKSHEET), [ADA])).toMatchObject({
      bytes: legacy(expected),
      withoutSubmission: ['Ben Müller', 'Cem Kaya', 'Dana Öz'],
    });
  });

  it('is converted from UTF-16', () => expect(fill(Buffer.from(WORKSHEET, 'utf16le'), [ADA]).text).toBe(fill(WORKSHEET, [ADA]).text));

  it('matches anonymous participants by number', () => {
    const blind =
      'Identifier,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\nParticipant 11,Submitted,,8.00,Yes,-\n';
    expect(fill(blind, [submission('Participant', '11')]).filled).toEqual([{ student: 'Participant 11', grade: 3 }]);
  });

  it('does not give a group’s grade to the participant with the group’s number', () =>
    expect(fill(WORKSHEET, [submission('Group B', '11')])).toMatchObject({ filled: [], notInGradebook: ['Group B'] }));

  it('gets the best of a student’s runs, and reports an unmarked answer', () => {
    expect(fill(WORKSHEET, [submission('Ada Lovelace', '11'), ADA]).filled).toEqual([{ student: 'Ada Lovelace', grade: 62.5 }]);
    expect(fill(WORKSHEET, [submission('Ada Lovelace', '11', { answer: 'Because.' })]).unmarked).toEqual(['Ada Lovelace']);
  });
});

describe('a Moodle gradebook', () => {
  const GRADEBOOK = `"First name","Last name","ID number",Institution,"Email address","Assignment: Homework 1 (Real)","Assignment: Homework 1 (Percentage)","Assignment: Homework 1 (Feedback)","Course total (Real)","Last downloaded from this course"
Ada,Lovelace,42,Uni,ada@example.edu,-,-,,-,1772442000
Kim,Lee,43,Uni,kim1@example.edu,-,-,,-,1772442000
Kim,Lee,44,Uni,kim2@example.edu,-,-,,-,1772442000
`;
  it('offers only the columns that hold points', () =>
    expect(read(GRADEBOOK).columns).toMatchObject([{ index: 5, max: null, feedbackIndex: 7 }]));

  it('matches by name, and namesakes only by the ID in the run', () => {
    const kims = [submission('Kim Lee', '21', { variantId: 'kim2' }), submission('Kim Lee', '22', { name: 'Kim Lee (22)' })];
    const result = fill(GRADEBOOK, [submission('Ada Lovelace', '43'), ...kims], { maxGrade: 16 });
    expect(result.text).toBe(
      GRADEBOOK.replace('ada@example.edu,-', 'ada@example.edu,6.00').replace('kim2@example.edu,-', 'kim2@example.edu,6.00'),
    );
    expect(result.notInGradebook).toEqual(['Kim Lee (22)']);
  });
});

describe('a Canvas gradebook', () => {
  const CANVAS = `Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7),Homework 1 (8),Current Score (2026)
,,,,,,Manual Posting,
    Points Possible,,,,,5.00,20.00,(read only)
"Lovelace, Ada",11,0042,ada,A,4.00,,80.00
"Müller, Ben",12,0043,ben,A,,EX,
"Kaya, Cem",13,0044,cem,A,,N/A,
`;
  const CLASS = [submission('lovelaceada', '11'), submission('mullerben', '12'), submission('kayacem', '13')];

  it('is scaled to the points possible, and keeps excused students even with replace', () => {
    expect(read(CANVAS).columns.map(({ header }) => header)).toEqual(['Quiz (7)', 'Homework 1 (8)']);
    expect(fill(CANVAS, CLASS, { replace: true }).text).toBe(CANVAS.replace('4.00,,', '4.00,7.50,'));
  });

  it('does not give a grade to a namesake with another user ID', () =>
    expect(fill(CANVAS, [submission('lovelaceada', '99'), ...CLASS.slice(1)])).toMatchObject({
      filled: [],
      notInGradebook: ['lovelaceada'],
    }));

  it('gets no zeros from an assignment without points', () => {
    const gradebook = read(CANVAS);
    const scores = scoreClass(CLASS, { ...ASSIGNMENT, points: [0, 0], answerPoints: 0 }, gradebook);
    expect(fillGradebook(gradebook, scores, { column: gradebook.columns[1]!, replace: true, maxGrade: null }).report.filled).toEqual([]);
  });

  it('keeps semicolons and decimal commas', () => {
    const european = CANVAS.replace(/,(?! )/g, ';').replaceAll('.00', ',00');
    expect(fill(european, CLASS).text).toBe(european.replace('4,00;;', '4,00;7,50;'));
  });

  it('gets a new column if no column is named like the assignment', () => {
    const lines = fill(CANVAS.replace('Homework 1', 'Essay'), CLASS.slice(0, 1)).text.split('\n');
    expect(lines.map((line) => line.split(',').at(-1))).toEqual(['Homework 1', '', '8.00', '3.00', '', '', '']);
    expect(lines[4]).toBe('"Müller, Ben",12,0043,ben,A,,EX,,');
  });

  it('is read after a spreadsheet has formatted its IDs and added a total', () => {
    const formatted = `${CANVAS.replace('11,0042', '11.0,"40,042"').replace('Points Possible', 'Points\u00a0Possible')}Total,,,,,4.00,,\n`;
    const { students, columns } = read(formatted);
    expect([students.length, students[0]!.platformId, students[0]!.ids, columns[1]!.max]).toEqual([3, '11', ['11', '40042', 'ada'], 20]);
  });

  it('may have separate name columns', () => {
    const split = 'LastName,FirstName,ID,SIS Login ID,Section,Homework 1 (8)\n    Points Possible,,,,,"1,000.00"\nLovelace,Ada,11,ada,A,\n';
    expect(fill(split, [submission('', '', {}, 'Ada Lovelace')]).filled).toEqual([{ student: 'Lovelace, Ada', grade: 375 }]);
  });
});

describe('the check of student IDs', () => {
  const checks = (inputs: readonly ScoreInput[], file: string | null): readonly string[] =>
    scoreClass(inputs, ASSIGNMENT, file === null ? null : read(file)).map(({ idCheck, points }) => `${idCheck} ${points}`);
  const ada = submission('Ada Lovelace', '11', { variantId: '42' });
  const copy = (author: string, mark = NO_MARK): ScoreInput => submission('Ben Müller', '12', { variantId: '42', mark }, author);

  it('rejects another student’s ID, even if that student has not submitted', () => {
    expect(checks([ada, copy('Ben Müller')], WORKSHEET)).toEqual(['verified 3', 'rejected null']);
    expect(checks([copy('Ben Müller')], WORKSHEET)).toEqual(['rejected null']);
  });

  it('rejects an invented ID, unless the gradebook lacks the kind of ID that the class uses', () => {
    const invented = submission('Ben Müller', '12', { variantId: '777' });
    expect(checks([ada, invented], WORKSHEET)).toEqual(['verified 3', 'rejected null']);
    expect(checks([{ ...ada, variantId: '778' }, invented], WORKSHEET)).toEqual(['unverified 3', 'unverified 3']);
  });

  it('passes neither run with a shared ID without a gradebook, unless the names tell the owner', () => {
    expect(checks([ada, copy('Ben Müller')], null)).toEqual(['rejected null', 'rejected null']);
    expect(checks([ada, copy('Ada Lovelace')], null)).toEqual(['unverified 3', 'rejected null']);
  });

  it('yields to the teacher', () => expect(checks([copy('Ben', { ...NO_MARK, idAccepted: true })], WORKSHEET)).toEqual(['accepted 3']));
});

describe('the reader', () => {
  it.each([
    ['a,b,c,d\n1,2,3,4\n', 'is not a gradebook'],
    [WORKSHEET.slice(0, 200), 'not closed'],
    [WORKSHEET.replaceAll('100.00', '"Fail\nPass"'), 'not with a scale'],
    ['PK\x03\x04', 'Export it as CSV'],
  ])('names the cause of an unusable file (%#)', (text, cause) =>
    expect(readGradebook(encode(text), 'g.csv')).toMatchObject({ error: expect.stringContaining(cause) }),
  );

  it('never throws on a damaged file, and filling in nothing changes nothing', () => {
    const edit = fc.tuple(fc.nat(WORKSHEET.length), fc.nat(20), fc.constantFrom('', '"', ',', ';', '\n', '\r', '1', '(x)'));
    fc.assert(
      fc.property(edit, ([at, length, text]) => {
        const damaged = encode(WORKSHEET.slice(0, at) + text + WORKSHEET.slice(at + length));
        if (readGradebook(damaged, 'g.csv').ok) expect(fill(damaged, []).bytes).toEqual(damaged);
      }),
      { seed: 1 },
    );
  });
});

describe('files that a spreadsheet has changed', () => {
  const worksheet = (grade: string, max: string): string =>
    `Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)
Participant 1,Ada,Submitted,,100.00,Yes,-
Participant 2,Ben,Submitted,${grade},${max},Yes,-`;

  it.each(['100', '1.00E+02', '１００'])('may write the maximum grade as %s', (max) =>
    expect(read(worksheet('', max)).columns).toMatchObject([{ max: 100 }]),
  );

  it.each([
    ['n/a', '100.00', 'has “n/a” in the column “Grade” of Participant 2'],
    ['', '#REF!', 'has “#REF!” in the column “Maximum grade” of Participant 2'],
  ])('are rejected with the cell that is wrong: %j, %j', (grade, max, problem) =>
    expect(() => read(worksheet(grade, max))).toThrow(problem),
  );

  it('may have full-width parentheses', () => {
    const moodle = read('First name,Last name,ID number,Paxos （Real）,Paxos （Feedback）,Last downloaded\nAda,Lovelace,7,-,,1772445600');
    expect([moodle.columns, findGradeColumn(moodle, 'Paxos')]).toMatchObject([[{ index: 3, feedbackIndex: 4 }], { index: 3 }]);
    expect(read('Student,ID,Section,Quiz （7）\nPoints Possible,,,5.00E+00\nAda,1,A,').columns).toMatchObject([{ max: 5 }]);
  });
});
