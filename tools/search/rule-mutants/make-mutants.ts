// Makes mechanical mutants of rule code. Each differs from the source in one place.
import { parse, type AnyNode } from 'acorn';
import { full } from 'acorn-walk';

export interface RuleMutant {
  readonly functionName: string;
  readonly description: string;
  readonly source: string;
}

interface Span {
  readonly start: number;
  readonly end: number;
}

interface Edit extends Span {
  readonly replacement: string;
}

/** Each operator or name is replaced by the others in its group. */
const OPERATOR_GROUPS: readonly (readonly string[])[] = [
  ['<', '<=', '>', '>=', '===', '!=='],
  ['+', '-', '*', '/'],
  ['&&', '||'],
  ['++', '--'],
];
const NAME_GROUPS: readonly (readonly string[])[] = [
  ['max', 'min'],
  ['vote', 'promise', 'checkpoint'],
];

const alternativesOf = (item: string, groups: readonly (readonly string[])[]): readonly string[] =>
  groups.find((group) => group.includes(item))?.filter((other) => other !== item) ?? [];

const replaceWith = ({ start, end }: Span, replacements: readonly string[]): Edit[] =>
  replacements.map((replacement) => ({ start, end, replacement }));

function listEdits(node: AnyNode, source: string): readonly Edit[] {
  const textOf = ({ start, end }: Span): string => source.slice(start, end);
  const mutateCondition = (test: Span): Edit[] => replaceWith(test, [`!(${textOf(test)})`, 'true', 'false']);
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression': {
      const [left, right] = [textOf(node.left), textOf(node.right)];
      const others = alternativesOf(node.operator, OPERATOR_GROUPS).map((operator) => `${left} ${operator} ${right}`);
      return [...replaceWith(node, others), ...(OPERATOR_GROUPS[0]!.includes(node.operator) ? mutateCondition(node) : [])];
    }
    case 'UpdateExpression':
      return alternativesOf(node.operator, OPERATOR_GROUPS).flatMap((operator) => replaceWith(node, [textOf(node.argument) + operator]));
    case 'Literal':
      if (typeof node.value === 'number') return replaceWith(node, [`${node.value - 1}`, `${node.value + 1}`]);
      return alternativesOf(String(node.value), NAME_GROUPS).flatMap((name) => replaceWith(node, [`'${name}'`]));
    case 'MemberExpression':
      return textOf(node.object) === 'Math' ? replaceWith(node.property, alternativesOf(textOf(node.property), NAME_GROUPS)) : [];
    case 'IfStatement':
    case 'WhileStatement':
    case 'ConditionalExpression':
      return mutateCondition(node.test);
    case 'ReturnStatement':
      return node.argument ? replaceWith(node, [`${textOf(node.argument)};`]) : [];
    case 'BlockStatement':
      return node.body.flatMap((statement, index) => {
        const next = node.body[index + 1];
        const swapped = next ? replaceWith({ start: statement.start, end: next.end }, [`${textOf(next)}\n  ${textOf(statement)}`]) : [];
        return [...replaceWith(statement, ['']), ...swapped];
      });
    default:
      return [];
  }
}

export function makeMutants(source: string): readonly RuleMutant[] {
  const mutants = new Map<string, RuleMutant>();
  for (const declaration of parse(source, { ecmaVersion: 'latest' }).body) {
    if (declaration.type !== 'FunctionDeclaration') continue;
    full(declaration, (node) => {
      for (const { start, end, replacement } of listEdits(node, source)) {
        const mutated = source.slice(0, start) + replacement + source.slice(end);
        const line = source.slice(0, start).split('\n').length;
        const change = `${source.slice(start, end)} → ${replacement || '(deleted)'}`.replace(/\s+/g, ' ');
        const functionName = declaration.id.name;
        mutants.set(mutated, { functionName, description: `${functionName}, line ${line}: ${change}`, source: mutated });
      }
    });
  }
  return [...mutants.values()];
}
