// Inserts a call of the counter before each statement, and removes `export`. Every token stays on its line.
import type { AnyNode, ExportDefaultDeclaration, ExportNamedDeclaration } from 'acorn';
import { childrenOf, COUNTER_NAME, type ParsedSource } from './parse-source.ts';

const STATEMENT_LISTS: ReadonlySet<string> = new Set(['Program', 'BlockStatement', 'StaticBlock', 'SwitchCase']);
const LOOPS: ReadonlySet<string> = new Set(['ForStatement', 'ForInStatement', 'ForOfStatement', 'WhileStatement', 'DoWhileStatement']);

interface RewrittenSource extends ParsedSource {
  /** Adds further instrumentation to the printed text of a node. */
  readonly rewrite: (node: AnyNode, printed: string) => string;
}

export const instrumentSource = (source: ParsedSource, rewrite: RewrittenSource['rewrite'] = (_, printed) => printed): string =>
  printNode({ ...source, rewrite }, source.tree);

function printNode(source: RewrittenSource, node: AnyNode): string {
  if (node.type === 'ExportNamedDeclaration' || node.type === 'ExportDefaultDeclaration') return printExport(source, node);
  // The key and the value of a shorthand property overlap.
  const children = node.type === 'Property' && node.shorthand ? [node.value] : childrenOf(node);
  let printed = '';
  let offset = node.type === 'Program' ? 0 : node.start;
  for (const child of children) {
    printed += source.text.slice(offset, child.start) + printWithCounter(source, child, node);
    offset = child.end;
  }
  return printed + source.text.slice(offset, node.end);
}

function printWithCounter(source: RewrittenSource, node: AnyNode, parent: AnyNode): string {
  const printed = source.rewrite(node, printNode(source, node));
  const count = `${COUNTER_NAME}(${source.lineAt(node.start)})`;
  if (node.type === 'BlockStatement') {
    return LOOPS.has(parent.type) && node.body.length === 0 ? `{${count};${printed}}` : printed;
  }
  if (parent.type === 'ArrowFunctionExpression' && parent.body === node) return `(${count},${printed})`;
  // `continue label` requires the label to be directly before its loop.
  if (parent.type === 'LabeledStatement') return printed;
  const isStatement = node.type.endsWith('Statement') || node.type === 'VariableDeclaration';
  if (!isStatement) return printed;
  if (STATEMENT_LISTS.has(parent.type)) return `;${count};${printed}`;
  const isLoopHead = 'body' in parent && parent.body !== node;
  return isLoopHead ? printed : `{${count};${printed}}`;
}

function printExport(source: RewrittenSource, node: ExportNamedDeclaration | ExportDefaultDeclaration): string {
  const lineBreaks = (start: number, end: number): string => '\n'.repeat(source.lineAt(end) - source.lineAt(start));
  const { declaration } = node;
  const declaresName = declaration && (declaration.type === 'VariableDeclaration' || ('id' in declaration && declaration.id));
  if (!declaresName) return `;${lineBreaks(node.start, node.end)}`;
  return `;${lineBreaks(node.start, declaration.start)}${printNode(source, declaration)}`;
}
