// Instruments the expressions in which a JavaScript slip can hide: reads of a named field, and expressions that mean something else in Python.
import type { AnyNode, BinaryExpression, MemberExpression, ObjectPattern } from 'acorn';
import { WATCHER_NAME } from './inspection-script.ts';
import { instrumentSource } from './instrument.ts';
import { childrenOf, type ParsedSource } from './parse-source.ts';

export interface WatchedRead {
  readonly kind: 'read';
  /** The name of the field in the source. */
  readonly node: AnyNode;
  readonly field: string;
  /** Null for a pattern whose object has no expression, such as a parameter. */
  readonly object: AnyNode | null;
}

export type WatchedExpression =
  | WatchedRead
  | { readonly kind: 'in' | 'half'; readonly node: BinaryExpression }
  | { readonly kind: 'negative-index'; readonly node: MemberExpression }
  /** The whole condition of an `if`, and the operand before `// 2`. */
  | { readonly kind: 'condition' | 'floor-division'; readonly node: AnyNode };

/** Matches `// 2` and `// 2 + 1`, but not a remark such as `// 2 of 3`. */
const FLOOR_DIVISION = /^ *\/\/ *2 *(\+ *1 *)?;? *(\n|$)/;

/** The name that a member expression or a property spells out. `seen[id]` and `votes[0]` have none. */
export function fieldNameOf(node: AnyNode): string | null {
  if (!('computed' in node)) return null;
  const key = node.type === 'MemberExpression' ? node.property : node.key;
  if (key.type === 'Literal') return typeof key.value === 'string' && /^[a-z]\w*$/i.test(key.value) ? key.value : null;
  return key.type === 'Identifier' && !node.computed ? key.name : null;
}

const isNumber = (node: AnyNode, value: number): boolean => node.type === 'Literal' && node.value === value;
const withoutParentheses = (node: AnyNode): AnyNode =>
  node.type === 'ParenthesizedExpression' ? withoutParentheses(node.expression) : node;

function hasOptionalLink(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || hasOptionalLink(node.object);
  return node.type === 'CallExpression' && (node.optional || hasOptionalLink(node.callee));
}

export class WatchedSource {
  readonly expressions: WatchedExpression[] = [];
  private readonly source: ParsedSource;
  /** The changes to the printed text of each node, innermost first. */
  private readonly rewrites = new Map<AnyNode, ((printed: string) => string)[]>();

  constructor(source: ParsedSource) {
    this.source = source;
    for (const parent of source.nodes)
      for (const node of childrenOf(parent)) {
        if (node.type === 'MemberExpression') this.watchMember(node, parent);
        else if (node.type === 'ObjectPattern') this.watchPattern(node, parent);
        else if (node.type === 'BinaryExpression') this.watchOperator(node);
        else if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') this.watchCondition(node.test);
        else if (node.type === 'Identifier' || node.type === 'ParenthesizedExpression') this.watchFloorDivision(node, parent);
      }
  }

  print(): string {
    return instrumentSource(this.source, (node, printed) =>
      (this.rewrites.get(node) ?? []).reduce((text, change) => change(text), printed),
    );
  }

  private watchMember(node: MemberExpression, parent: AnyNode): void {
    const { object } = node;
    const field = fieldNameOf(node);
    const isWritten = (parent.type === 'AssignmentExpression' && parent.left === node) || parent.type === 'ArrayPattern';
    const isTested = parent.type === 'UnaryExpression' && ['typeof', 'delete'].includes(parent.operator);
    // As in `list.size ?? list.length`.
    const hasAlternative =
      parent.type === 'LogicalExpression' &&
      parent.operator !== '&&' &&
      parent.left === node &&
      parent.right.type === 'MemberExpression' &&
      this.textOf(parent.right.object) === this.textOf(object);
    // Wrapping a part of an optional chain would end its short circuit.
    if (isWritten || isTested || hasAlternative || object.type === 'Super' || hasOptionalLink(object)) return;
    if (field !== null) this.passThrough(object, 'read', [this.add({ kind: 'read', node: node.property, field, object }), field]);
    else if (/^-[1-9]$/.test(this.textOf(node.property))) this.passThrough(object, 'array', [this.add({ kind: 'negative-index', node })]);
  }

  private watchCondition(test: AnyNode): void {
    const node = test.type === 'UnaryExpression' && test.operator === '!' ? test.argument : test;
    if (node.type === 'Identifier') this.passThrough(node, 'emptyArray', [this.add({ kind: 'condition', node })]);
  }

  private watchFloorDivision(node: AnyNode, parent: AnyNode): void {
    const isLastOperand =
      (parent.type === 'BinaryExpression' && parent.right === node) || (parent.type === 'VariableDeclarator' && parent.init === node);
    if (isLastOperand && FLOOR_DIVISION.test(this.source.text.slice(node.end)))
      this.passThrough(node, 'number', [this.add({ kind: 'floor-division', node })]);
  }

  private watchPattern({ properties }: ObjectPattern, parent: AnyNode): void {
    const object = parent.type === 'VariableDeclarator' ? (parent.init ?? null) : null;
    for (const property of properties) {
      const field = fieldNameOf(property);
      // A default value shows that the field may be missing.
      if (field === null || property.type !== 'Property' || property.value.type === 'AssignmentPattern') continue;
      const index = this.add({ kind: 'read', node: property.key, field, object });
      if (object !== null) this.passThrough(object, 'read', [index, field]);
      else this.rewrite(property, (printed) => `${printed}=${WATCHER_NAME}.absent(${index},${JSON.stringify(field)})`);
    }
  }

  private watchOperator(node: BinaryExpression): void {
    const { left, operator, right } = node;
    // `'length' in list` asks for a field on purpose.
    if (operator === 'in' && left.type !== 'PrivateIdentifier' && left.type !== 'Literal') {
      const index = this.add({ kind: 'in', node });
      this.passThrough(left, 'item', [index]);
      this.passThrough(right, 'search', [index]);
    } else if (operator === '+' && (isNumber(left, 1) || isNumber(right, 1))) {
      const half = withoutParentheses(isNumber(left, 1) ? right : left);
      if (half.type === 'BinaryExpression' && half.operator === '/' && isNumber(half.right, 2))
        this.passThrough(half, 'half', [this.add({ kind: 'half', node: half })]);
    }
  }

  private textOf({ start, end }: AnyNode): string {
    return this.source.text.slice(start, end);
  }

  /** Returns the index by which observations name the expression. */
  private add(expression: WatchedExpression): number {
    return this.expressions.push(expression) - 1;
  }

  /** Passes the node's value through a method of the watcher, after the given arguments. */
  private passThrough(node: AnyNode, method: string, args: readonly (number | string)[]): void {
    this.rewrite(node, (printed) => `(${WATCHER_NAME}.${method}(${args.map((each) => JSON.stringify(each)).join()},${printed}))`);
  }

  private rewrite(node: AnyNode, change: (printed: string) => string): void {
    this.rewrites.set(node, [...(this.rewrites.get(node) ?? []), change]);
  }
}
