// Lists the mutants of a TypeScript file and samples them. A mutant is one small change to the source, such as `<` replaced by `<=`.
import ts from 'typescript';
import { digestText, formatDigest } from '../../../src/base/digest.ts';

export interface Mutant {
  /** A hash of the file, the enclosing declaration and the change. Edits elsewhere in the file do not affect it. */
  readonly id: string;
  readonly file: string;
  readonly line: number;
  /** The replaced range of the source. */
  readonly start: number;
  readonly end: number;
  readonly original: string;
  readonly replacement: string;
}

const OPERATOR_REPLACEMENTS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='],
  '<=': ['<', '>'],
  '>': ['>=', '<='],
  '>=': ['>', '<'],
  '===': ['!=='],
  '!==': ['==='],
  '&&': ['||'],
  '||': ['&&'],
  '+': ['-'],
  '-': ['+'],
  '*': ['/'],
  '/': ['*'],
};

const isAssertion = (node: ts.Node): boolean =>
  ts.isExpressionStatement(node) && ts.isCallExpression(node.expression) && node.expression.expression.getText() === 'assert';

const isRemovable = (node: ts.Node): boolean =>
  ts.isExpressionStatement(node) || ts.isBreakOrContinueStatement(node) || (ts.isReturnStatement(node) && node.expression === undefined);

function* replacementsOf(node: ts.Node): Generator<string> {
  const { parent } = node;
  if (isRemovable(node)) yield ';';
  if (ts.isBinaryExpression(node))
    for (const operator of OPERATOR_REPLACEMENTS[node.operatorToken.getText()] ?? [])
      yield `${node.left.getText()} ${operator} ${node.right.getText()}`;
  if (ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken) yield node.operand.getText();
  if (ts.isPropertyAccessExpression(node) && node.getText() === 'Math.min') yield 'Math.max';
  if (ts.isPropertyAccessExpression(node) && node.getText() === 'Math.max') yield 'Math.min';
  if ((ts.isIfStatement(parent) && parent.expression === node) || (ts.isConditionalExpression(parent) && parent.condition === node))
    yield* ['true', 'false'];
  // A neutral constant removes one operand of a logical operator.
  if (ts.isBinaryExpression(parent) && parent.operatorToken !== node) {
    if (parent.operatorToken.getText() === '&&') yield 'true';
    if (parent.operatorToken.getText() === '||') yield 'false';
  }
}

const collapseWhitespace = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** Assertions are not mutated, because correct code never makes them fail. */
export function listMutants(file: string, text: string): Mutant[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const mutants: Mutant[] = [];
  const occurrences = new Map<string, number>();
  function visit(node: ts.Node, declaration: string): void {
    if (isAssertion(node) || ts.isTypeNode(node)) return;
    const isNamed = ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node) || ts.isVariableDeclaration(node);
    const scope = declaration === '' && isNamed ? (node.name?.getText() ?? '') : declaration;
    for (const replacement of replacementsOf(node)) {
      const original = node.getText();
      const key = [file, scope, original, replacement].join('|').replaceAll(/\s/g, '');
      occurrences.set(key, (occurrences.get(key) ?? 0) + 1);
      const id = formatDigest(digestText(`${key}|${occurrences.get(key)}`)).slice(-8);
      const line = source.getLineAndCharacterOfPosition(node.getStart()).line + 1;
      mutants.push({ id, file, line, start: node.getStart(), end: node.end, original, replacement });
    }
    node.forEachChild((child) => visit(child, scope));
  }
  source.forEachChild((statement) => visit(statement, ''));
  return mutants;
}

/** The parentheses keep a replaced operator from regrouping the surrounding expression. */
export const applyMutant = (text: string, { start, end, replacement }: Mutant): string =>
  text.slice(0, start) + (replacement === ';' ? ';' : `(${replacement})`) + text.slice(end);

/** Draws a uniform sample by ranking the mutants with a seeded hash, so that adding or deleting code leaves most of the sample unchanged. */
export function sampleMutants(mutants: readonly Mutant[], seed: number, count: number): Mutant[] {
  const ranked = mutants.map((mutant) => ({ mutant, rank: digestText(`${seed} ${mutant.id}`) })).sort((a, b) => a.rank - b.rank);
  return ranked.slice(0, count).map(({ mutant }) => mutant);
}

export const formatMutant = ({ id, file, line, original, replacement }: Mutant): string =>
  `${id} ${file}:${line}  ${collapseWhitespace(original)}  →  ${replacement === ';' ? '(removed)' : collapseWhitespace(replacement)}`;
