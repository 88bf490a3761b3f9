import { describe, expect, it } from 'vitest';
import { withNotation } from '../../../../base/index.ts';
import { toLatex } from '../../../../core/print/to-latex.ts';
import type { PrintBlock, PrintSection } from '../../../../core/print/document.ts';
import { parseXml, type XmlElement } from '../../handouts/model/xml-testing.ts';
import { tableFromText } from '../../../tables/model/testing.ts';
import { examCodeOf } from './exam-code.ts';
import { buildAnswerKey, buildExamSheets } from './exam-documents.ts';
import { renderExamMoodleXml } from './exam-moodle.ts';
import { DEFAULT_EXAM, standardQuestions, type ExamRequest, type QuestionSettings } from './exam-request.ts';
import { generateVariants } from './exam.ts';
import { generatePracticeQuestion } from './generate-question.ts';
import { correctOptionOf, listQuestionKinds, type ExamQuestion } from './question.ts';
import { describeShape } from './balanced-options.ts';

const REQUEST: ExamRequest = { ...DEFAULT_EXAM, questions: standardQuestions('raft', 'easy'), variants: 3, seed: 123_456_789 };
const VARIANTS = [...generateVariants(REQUEST)];

describe('variants', () => {
  it('target the same misconception in different tables', () => {
    for (const index of REQUEST.questions.keys()) {
      expect(new Set(VARIANTS.map((variant) => variant[index]!.misconception)).size).toBe(1);
      expect(new Set(VARIANTS.map((variant) => describeShape(variant[index]!))).size).toBe(3);
    }
  });

  it('have the same shape after rows are reordered and terms are renumbered', () => {
    const question = VARIANTS[0]![2]!;
    const rows = [...question.table.rows].reverse().map(({ promised, entries }) => ({
      promised: { node: 0, round: 3 * promised!.round },
      entries: entries.map((entry) => ({ value: null, ballot: { node: 0, round: 3 * entry!.ballot.round } })),
    }));
    const renamed: ExamQuestion = { ...question, table: { ...question.table, rows } };
    expect(describeShape(renamed)).toBe(describeShape(question));
  });

  it('stay the same when more variants are added', { tags: ['slow'] }, () => {
    expect([...generateVariants({ ...REQUEST, variants: 2 })]).toEqual(VARIANTS.slice(0, 2));
  });

  it('target different misconceptions with two questions of one kind', () => {
    const [first, second] = [...generateVariants({ questions: [REQUEST.questions[2]!, REQUEST.questions[2]!], variants: 1, seed: 1 })][0]!;
    expect(first!.misconception).not.toBe(second!.misconception);
  });

  it('differ from the practice questions with the same seed', { tags: ['slow'] }, () => {
    for (const [index, kind] of REQUEST.questions.entries())
      expect(VARIANTS.map((variant) => variant[index]!.table)).not.toContainEqual(generatePracticeQuestion(kind, REQUEST.seed).table);
  });
});

const flatten = (blocks: readonly PrintBlock[]): PrintBlock[] =>
  blocks.flatMap((block) => ('blocks' in block ? flatten(block.blocks) : [block]));
const blocksOf = <K extends PrintBlock['kind']>(section: PrintSection, kind: K): Extract<PrintBlock, { kind: K }>[] =>
  flatten(section.blocks).filter((block): block is Extract<PrintBlock, { kind: K }> => block.kind === kind);

describe('documents', () => {
  it('give students one section for each variant, without answers or the seed', () => {
    const sheets = buildExamSheets(REQUEST, VARIANTS);
    expect(sheets.sections.map((section) => blocksOf(section, 'options').map((block) => block.options))).toEqual(
      VARIANTS.map((variant) => variant.map(({ options }) => options.map((option) => option.text))),
    );
    expect(JSON.stringify(sheets)).not.toMatch(/123456789|correct|misconception|solution/i);
  });

  it('list the correct letters and the seed in the overview, and the seed nowhere else', () => {
    const [overview, ...solutions] = buildAnswerKey(REQUEST, VARIANTS).sections;
    expect(blocksOf(overview!, 'table')[0]!.rows.slice(1)).toEqual(
      VARIANTS.map((variant, index) => [String(index + 1), ...variant.map(({ correctIndex }) => `(${'abcd'[correctIndex]!})`)]),
    );
    expect(JSON.stringify(overview)).toMatch(/seed 123456789 in edition 3.*--edition 3 .*--seed 123456789/);
    expect(JSON.stringify(solutions)).not.toContain('123456789');
    expect(solutions).toHaveLength(3);
  });

  it('give the answer first, then a verdict for each candidate, then the misconceptions', () => {
    const question = VARIANTS[0]![2]!;
    const blocks = flatten(buildAnswerKey(REQUEST, [[question, ...VARIANTS[0]!.slice(1)]]).sections[1]!.blocks);
    const [answer, table, mistake] = blocks.slice(blocks.findIndex((block) => block.kind === 'options') + 1);
    expect(JSON.stringify(answer)).toContain(`Answer: (${'abcd'[question.correctIndex]!}) ${correctOptionOf(question).text}`);
    expect(JSON.stringify(table).match(/Can(not)? win/g)).toHaveLength(5);
    expect(JSON.stringify(mistake)).toMatch(/Why not \([a-d]\)\?.*Misconception: /);
  });
});

describe('the exam code', () => {
  const code = examCodeOf(REQUEST, VARIANTS);

  it('is in the footer of every sheet and of the whole key, and in every Moodle category', () => {
    const sections = [buildExamSheets, buildAnswerKey].flatMap((build) => build(REQUEST, VARIANTS).sections);
    expect(sections.map(({ footer }) => /^Exam code ([\dA-F]{6}),/.exec(footer!)?.[1])).toEqual(Array(7).fill(code));
    expect(renderExamMoodleXml(REQUEST, VARIANTS).split(`exam code ${code})`)).toHaveLength(6);
  });

  it('depends on neither the title, the format, the seed as such, nor the answers', () => {
    const request: ExamRequest = { ...REQUEST, title: 'Other', format: 'latex', paper: 'letter', seed: 1 };
    const withoutAnswers = VARIANTS.map((variant) => variant.map((question) => ({ ...question, correctIndex: 0, solution: [] })));
    expect(examCodeOf(request, withoutAnswers)).toBe(code);
  });

  it('changes with anything that a question shows, in any variant', () => {
    const [first, ...others] = VARIANTS[2]!;
    const withQuestion = (change: Partial<ExamQuestion>): string =>
      examCodeOf(REQUEST, VARIANTS.with(2, [{ ...first!, ...change }, ...others]));
    const withSettings = (change: Partial<QuestionSettings>): string =>
      examCodeOf({ questions: REQUEST.questions.map((question) => ({ ...question, ...change })) }, VARIANTS);
    const codes = [
      code,
      withQuestion({ options: first!.options.toReversed() }),
      withQuestion({ table: tableFromText('term 1\n1 1\n1 1\n1 1') }),
      withQuestion({ prompt: 'Why?' }),
      withSettings({ points: 2 }),
      withSettings({ isOpen: true }),
      withNotation({ names: 'S1' }, () => examCodeOf(REQUEST, VARIANTS)),
    ];
    expect(new Set(codes).size).toBe(codes.length);
  });
});

describe('Moodle export', () => {
  const child = (element: XmlElement, name: string): XmlElement => element.children.find((each) => each.name === name)!;
  const textOf = (element: XmlElement): string => child(element, 'text').text;

  it('puts the variants of each question into one category, with one correct answer each', () => {
    const elements = parseXml(renderExamMoodleXml(REQUEST, VARIANTS)).children;
    expect(elements.map((element) => element.attributes['type']).join()).toBe(
      Array(5).fill('category,multichoice,multichoice,multichoice').join(),
    );
    expect(
      new Set(elements.flatMap((each) => (each.attributes['type'] === 'category' ? [textOf(child(each, 'category'))] : []))).size,
    ).toBe(5);
    const questions = elements.filter((element) => element.attributes['type'] === 'multichoice');
    expect(new Set(questions.map((question) => child(question, 'idnumber').text)).size).toBe(15);
    for (const [index, element] of questions.entries()) {
      const { options, correctIndex, table, solution } = VARIANTS[index % 3]![Math.floor(index / 3)]!;
      const answers = element.children.filter((each) => each.name === 'answer');
      expect(answers.map((answer) => [textOf(answer), answer.attributes['fraction']])).toEqual(
        options.map(({ text }, i) => [`<p>${text}</p>`, i === correctIndex ? '100' : '0']),
      );
      const feedback = parseXml(`<div>${textOf(child(element, 'generalfeedback'))}</div>`);
      expect(child(feedback.children[0]!, 'strong').text).toBe(`Answer: ${options[correctIndex]!.text}`);
      expect(child(feedback.children[1]!, 'tbody').children.map((row) => row.children[2]!.text)).toEqual(
        solution.map((step) => step.reason),
      );
      expect(answers.map((answer) => textOf(child(answer, 'feedback')).includes('Misconception'))).toEqual(
        options.map((option) => option.misconception !== null),
      );
      const html = parseXml(`<div>${textOf(child(element, 'questiontext'))}</div>`);
      const cells = child(child(html, 'table'), 'tbody').children.map((row) =>
        row.children
          .slice(2)
          .map((cell) => cell.text)
          .join(' ')
          .trim(),
      );
      expect(cells).toEqual(table.rows.map((row) => row.entries.map((entry) => entry!.ballot.round).join(' ')));
    }
  });

  it('keeps a hostile title within one category name', () => {
    const xml = renderExamMoodleXml({ ...REQUEST, title: '/a/b ]]> <i>&\u0000\n' }, VARIANTS);
    expect(textOf(child(parseXml(xml).children[0]!, 'category')).replace(/code \w+/, 'code C')).toBe(
      '$course$/top/Synod/ //a//b ]]› ‹i›& (seed 123456789, edition 3, exam code C)/Question 1: Possible states (easy, 1 point)',
    );
  });

  it('names the points in the category, and gives changed questions another category', { tags: ['slow'] }, () => {
    const categoryOf = (change: Partial<QuestionSettings>): string => {
      const questions = [{ protocol: 'raft', topic: 'elected', difficulty: 'easy', ...change } as const];
      const request: ExamRequest = { ...REQUEST, variants: 1, questions };
      return textOf(child(parseXml(renderExamMoodleXml(request, [...generateVariants(request)])).children[0]!, 'category'));
    };
    expect(categoryOf({ points: 2.5, draw: 2 })).toContain('(easy, draw 2, 2.5 points)');
    expect(new Set([{}, { draw: 2 }, { isOpen: true }, { points: 5 }].map(categoryOf)).size).toBe(4);
    expect(categoryOf({ draw: 1 })).toBe(categoryOf({}));
  });
});

it('lists the draw of a redrawn question in the key, and separates the terms of a Raft log', { tags: ['slow'] }, () => {
  const question = { protocol: 'raft', topic: 'possible', difficulty: 'hard' } as const;
  const request: ExamRequest = { ...REQUEST, variants: 1, questions: [question, { ...question, draw: 3 }] };
  const variants = [...generateVariants(request)];
  expect(toLatex(buildAnswerKey(request, variants)).match(/Raft, hard[^.]*/g)).toEqual(['Raft, hard', 'Raft, hard, draw 3']);
  for (const { text } of variants.flat().flatMap(({ options }) => options)) expect(text).not.toMatch(/\d \d/);
});

describe('the settings of a question', () => {
  const questions: readonly QuestionSettings[] = [
    { protocol: 'raft', topic: 'elected', difficulty: 'medium', target: 'lastTermOnly', points: 2.5 },
    { protocol: 'multi-paxos', topic: 'proposed', difficulty: 'easy', target: 'anyVote', isOpen: true },
    { protocol: 'multi-paxos', topic: 'elected', difficulty: 'medium', target: 'votesOnly' },
    { protocol: 'multi-paxos', topic: 'possible', difficulty: 'easy', target: 'firstVoteBinds', isOpen: true },
  ];
  const request: ExamRequest = { ...REQUEST, title: 'n1 ballot quiz', questions, variants: 2 };
  const variants = [...generateVariants(request)];
  const printAll = (printed = variants): string[] => [
    toLatex(buildExamSheets(request, printed)),
    toLatex(buildAnswerKey(request, printed)),
    renderExamMoodleXml(request, printed),
  ];

  it('changes only the question that is redrawn, removed or given another misconception', { tags: ['slow'] }, () => {
    const [first, ...rest] = questions;
    for (const changed of [[{ ...first!, draw: 2 }], [{ ...first!, target: 'currentTerm' }], []]) {
      const [variant] = generateVariants({ ...request, questions: [...changed, ...rest], variants: 1 });
      expect(variant!.slice(-3)).toEqual(variants[0]!.slice(1));
      expect(variant![0]!.table).not.toEqual(variants[0]![0]!.table);
    }
  });

  it('gives two equal questions different tables', () => {
    const [variant] = generateVariants({ ...request, questions: [questions[0]!, questions[0]!], variants: 1 });
    expect(variant![0]!.table).not.toEqual(variant![1]!.table);
  });

  it('prints points, and lines instead of options for a written answer', () => {
    const [sheet] = buildExamSheets(request, variants).sections;
    expect(JSON.stringify(sheet).match(/\w+ \d \([\d.]+ points?\)/g)).toEqual([
      'Variant 1 (5.5 points)',
      'Question 1 (2.5 points)',
      ...[2, 3, 4].map((number) => `Question ${number} (1 point)`),
    ]);
    expect([blocksOf(sheet!, 'options').length, blocksOf(sheet!, 'answerSpace').length]).toEqual([3, 2]);
    expect(JSON.stringify(sheet)).toContain('List all such slots, and justify your answer.');
    const [overview] = buildAnswerKey(request, variants).sections;
    expect(blocksOf(overview!, 'table')[0]!.rows[1]![2]).toBe(correctOptionOf(variants[0]![1]!).text);
    expect(JSON.stringify(buildExamSheets(REQUEST, VARIANTS))).not.toContain('point');
  });

  it('exports points, and a written answer as an essay question', () => {
    const elements = parseXml(renderExamMoodleXml(request, variants.slice(0, 1))).children.filter(
      (each) => each.attributes['type'] !== 'category',
    );
    const gradeOf = ({ children }: XmlElement): string => children.find(({ name }) => name === 'defaultgrade')!.text;
    expect(elements.map((each) => `${each.attributes['type']!} ${gradeOf(each)}`)).toEqual([
      'multichoice 2.5',
      'essay 1',
      'multichoice 1',
      'essay 1',
    ]);
  });

  it('writes every Paxos ballot with its owner', () => {
    for (const text of printAll()) expect(text).not.toMatch(/ballot \d+(?![\d.])|>[a-z]{3} in \d+(?![\d.])/);
  });

  it('applies the notation to every format, but not to the title or to Raft’s votes', { tags: ['slow'] }, () => {
    const texts = withNotation({ names: 'S1', ballots: '2.5', words: 'proposal' }, () => printAll([...generateVariants(request)]));
    for (const text of texts) {
      expect(text).toContain('n1 ballot quiz');
      expect(text).toMatch(/S3[^]*proposal number/);
      expect(text.replaceAll(/n1 ballot quiz|ballots=/g, '').match(/.{0,30}(\bn\d|[Bb]allot|\d\.S\d)/g)).toBeNull();
    }
    expect(texts[0]).not.toMatch(/\bvote/);
    expect(texts[1]).toContain('A candidate needs the votes of a majority');
  });
});

describe('with ballots as one number', () => {
  const kinds = listQuestionKinds().filter(({ protocol, difficulty }) => protocol === 'multi-paxos' && difficulty === 'medium');
  const contentOf = ({ table, correctIndex, options }: ExamQuestion): unknown => [
    table,
    correctIndex,
    options.map(({ text }) => text.match(/\d/g)),
  ];

  it.each(kinds)('asks the same $topic question, and says how a number is formed', { tags: ['slow'] }, (kind) => {
    const generate = (): ExamQuestion => generatePracticeQuestion(kind, 5);
    const question = withNotation({ names: 'A', ballots: '25', words: 'proposal' }, generate);
    expect(contentOf(question)).toEqual(contentOf(generate()));
    expect(question.setup).toContain('The last digit of a proposal number is its node');
  });
});
