// Print documents and figures, as pdfLaTeX and Poppler read them.
import '../../src/protocols/register/all.ts';
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { createDocumentPdf } from '../../src/cli/pdf.ts';
import { BOARD_VIEWS } from '../../src/core/history/run-annotations.ts';
import type { PrintBlock, PrintDocument } from '../../src/core/print/document.ts';
import { drawLogTableFigure } from '../../src/core/print/grid-figure.ts';
import { toLatex } from '../../src/core/print/to-latex.ts';
import { drawRunFigure } from '../../src/core/print/run-figure.ts';
import { toTikz } from '../../src/core/print/to-tikz.ts';
import { listWorksheetQuestions } from '../../src/addons/classroom/handouts/model/worksheet.ts';
import { listBuiltInLessons } from '../../src/addons/classroom/lessons/model/index.ts';
import { writeDocumentPdf } from '../../src/runtime/pdf/document-pdf.ts';
import { makeRunCursor } from '../../src/runtime/traces/run-walker.ts';
import { compileLatex, readPdfPages } from './print-tools.ts';

const MARKUP = String.raw`\input{x} 50% $a_b^c$ & #1 ~ [x] *y* <<z>> -- "q" |}`;

function makeQuestion(number: number, text: string): PrintBlock {
  const entries = ['x=1', text].map((value, i) => ({ ballot: { round: i + 1, node: 2 }, value }));
  const image = drawLogTableFigure({ protocol: 'multi-paxos', rows: [{ promised: null, entries }] });
  return {
    kind: 'group',
    blocks: [
      { kind: 'heading', level: 2, text: `Question ${number}` },
      { kind: 'paragraph', text: [text, '\n\n', { text, bold: true, italic: true, code: true }] },
      { kind: 'figure', image },
      { kind: 'options', options: [text, ''] },
      { kind: 'list', items: [text], start: 3 },
      { kind: 'table', rows: [[text, ''], [text]] },
      { kind: 'answerSpace', lines: 2, label: `Answer ${number}` },
    ],
  };
}

const makeDocument = (texts: readonly string[]): PrintDocument => ({
  title: texts[0]!,
  duplex: true,
  sections: ['A', 'B'].map((name) => ({
    header: texts[0]!,
    footer: `Variant ${name}`,
    blocks: [{ kind: 'fields', labels: ['Name', 'Date'] }, ...texts.map((text, i) => makeQuestion(i + 1, text))],
  })),
});

for (const format of ['PDF', 'LaTeX'])
  test(`${format} keeps text literal, keeps each question on a page, and starts each section on a new sheet`, async () => {
    const document = makeDocument(Array.from({ length: 5 }, () => MARKUP));
    const pdf = format === 'PDF' ? await createDocumentPdf(document) : compileLatex(toLatex(document), test.info().outputPath());
    const pages = readPdfPages(pdf);
    expect(pages[0]).toContain(MARKUP);
    for (const page of pages) expect(page.match(/(?<=Question )\d/g)).toEqual(page.match(/(?<=Answer )\d/g));
    expect(pages.map((page) => /Variant .*/.exec(page)?.[0] ?? page).slice(2, 5)).toEqual([
      'Variant A, page 3 of 3',
      '',
      'Variant B, page 1 of 3',
    ]);
  });

test('LaTeX compiles with any character', () => {
  const range = (from: number, to: number): string => String.fromCodePoint(...Array.from({ length: to - from }, (_, i) => from + i));
  const texts = [range(0, 0x250), range(0x250, 0x700), range(0x1e00, 0x2300), range(0x2600, 0x2800), '共识 \ud800 🙂 \ufeff ﬁ'];
  const blocks = texts.map((text, i) => makeQuestion(i, text));
  const pages = readPdfPages(
    compileLatex(toLatex({ title: texts[0]!, sections: [{ header: texts[0]!, blocks }] }), test.info().outputPath()),
  );
  expect(pages.join(' ')).toContain('Answer 4');
});

test('PDF text is searchable in Cyrillic, Greek, Chinese and Arabic', async () => {
  const words = ['Консенсус', 'Συναίνεση', '共识算法', 'توافق'];
  const [page] = readPdfPages(
    await createDocumentPdf({ title: '', sections: [{ blocks: words.map((text) => ({ kind: 'paragraph', text })) }] }),
  );
  for (const word of words) expect(page).toContain(word);
});

test('PDF text that no font covers is searchable, as boxes and as a bitmap', async () => {
  const font = readFileSync('node_modules/dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf');
  const bitmap = { rgba: new Uint8ClampedArray(4 * 9 * 3).fill(255), pixelWidth: 9, pixelHeight: 3, width: 3, ascent: 1 };
  const document: PrintDocument = { title: '', sections: [{ blocks: [{ kind: 'paragraph', text: 'a 共识算 b' }] }] };
  for (const fallback of [{}, { rasterizeText: () => bitmap, measureText: () => 3 }]) {
    const pdf = await writeDocumentPdf(document, { regular: font, bold: font, mono: font, ...fallback });
    expect(readPdfPages(new Uint8Array(await pdf.arrayBuffer()))[0]).toContain('a 共识算 b');
  }
});

test('a PDF shows an embedded PNG image, and the description of an image that it cannot read', async () => {
  const png = 'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==';
  const blocks = [png, 'data:image/gif;base64,R0lGODlh'].map((dataUrl, i): PrintBlock => ({ kind: 'bitmap', dataUrl, alt: `Image ${i}` }));
  const pdf = await createDocumentPdf({ title: '', sections: [{ blocks }] });
  expect(readPdfPages(pdf)).toEqual(['Image 1 Page 1 of 1']);
  expect(Buffer.from(pdf).toString('latin1')).toContain('/Subtype /Image');
});

test('a TikZ figure of each view compiles in a plain article', () => {
  const walk = makeRunCursor({ name: 'test', text: 'cluster 5 clients=2\nrun until acknowledged 8\ncrash n2\nrun 20ms' });
  walk.to(walk.end, () => undefined);
  const figures = BOARD_VIEWS.map((view) =>
    toTikz(drawRunFigure({ ...walk.frame(), board: walk.board(view, { index: 0 }) }, { view, answers: 'all', title: `${view} <&>` })),
  );
  const source = `\\documentclass[11pt]{article}\\usepackage{tikz,amssymb}\\begin{document}\n${figures.join('\\clearpage\n')}\\end{document}`;
  const pages = readPdfPages(compileLatex(source, test.info().outputPath()));
  expect(pages.map((page) => /^\S+ <&>/.exec(page)?.[0])).toEqual(BOARD_VIEWS.map((view) => `${view} <&>`));
});

/** Runs `handout worksheet`, and returns the text of each page. LaTeX must not report an overflow. */
function readWorksheetPages(format: string, args: readonly string[], input = ''): string[] {
  const command = ['tools/synod.ts', 'handout', 'worksheet', '--format', format, ...args];
  const { stdout } = spawnSync(process.execPath, command, { input, maxBuffer: 100_000_000 });
  if (format === 'pdf') return readPdfPages(stdout);
  const pdf = compileLatex(stdout.toString(), test.info().outputPath());
  expect(readFileSync(test.info().outputPath('document.log'), 'utf8')).not.toContain('Overfull');
  return readPdfPages(pdf);
}

for (const format of ['pdf', 'latex'])
  test(`a worksheet as ${format} keeps a long URL and a question that is longer than a page within the margins`, () => {
    const options = Array.from({ length: 9 }, (_, i) => `- [${i === 0 ? 'x' : ' '}] ${'long option '.repeat(90)}END\n  > Right. Yes.\n`);
    const input = `# Long\n## First\n~~~scenario\ncluster 3\ncommand x=1\nrun until acknowledged x=1\n~~~\nhttps://example.org/${'a'.repeat(200)}/TAIL
### Question: Short?\n- [x] Yes\n  > Right. Yes.\n- [ ] No\n## Second\n### Question: Long?\n${options.join('')}`;
    const pages = readWorksheetPages(format, ['-'], input);
    expect(pages[0]).toContain('TAIL');
    expect(pages[1]).toMatch(/^Question 2/);
    expect(pages.join(' ').match(/END/g)).toHaveLength(9);
  });

for (const format of ['pdf', 'latex'])
  for (const paper of ['a4', 'letter'])
    test(`worksheets as ${format} on ${paper} have several whole questions on a page, in order`, () => {
      const pages = readWorksheetPages(format, ['--paper', paper]);
      const numbers = pages.map((page) => Array.from(page.matchAll(/Question (\d+)/g), ([, number]) => Number(number)));
      expect(numbers.flat()).toEqual(
        listBuiltInLessons()
          .flatMap(listWorksheetQuestions)
          .map(({ number }) => number),
      );
      expect(pages.map((page) => page.split('Reason:').length - 1)).toEqual(numbers.map((onPage) => onPage.length));
      const isLastOfLesson = (page: number): boolean => (numbers[page + 1]?.[0] ?? 1) === 1;
      expect(numbers.filter((onPage, page) => onPage.length < 2 && !isLastOfLesson(page))).toEqual([]);
    });
