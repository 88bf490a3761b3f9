// Explains what an inspected call did at a watched expression, unless correct code could do the same on purpose.
import type { AnyNode } from 'acorn';
import { formatWordList } from '../../base/index.ts';
import { nearestWord } from '../../base/nearest-word.ts';
import type { RuleSlip } from '../../consensus/rule-code.ts';
import type { ExpressionObservation } from './inspection-script.ts';
import type { ParsedSource } from './parse-source.ts';
import { fieldNameOf, type WatchedExpression, type WatchedRead } from './watched-expressions.ts';

const MAX_QUOTED_LENGTH = 50;

/** Names for the same operation in different collections and languages. */
const SYNONYMS: readonly (readonly string[])[] = [
  ['length', 'size', 'len', 'count'],
  ['includes', 'has', 'contains'],
  ['push', 'add', 'append'],
];

/** The fields of votes and replies. Code may read them from a placeholder, as in `(node.vote ?? {}).ballot`. */
const VOTE_FIELDS: readonly string[] = ['ballot', 'value', 'from', 'slot'];

function quote(source: ParsedSource, node: AnyNode): string {
  const text = source.text.slice(node.start, node.end).replace(/\s+/g, ' ');
  if (text.length <= MAX_QUOTED_LENGTH) return text;
  return node.type === 'NewExpression' ? `new ${quote(source, node.callee)}(…)` : '(…)';
}

export function describeSlip(source: ParsedSource, expression: WatchedExpression, observation: ExpressionObservation): RuleSlip | null {
  const line = source.lineAt(expression.node.start);
  const toSlip = (predicate: string): RuleSlip => ({ line, message: `Line ${line} ${predicate}` });
  const text = quote(source, expression.node);
  switch (expression.kind) {
    case 'read': {
      if (mayBeIntended(source, expression, observation)) return null;
      const { object, field } = expression;
      const subject = object === null ? `the field ${field}` : `${quote(source, object)}.${field}`;
      return toSlip(`reads ${subject}, which does not exist. ${suggestRepair(source, expression, observation)}`.trimEnd());
    }
    case 'in': {
      const [key, method] = observation.type === 'array' ? ['an index', 'includes'] : ['a field', 'has'];
      const repair = `${quote(source, expression.node.right)}.${method}(${quote(source, expression.node.left)})`;
      return toSlip(`uses “in”, which looks for ${key} of the ${observation.type}, not for an item. Did you mean ${repair}?`);
    }
    case 'negative-index': {
      const repair = `${quote(source, expression.node.object)}.at(${quote(source, expression.node.property)})`;
      return toSlip(`reads ${text}, but a negative index does not count from the end. Did you mean ${repair}?`);
    }
    case 'condition':
      return toSlip(`tests ${text}, but even an empty array counts as true. Did you mean ${text}.length?`);
    case 'floor-division':
      return toSlip(`has “// 2”, which is a comment in JavaScript. Did you mean Math.floor(${text} / 2)?`);
    case 'half':
      return toSlip(`computes ${text} as ${observation.value}, because division does not round. Did you mean Math.floor(${text})?`);
  }
}

function mayBeIntended({ nodes }: ParsedSource, { field }: WatchedRead, { type, fields }: ExpressionObservation): boolean {
  const isAssigned = nodes.some((node) => node.type === 'AssignmentExpression' && fieldNameOf(node.left) === field);
  // Only some of the records that `restore` receives have a value.
  if (type === 'argument') return field === 'value' ? fields.split(' ').includes('type') : isAssigned && !isApiField(field);
  if (type !== 'object' && type !== 'function') return false;
  const properties = nodes.flatMap((node) => (node.type === 'ObjectExpression' ? node.properties : []));
  return isAssigned || VOTE_FIELDS.includes(field) || properties.some((property) => fieldNameOf(property) === field);
}

const isApiField = (field: string): boolean => [...VOTE_FIELDS, 'promised', 'vote', 'votes'].includes(field);

function suggestRepair(source: ParsedSource, { field, object }: WatchedRead, { type, value, fields }: ExpressionObservation): string {
  if (type === 'string' && object?.type === 'Identifier' && /^'\d+'$/.test(value) && isForInVariable(source, object.name))
    return `${object.name} is the index ${value}, because for…in loops over indexes. Did you mean for…of?`;
  if (type === 'string' || type === 'number' || type === 'boolean') return `The value is the ${type} ${value}, not an object.`;
  if (type === 'array' && VOTE_FIELDS.includes(field)) return 'The value is an array. Read the field from one of its items.';
  const names = fields.split(' ');
  // The fields of `node` differ between the functions, so the student may have seen this name in correct code.
  if (type === 'node' && isApiField(field)) return `In this function, node has only ${formatWordList(names)}.`;
  const nearest = nearestWord(field, fields.toLowerCase().split(' '));
  const synonym = SYNONYMS.find((group) => group.includes(field))?.find((name) => names.includes(name));
  const meant = synonym ?? names.find((name) => name.toLowerCase() === nearest);
  if (meant !== undefined) return `Did you mean ${meant}?`;
  return type === 'node' || type === 'argument' ? `The object has only ${formatWordList(names)}.` : '';
}

const isForInVariable = ({ nodes }: ParsedSource, name: string): boolean =>
  nodes
    .flatMap((node) => (node.type === 'ForInStatement' && node.left.type === 'VariableDeclaration' ? node.left.declarations : []))
    .some(({ id }) => id.type === 'Identifier' && id.name === name);
