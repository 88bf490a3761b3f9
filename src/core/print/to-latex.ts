// Writes a print document as a LaTeX file. It needs only the packages of a basic TeX Live installation, TikZ and Latin Modern.
import {
  boldText,
  columnFractions,
  figureScale,
  listMarker,
  optionLabel,
  PAGE_MARGIN,
  pageLabel,
  SIDE_FIGURE_GAP,
  toSpans,
  type PrintBlock,
  type PrintDocument,
  type PrintSection,
  type PrintSpan,
  type PrintTable,
  type PrintText,
} from './document.ts';
import { escapeLatex, UNICODE_MACRO_DEFINITION } from './latex-text.ts';
import { truncateToWidth } from '../view/drawing/text-width.ts';
import { tikzPicture } from './to-tikz.ts';

// \filbreak allows a page break, and makes TeX prefer it to any break before the next \filbreak.
const KEEP_TOGETHER = '\\filbreak';

export function toLatex(document: PrintDocument): string {
  return String.raw`% ${escapeLatex(document.title.slice(0, 200))}
% Compile with pdflatex. A second run adds the page totals.
\documentclass[11pt,${document.paper ?? 'a4'}paper]{article}
\usepackage[T1]{fontenc}
\usepackage[utf8]{inputenc}
\usepackage{lmodern,amssymb,array,fancyhdr,tikz}
\usepackage[margin=${PAGE_MARGIN}bp,headheight=14pt,headsep=12pt]{geometry}
${UNICODE_MACRO_DEFINITION}
\makeatletter
\newcommand{\SynodPageTotal}[1]{\@ifundefined{r@#1}{}{ of \pageref{#1}}}
\makeatother
\newcommand{\SynodItem}[3]{{\leftskip=#1\noindent\llap{\makebox[#1][l]{#2}}#3\par}}
\newcommand{\SynodRule}{\leaders\hrule height 0.3pt\hfill\kern0pt}
\setlength{\parindent}{0pt}
\setlength{\parskip}{5pt}
\raggedright
\raggedbottom
\pagestyle{fancy}
\fancyhf{}
\renewcommand{\headrulewidth}{0pt}
\begin{document}${document.compact === true ? '\\footnotesize' : ''}
${document.sections.map((section, i) => renderSection(document, section, i)).join('\n')}
\end{document}
`;
}

function renderSection(document: PrintDocument, section: PrintSection, index: number): string {
  const margin = (text: string): string => escapeLatex(truncateToWidth(text.slice(0, 200), 9, 420));
  const needsBlankPage = document.duplex === true && index < document.sections.length - 1;
  return String.raw`\setcounter{page}{1}
\fancyhead[L]{\small ${margin(section.header ?? '')}}
\fancyfoot[C]{\small ${margin(pageLabel(section))}~\thepage\SynodPageTotal{last-${index}}}
${section.blocks.length === 0 ? '\\null' : renderBlocks(document, section.blocks, false)}
\par\nobreak\label{last-${index}}
\clearpage
${needsBlankPage ? '\\ifodd\\value{page}\\else\\thispagestyle{empty}\\null\\clearpage\\fi\n' : ''}`;
}

function renderBlocks(document: PrintDocument, blocks: readonly PrintBlock[], isGrouped: boolean): string {
  const parts = blocks.map((block, i) => {
    const previous = blocks[i - 1]?.kind;
    const isBoundary = block.kind === 'group' || block.kind === 'heading' || previous === 'group';
    const mayBreak = isBoundary && !isGrouped && previous !== undefined && previous !== 'heading' && previous !== 'pageBreak';
    return `${mayBreak && block.kind !== 'pageBreak' ? `${KEEP_TOGETHER}\n` : ''}${renderBlock(document, block)}`;
  });
  return parts.join('\n');
}

function renderBlock(document: PrintDocument, block: PrintBlock): string {
  switch (block.kind) {
    case 'heading':
      return `\\medskip{${['\\Large', '\\large', '\\normalsize'][block.level - 1]!}\\bfseries ${renderText(block.text)}\\par}\\nobreak`;
    case 'paragraph':
      return `${renderText(block.text)}\\par`;
    case 'figure':
      return `\\smallskip{\\centering\n${tikzPicture(block.image, figureScale(document, block.image))}\n\\par}\\smallskip`;
    case 'sideFigure': {
      const width = Math.ceil(block.image.width);
      return String.raw`\begin{minipage}[t]{\dimexpr\linewidth-${width + SIDE_FIGURE_GAP}pt}\vspace{0pt}\raggedright\setlength{\parskip}{4pt}
${renderBlocks(document, block.blocks, true)}
\end{minipage}\hfill\begin{minipage}[t]{${width}pt}\vspace{0pt}
${tikzPicture(block.image, 1)}
\end{minipage}\par`;
    }
    case 'bitmap':
      return `${renderText(block.alt)}\\par`;
    case 'options':
      return block.options.map((option, i) => `\\SynodItem{3.2em}{$\\square$ ${optionLabel(i)}}{${renderText(option)}}`).join('\n');
    case 'list':
      return block.items.map((item, i) => `\\SynodItem{1.8em}{${listMarker(block.start, i)}}{${renderText(item)}}`).join('\n');
    case 'table':
      return renderTable(block);
    case 'answerSpace':
      return Array.from(
        { length: block.lines },
        (_, i) => `\\rule{0pt}{14pt}${i === 0 && block.label !== undefined ? `${escapeLatex(block.label)}~` : ''}\\SynodRule\\par`,
      ).join('\n');
    case 'fields':
      return `\\rule{0pt}{18pt}${block.labels.map((label) => `${escapeLatex(label)}~\\SynodRule`).join('\\quad ')}\\par\\medskip`;
    case 'group':
      return `\\smallskip\n${renderBlocks(document, block.blocks, true)}`;
    case 'pageBreak':
      return '\\clearpage';
  }
}

/** Each row is a separate `tabular`, so that a long table can continue on the next page. */
function renderTable(table: PrintTable): string {
  const columns = columnFractions(table).map(
    (fraction) => `>{\\raggedright\\arraybackslash}p{\\dimexpr${fraction.toFixed(4)}\\linewidth-2\\tabcolsep}`,
  );
  const format = `@{}${columns.join('')}@{}`;
  const lines = table.rows.map((row, i) => {
    const cells = columns.map((_, k) => renderText(i === 0 ? boldText(row[k] ?? '') : (row[k] ?? '')));
    return `\\begin{tabular}{${format}}${cells.join(' &\n')}\\tabularnewline\\hline\\end{tabular}\\par`;
  });
  return `\\smallskip{\\setlength{\\parskip}{1pt}\n${lines.join('\n')}}\\smallskip`;
}

const renderText = (text: PrintText): string => `\\leavevmode{}${toSpans(text).map(renderSpan).join('%\n{}')}`;

/** Matches 20 characters of a word that has at least 5 more, without parting a letter from its accent. */
const LONG_WORD_PIECE = /\S{20}(?=(?!\p{M})\S{5})/gu;

/** Lets TeX break a long word, such as a URL, which would otherwise run off the page. */
function escapeBreakable(line: string): string {
  const ends = Array.from(line.matchAll(LONG_WORD_PIECE), (match) => match.index + match[0].length);
  return [0, ...ends].map((start, i) => escapeLatex(line.slice(start, ends[i]))).join('\\penalty500%\n{}');
}

function renderSpan({ text, bold, italic, code }: PrintSpan): string {
  // Code keeps its indentation and alignment.
  const lines = text.split('\n').map((line) => escapeBreakable(code === true ? line.replaceAll(/^ | (?= )/g, '\u00a0') : line));
  const style = `${bold === true ? '\\bfseries' : ''}${italic === true ? '\\itshape' : ''}${code === true ? '\\ttfamily' : ''}`;
  const content = lines.join('\\newline\n\\mbox{}');
  return style === '' ? content : `{${style}{}${content}}`;
}
