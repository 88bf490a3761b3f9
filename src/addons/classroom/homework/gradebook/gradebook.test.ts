import { describe, expect, it } from 'vitest';
import { findGradeColumn, fillGradebook } from './fill-gradebook.ts';
import { parseGrade } from './csv-document.ts';
import { breakdownHtml, ASSIGNMENT, csvFile, encode, fill, load, read, submission } from './gradebook-testing.ts';
import { readGradebook } from './read-gradebook.ts';
import { NO_MARK, scoreClass, type ScoreInput } from './scores.ts';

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
  it.each([ADA.mark, NO_MARK])('gets no grade for a run that cannot be graded, with the mark %j', (mark) => {
    const grade = { ...ADA.grade, verdict: 'refused' as const, goals: [], why: 'The run forks early.' };
    expect(fill(WORKSHEET, [{ ...ADA, grade, mark }])).toMatchObject({ text: WORKSHEET, skipped: [{ why: grade.why }] });
  });

  it('lists each grade of 0 that Moodle does not have yet, with the grade that would stay', () => {
    const zeros = [submission('Ada Lovelace', '11'), submission('Ben Müller', '12')].map((input) => ({
      ...input,
      grade: { ...input.grade, goals: [] },
    }));
    const { zeroGrades, text } = fill(WORKSHEET, zeros, { replace: true });
    expect(zeroGrades).toEqual([
      { student: 'Ada Lovelace', earlierGrade: null },
      { student: 'Ben Müller', earlierGrade: '80.00' },
    ]);
    expect([fill(text, zeros).zeroGrades, fill(moodleGradebook(['Ada,Lovelace']), zeros).zeroGrades]).toEqual([[], []]);
  });

  it('tells namesakes apart in its lists', () =>
    expect(fill(WORKSHEET.replace('Dana Öz', 'Ada Lovelace'), [ADA])).toMatchObject({
      filled: [{ student: 'Ada Lovelace (Participant 11)' }],
      withoutSubmission: ['Ben Müller', 'Cem Kaya', 'Ada Lovelace (Participant 14)'],
    }));

  it('lists each namesake whose comment is not written', () => {
    const namesakes = [ADA, submission('Ada Lovelace', '14', MARKED)];
    const { commentsNotWritten } = fill(WORKSHEET.replace('Dana Öz', 'Ada Lovelace'), namesakes, { feedbackIndex: null });
    expect(commentsNotWritten.map(({ student }) => student)).toEqual(['Ada Lovelace (Participant 11)', 'Ada Lovelace (Participant 14)']);
  });

  it('changes only in the grade and feedback cells of matched students', () => {
    const result = fill(WORKSHEET, [ADA, submission('Ben Müller', '12'), submission('Cem Kaya', '13'), submission('Eve Stray', '99')]);
    expect(result.text).toBe(
      WORKSHEET.replace('grading",,100', 'grading",62.50,100').replace(
        'AM",-,',
        `AM",-,"${breakdownHtml(2, '')}<br>=Gut, aber a &#60; b<br>Ö"`,
      ),
    );
    expect(result).toMatchObject({ notInGradebook: ['Eve Stray'], withoutSubmission: ['Dana Öz'] });
    expect(result.skipped.map(({ why }) => why)).toEqual([
      expect.stringContaining('already has the grade 80.00'),
      'The grade is locked in Moodle.',
    ]);
  });

  it('replaces a grade on request, and keeps the feedback if there is no comment', () =>
    expect(fill(WORKSHEET, [submission('Ben Müller', '12')], { replace: true }).text).toBe(WORKSHEET.replace('80.00', '37.50')));

  it('adds a comment to its own list of points, and updates that list only on request', () => {
    const withMark = (points: number, comment = ''): ScoreInput[] => [{ ...ADA, mark: { ...NO_MARK, points, comment } }];
    const { text } = fill(WORKSHEET, withMark(2));
    expect(fill(text, withMark(2, 'Good')).text).toContain(`${breakdownHtml(2, '')}<br>Good`);
    expect(fill(text, withMark(3)).text).toBe(text);
    expect(fill(text, withMark(3), { replace: true }).text).toContain(breakdownHtml(3, ''));
  });

  it('is read in another language, with decimal commas, a workflow column and CRLF', () => {
    const german = [
      'ID,"Vollständiger Name",E-Mail-Adresse,Status,Bewertung,Bestwertung,Workflow,"Bewertung kann geändert werden","Zuletzt geändert (Abgabe)","Texteingabe online","Zuletzt geändert (Bewertung)"',
      'Teilnehmer/in11,"Ada Lovelace",ada@example.edu,Abgegeben,,"10,00",Unbewertet,Ja,-,Text,-',
      '',
    ].join('\r\n');
    expect(fill(german, [ADA]).text).toBe(german.replace('Abgegeben,', 'Abgegeben,"6,25"'));
  });

  it('keeps the bytes of a legacy code page, and writes only ASCII into it', async () => {
    const legacy = (text: string): Uint8Array => Uint8Array.from(text.slice(1), (character) => character.charCodeAt(0));
    const expected = WORKSHEET.replace('grading",,100', 'grading",62.50,100').replace(
      'AM",-,',
      `AM",-,"${breakdownHtml(2, '')}<br>=Gut, aber a &#60; b<br>&#214;"`,
    );
    expect(fill(await load(legacy(WORKSHEET), 'windows-1252'), [ADA])).toMatchObject({
      bytes: legacy(expected),
      withoutSubmission: ['Ben Müller', 'Cem Kaya', 'Dana Öz'],
    });
  });

  it('is read in a code page only if that is chosen and fits', async () => {
    const bytes = Buffer.from(WORKSHEET.slice(1).replace('Ben', '\x8aimon'), 'latin1');
    await expect(load(bytes)).rejects.toThrow('g.csv is not UTF-8 text. Choose its encoding');
    await expect(load(bytes, 'euc-kr')).rejects.toThrow('g.csv is not euc-kr text. Choose its encoding');
    expect(fill(await load(bytes, 'windows-1252'), [ADA]).withoutSubmission).toContain('Šimon Müller');
  });

  it('is converted from UTF-16', async () =>
    expect(fill(await load(Buffer.from(WORKSHEET, 'utf16le')), [ADA]).text).toBe(fill(WORKSHEET, [ADA]).text));

  it('matches anonymous participants by number', () => {
    const blind =
      'Identifier,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\nParticipant 11,Submitted,,8.00,Yes,-\n';
    expect(fill(blind, [submission('Participant', '11')]).filled).toEqual([{ student: 'Participant 11', grade: 3 }]);
  });

  it('does not give a group’s grade to the participant with the group’s number', () =>
    expect(fill(WORKSHEET, [submission('Group B', '11')])).toMatchObject({ filled: [], notInGradebook: ['Group B'] }));

  it('gets the best of a student’s runs, and no grade while a mark could raise it', () => {
    expect(fill(WORKSHEET, [submission('Ada Lovelace', '11'), ADA]).filled).toEqual([{ student: 'Ada Lovelace', grade: 62.5 }]);
    const unmarked = submission('Ada Lovelace', '11', { answer: 'Why not?' });
    for (const inputs of [[unmarked], [ADA, unmarked]])
      expect(fill(WORKSHEET, inputs)).toMatchObject({
        text: WORKSHEET,
        unmarked: ['Ada Lovelace'],
        skipped: [{ student: 'Ada Lovelace' }],
      });
    expect(fill(WORKSHEET, [unmarked, { ...ADA, mark: { ...NO_MARK, points: 4 } }]).filled).toMatchObject([{ grade: 87.5 }]);
  });

  describe('with a run that must be marked by hand', () => {
    const manual: ScoreInput = { ...ADA, grade: { ...ADA.grade, verdict: 'manual', goals: [], why: 'The run is old.' } };

    it.each([
      ['with a marked answer', [manual]],
      ['after a run with some points', [ADA, manual]],
      ['after a refused run', [submission('Ada Lovelace', '11', { grade: { ...ADA.grade, verdict: 'refused' } }), manual]],
    ])('stays as it is, and lists the student: %s', (_, inputs) =>
      expect(fill(WORKSHEET, inputs, { replace: true })).toMatchObject({
        text: WORKSHEET,
        skipped: [{ student: 'Ada Lovelace', why: 'Mark by hand. The run is old.' }],
      }),
    );

    it('gets the grade of another run that has full points', () => {
      const goals = ASSIGNMENT.goals.map((goal) => ({ goal, event: 5, at: 5 }));
      const full = { ...ADA, grade: { ...ADA.grade, goals }, mark: { ...NO_MARK, points: 4 } };
      expect(fill(WORKSHEET, [manual, full]).filled).toEqual([{ student: 'Ada Lovelace', grade: 100 }]);
    });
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
    expect(result.text).toBe(GRADEBOOK.replace(/(?<=(ada|kim2)@example.edu,)-,-,/g, `6.00,-,${breakdownHtml()}`));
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
    expect(fillGradebook(gradebook, scores, { ...fill(gradebook, []).plan, maxGrade: 20 }).report.filled).toEqual([]);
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

  it('does not check an ID against a row that is only suggested', () => {
    const similar = submission('Ben Muller', '', { variantId: '777' });
    expect(fill(WORKSHEET, [ada, similar]).suggested).toEqual(['', 'Ben Müller']);
    expect(checks([ada, similar], WORKSHEET)).toEqual(['verified 3', 'unverified 3']);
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
    ['Vorname,Nachname,Aufgabe: Lab (Punkte),Zuletzt geladen\nIda,Berg,-,\n', 'no download times in its last column, “Zuletzt geladen”'],
    [WORKSHEET.slice(0, 200), 'not closed'],
    [WORKSHEET.replaceAll('100.00', '"Fail\nPass"'), 'not with a scale'],
    [WORKSHEET.replaceAll('100.00', '0.00'), 'graded with points'],
    ['PK\x03\x04\x14\0', 'Save it as CSV in UTF-8, or as .xlsx'],
    ['a;'.repeat(2_000), 'more columns than the limit of 2,000'],
  ])('names the cause of an unusable file (%#)', (text, cause) => expect(load(encode(text))).rejects.toThrow(cause));

  it.each([
    [',Last downloaded from this course', ','],
    [',Last downloaded from this course', ',5 January'],
    ['', ''],
  ])('reads an English Moodle gradebook without download times (%#)', (header, cell) => {
    const rows = [`First name,Last name,Email address,Assignment: Lab (Real)${header}`, `Ida,Berg,ida@example.org,-${cell}`, 'Total,,,0'];
    expect(readGradebook(csvFile(rows.join('\n')))).toMatchObject({
      value: { format: 'moodle-gradebook', students: [{ name: 'Ida Berg', identifier: 'ida@example.org' }], columns: [{ index: 3 }] },
    });
  });

  it('names the limits on bytes and rows', { tags: ['slow'] }, async () => {
    await expect(load(new Uint8Array(10_000_001))).rejects.toThrow('limit of 10,000,000 bytes');
    const sheets = [{ name: 'Sheet', bytes: encode('a\n'.repeat(200_001)) }];
    expect(readGradebook({ ...csvFile(''), sheets })).toMatchObject({ error: 'g.csv has more rows than the limit of 200,000.' });
  });

  it.each([
    ['10.000', '', 10],
    ['100,000', '', 100],
    ['1,000', ',', 1000],
    ['0,125', ',', 0.125],
    ['1 000,50', '', 1000.5],
    ['1,000.125', '', 1000.125],
    ['10۔50', '', 10.5],
    ['1.2.3', '', null],
  ])('reads %s with the group sign %j as %s', (cell, groupSign, value) => expect(parseGrade(cell, groupSign)).toBe(value));
});

/** An English Moodle gradebook. Each student is `first name,last name`, optionally followed by the cells of the item. */
const moodleGradebook = (students: readonly string[], types = ['Real', 'Feedback']): string =>
  [
    `Email address,First name,Last name,${types.map((type) => `Assignment: Homework 1 (${type})`).join()},Time`,
    ...students.map((cells, i) => `u${i}@example.edu,${cells}${cells.split(',').length === 2 ? ',-,' : ''},1772366400`),
  ].join('\n');

describe('names', () => {
  const filledNames = (students: readonly string[], inputs: readonly ScoreInput[]): readonly string[] =>
    fill(moodleGradebook(students), inputs).filled.map(({ student }) => student);

  it('that differ in an accent are only suggested, until the teacher assigns the row', () => {
    const gradebook = read(moodleGradebook(['Hùng,Nguyễn']));
    const inputs = [submission('Hưng Nguyễn', '12')];
    expect(fill(gradebook, inputs)).toMatchObject({ filled: [], suggested: ['Hùng Nguyễn'] });
    expect(fill({ ...gradebook, assignedRows: new Map([[inputs[0]!.owner, 0]]) }, inputs).filled).toHaveLength(1);
    expect(fill({ ...gradebook, assignedRows: new Map([[inputs[0]!.owner, -1]]) }, inputs).suggested).toEqual(['']);
  });

  it('need no confirmation if the ID in the run agrees', () =>
    expect(filledNames(['José,García'], [submission('', '', { variantId: 'u0' }, 'Jose Garcia')])).toEqual(['José García']));

  it('do not let an inexact name follow the ID of another student', () =>
    expect(filledNames(['José,García', 'Kim,Lee'], [submission('', '', { variantId: 'u1' }, 'Jose Garcia')])).toEqual([]));

  it('are read in the order that the rest of the class has', () => {
    const inputs = [submission('Ada Lovelace', '1'), submission('Alan Turing', '2'), submission('Martin Thomas', '3')];
    expect(filledNames(['Ada,Lovelace', 'Alan,Turing', 'Thomas,Martin'], inputs)).toEqual(['Ada Lovelace', 'Alan Turing']);
    expect(filledNames(['Ada,Lovelace', 'Thomas,Martin', 'Martin,Thomas'], inputs)).toEqual(['Ada Lovelace', 'Martin Thomas']);
  });

  it.each(['Lovelace, Ada', 'ada-lovelace', 'AdaLovelace'])('may be typed as %s', (name) =>
    expect(filledNames(['Ada,Lovelace'], [submission(name, '')])).toEqual(['Ada Lovelace']),
  );

  it('may be written family name first by the platform', () =>
    expect(filledNames(['Ada,Lovelace'], [submission('Lovelace, Ada', '1')])).toEqual(['Ada Lovelace']));

  it('give way to the teacher’s choice between namesakes', () => {
    const kims = [submission('Kim Lee', '1', { name: 'Kim 1' }), submission('Kim Lee', '2', { name: 'Kim 2' })];
    const gradebook = read(moodleGradebook(['Kim,Lee']));
    expect(fill(gradebook, kims).skipped).toHaveLength(1);
    expect(fill({ ...gradebook, assignedRows: new Map([[kims[1]!.owner, 0]]) }, kims)).toMatchObject({
      skipped: [],
      notInGradebook: ['Kim 1'],
    });
  });
});

describe('download times', () => {
  const withTime = (cell: string): string => moodleGradebook(['Ada,Lovelace', 'Kim,Lee']).replace(/\d+$/, cell);
  const problemOf = (file: string): string | undefined => fill(file, [ADA], { maxGrade: 8 }).plan.problem?.message;

  it.each([
    ['', 'an empty cell'],
    ['5 January', '“5 January” instead of a time in seconds'],
    ['"1,772,366,400"', '“1,772,366,400” instead of a time in seconds'],
    ['1740900000', 'a time that is more than a year old'],
    ['1775000000', 'a time in the future'],
  ])('are refused if one is %j', (cell, fault) =>
    expect(problemOf(withTime(cell))).toContain(`its column “Time” has ${fault}. Download the gradebook again`),
  );

  it('are refused if only their header is left', () =>
    expect(problemOf(withTime('').replace('Time', 'Last downloaded from this course').replace('1772366400', ''))).toContain(
      'an empty cell',
    ));

  it.each([
    ['within the past year', withTime('1741000000')],
    ['with decimals from a spreadsheet', withTime('1772366400.00')],
    ['without their column', withTime('1').replace(/,(Time|\d+)$/gm, '')],
    ['for a new grade item', withTime('').replaceAll('Homework', 'Essay')],
  ])('are accepted %s, as Moodle accepts them', (_, file) => expect(problemOf(file)).toBeUndefined());
});

it('gives no grade for a mark above the maximum, unless the maximum is 0', () => {
  const excess = { ...ADA, mark: { ...NO_MARK, points: 4.5 } };
  expect(fill(WORKSHEET, [excess])).toMatchObject({ text: WORKSHEET, skipped: [{ why: expect.stringContaining('exceeds the maximum') }] });
  expect(scoreClass([excess], { ...ASSIGNMENT, answerPoints: 0 }, null)).toMatchObject([{ points: 3, pendingPoints: 0 }]);
});

describe('the maximum', () => {
  it('of a new Moodle column is 100, and its comments are reported', () =>
    expect(fill(moodleGradebook(['Ada,Lovelace']).replaceAll('Homework', 'Optional Homework'), [ADA])).toMatchObject({
      filled: [{ grade: 62.5 }],
      commentsNotWritten: [{ student: 'Ada Lovelace', why: 'Moodle imports feedback only for an item that exists.' }],
    }));

  it('follows from the percentages', () =>
    expect(fill(moodleGradebook(['Ada,Lovelace,-,-', 'Kim,Lee,3.33,66.67 %'], ['Real', 'Percentage']), [ADA]).maxGrade).toBe(5));

  it.each([
    ['an empty Moodle column', moodleGradebook(['Ada,Lovelace'])],
    ['a Moodle column without percentages', moodleGradebook(['Ada,Lovelace', 'Kim,Lee,2.00,'])],
    ['extra credit in Canvas', 'Student,ID,Section,Homework 1 (8)\nPoints Possible,,,0\nAda,1,A,'],
    ['a new Canvas column without points possible', 'Student,ID,Section,Essay (8)\nAda,1,A,'],
  ])('is asked for in %s', (_, file) => {
    expect([fill(file, []).plan.problem?.setting, fill(file, [], { maxGrade: 100 }).plan.problem]).toEqual(['maxGrade', null]);
  });

  it('is not exceeded by a choice or by rounding', () => {
    expect(fill(WORKSHEET, [], { maxGrade: 101 }).plan.problem?.message).toContain('maximum of 100');
    const gradebook = read(WORKSHEET.replaceAll('100.00', '6.667'));
    const scores = scoreClass([ADA], { ...ASSIGNMENT, points: [0, 1], answerPoints: 0 }, gradebook);
    expect(fillGradebook(gradebook, scores, { ...fill(gradebook, []).plan, maxGrade: 6.667 }).report.filled).toMatchObject([
      { grade: 6.66 },
    ]);
  });
});

it('gives the reason for each comment that it does not write', () => {
  const commented = (name: string, id: string, comment: string, points = 0): ScoreInput =>
    submission(name, id, { mark: { ...NO_MARK, points, comment } });
  const inputs = [
    commented('Ada L', '1', 'First'),
    commented('Ada L', '1', 'Best', 4),
    commented('Kim L', '2', 'New'),
    commented('Eve', '3', 'Lost'),
  ];
  expect(fill(moodleGradebook(['Ada,L', 'Kim,L,-,Old']), inputs).commentsNotWritten).toEqual([
    { student: 'Ada L', why: 'Another run of this student counts.' },
    { student: 'Kim L', why: 'The gradebook already has feedback.' },
    { student: 'Eve', why: 'The submission is not matched to a student.' },
  ]);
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

  it.each([
    [
      'Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)',
      'Participant 11,Ada Lovelace,Done,X,8,Yes,-',
    ],
    ['Student,ID,Section,Homework 1 (8)\nPoints Possible,,,8', 'Ada Lovelace,11,A,X'],
    ['Vorname,Nachname,E-Mail,Aufgabe: Homework 1 (Punkte),Aufgabe: Homework 1 (Rückmeldung),Zeit', 'Ada,Lovelace,a@b.edu,X,,1772366400'],
  ])('may have their columns reversed: %s', (header, row) => {
    const reversed = `${header}\n${row}`.replace(/.+/g, (line) => line.split(',').reverse().join());
    expect(fill(reversed.replace('X', '-'), [submission('Ada Lovelace', '11')]).text).toBe(
      reversed.replace(',,X', `,${breakdownHtml()},X`).replace('X', '3.00'),
    );
  });

  it('may start with user names like identifiers, and have a column after the export time', () =>
    expect(read('Login,Vorname,Nachname,Nummer,E-Mail,Test (Punkte),Zeit,Bonus\ns1,Ada,Lovelace,7,a@b.edu,-,1772445600,2')).toMatchObject({
      format: 'moodle-gradebook',
      students: [{ name: 'Ada Lovelace', ids: ['s1', '7', 'a@b.edu', 'a'] }],
    }));

  it('may have full-width parentheses', () => {
    const moodle = read('First name,Last name,ID number,Paxos （Real）,Paxos （Feedback）,Last downloaded\nAda,Lovelace,7,-,,1772445600');
    expect([moodle.columns, findGradeColumn(moodle, 'Paxos')]).toMatchObject([[{ index: 3, feedbackIndex: 4 }], { index: 3 }]);
    expect(read('Student,ID,Section,Quiz （7）\nPoints Possible,,,5.00E+00\nAda,1,A,').columns).toMatchObject([{ max: 5 }]);
  });
});

it.each([undefined, ',' as const])('writes a decimal comma only into an existing Moodle column (chosen sign: %s)', (decimalSign) => {
  const german = 'Vorname;Nachname;E-Mail;Test: Quiz (Punkte);Zeit\nAda;Lovelace;ada@example.edu;7,50;1772366400';
  expect(fill(german, [ADA], { decimalSign }).text).toMatch(/;7,50;1772366400;62\.50$/);
  expect(fill(german.replace('Quiz', 'Homework 1'), [ADA], { decimalSign, replace: true }).text).toContain(';5,00;');
});
