// Parses rule code, and refuses the syntax that the sandbox does not support.
import { parse, type AnyNode, type Program } from 'acorn';
import { formatInteger } from '../../base/index.ts';
import { RuleCodeError } from '../../consensus/rule-code.ts';
import { explainPythonSyntax } from './explain-python-syntax.ts';
import { MAX_NESTING, MAX_SOURCE_LENGTH } from './limits.ts';

/** The function that instrumented code calls before each statement. */
export const COUNTER_NAME = '$synodCount';

export interface ParsedSource {
  /** The source with LF line endings, and without a byte order mark. The tree's offsets refer to this text. */
  readonly text: string;
  readonly tree: Program;
  /** Every node of the tree, parents first. */
  readonly nodes: readonly AnyNode[];
  readonly lineAt: (offset: number) => number;
}

export const createSyntaxError = (message: string, line: number | null): RuleCodeError =>
  new RuleCodeError({ kind: 'syntax', message, line, input: null });

const isNode = (value: unknown): value is AnyNode => typeof value === 'object' && value !== null && 'type' in value;

/** The children of a node, in source order. */
export const childrenOf = (node: AnyNode): AnyNode[] =>
  Object.values(node)
    .flat()
    .filter(isNode)
    .sort((a, b) => a.start - b.start);

export const normalizeSource = (source: string): string =>
  source
    .replace(/^\uFEFF/, '')
    .replace(/^#!/, '//')
    .replaceAll(/\r\n?/g, '\n');

export function parseSource(source: string): ParsedSource {
  if (source.length > MAX_SOURCE_LENGTH) {
    const message = `The code has ${formatInteger(source.length)} characters. The limit is ${formatInteger(MAX_SOURCE_LENGTH)}.`;
    throw new RuleCodeError({ kind: 'limit', message, line: null, input: null });
  }
  const text = normalizeSource(source);
  const lineByOffset = text.split('\n').flatMap((line, index) => Array<number>(line.length + 1).fill(index + 1));
  const lineAt = (offset: number): number => lineByOffset[Math.min(offset, text.length)] ?? 1;
  const tree = parseTree(text, lineAt);
  const nodes: AnyNode[] = [];
  const visit = (node: AnyNode, depth: number): void => {
    const refusal = depth > MAX_NESTING ? TOO_DEEP : describeUnsupported(node, depth);
    if (refusal !== null) throw createSyntaxError(refusal, lineAt(node.start));
    nodes.push(node);
    for (const child of childrenOf(node)) visit(child, depth + 1);
  };
  visit(tree, 0);
  return { text, tree, nodes, lineAt };
}

const TOO_DEEP = 'The code is nested too deeply. Split it into shorter expressions.';
const NO_IMPORTS = 'The code cannot import other files. Remove the import: fsync, promise, accepted, reject and NOOP are already defined.';

function parseTree(text: string, lineAt: ParsedSource['lineAt']): Program {
  try {
    // Unlike a module, a script may declare a function twice.
    return parse(text, { ecmaVersion: 2023, sourceType: 'script', allowImportExportEverywhere: true, preserveParens: true });
  } catch (error) {
    // The parser is recursive. Browsers report a stack overflow with different error types.
    if (!(error instanceof SyntaxError && 'pos' in error && typeof error.pos === 'number')) throw createSyntaxError(TOO_DEEP, null);
    const offset = Math.min(error.pos, text.trimEnd().length);
    throw createSyntaxError(explainParserError(error.message.replace(/ \(\d+:\d+\)$/, ''), text, offset), lineAt(offset));
  }
}

function explainParserError(message: string, text: string, offset: number): string {
  const token = /^(?:[\w$]{1,30}|\S)/u.exec(text.slice(offset).trimStart())?.[0];
  if (message.includes('stack space')) return TOO_DEEP;
  if (token === undefined) return 'The code ends too early. A closing } or ) may be missing.';
  if ('‘’“”'.includes(token)) return `${token} is a typographic quotation mark. Use ' or " instead.`;
  if (/\bawait\s+$/.test(text.slice(0, offset))) return NO_ASYNC;
  const pythonAdvice = message.startsWith('Unexpected') ? explainPythonSyntax(text, offset) : null;
  if (pythonAdvice !== null) return pythonAdvice;
  if (message !== 'Unexpected token') return `${message}.`;
  if (token === ':') return 'JavaScript does not expect “:” here. If this is a TypeScript type, remove it.';
  return `JavaScript does not expect “${token}” here. Look for a missing or extra bracket, comma or operator before it.`;
}

const NO_ASYNC = 'A rule decides immediately, so it cannot use async or await. To make a reply wait for the disk, call fsync() before it.';

function describeUnsupported(node: AnyNode, depth: number): string | null {
  if ('async' in node && node.async) return NO_ASYNC;
  if (node.type === 'ImportDeclaration' || ('source' in node && node.source)) return NO_IMPORTS;
  if (node.type === 'Identifier' && node.name === COUNTER_NAME) return `The name ${COUNTER_NAME} is reserved.`;
  const isExport = node.type === 'ExportNamedDeclaration' || node.type === 'ExportDefaultDeclaration';
  if (isExport && depth > 1) return 'This export is inside a function or block. A closing } may be missing before it.';
  return null;
}
