// Formats a report as Markdown, for the page's download and for `npm run measure`.
import type { Cell, Comparison, Report, Table } from './comparison.ts';
import { comparisonFragment, sayHowToRepeat } from './links.ts';

export function reportAsMarkdown(comparison: Comparison, { question, answer, tables, notes }: Report): string {
  const again = sayHowToRepeat(comparisonFragment(comparison));
  return `${[`## ${question}`, answer, ...tables.map(tableText), ...notes, again].join('\n\n')}\n`;
}

const cellText = ({ text, details = [] }: Cell): string => (details.length === 0 ? text : `${text} (${details.join('. ')})`);

function tableText({ title, head, rows }: Table): string {
  const body = rows.map((row) => row.map(cellText));
  const widths = head.map((name, i) => Math.max(name.length, ...body.map((row) => row[i]!.length)));
  const line = (cells: readonly string[]): string => `| ${cells.map((cell, i) => cell.padEnd(widths[i]!)).join(' | ')} |`;
  return [`${title}:`, '', ...[head, widths.map((width) => '-'.repeat(width)), ...body].map(line)].join('\n');
}
