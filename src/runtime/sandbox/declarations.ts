// Finds the rule functions that a source declares, and the declarations that will not do what their author expects.
import type { AnyNode } from 'acorn';
import { nearestWord } from '../../base/nearest-word.ts';
import { RULE_FUNCTION_NAMES, type RuleFunctionName, type RuleWarning } from '../../consensus/rule-code.ts';
import { PROVIDED_NAMES } from './harness.ts';
import { childrenOf, createSyntaxError, type ParsedSource } from './parse-source.ts';

export interface RuleDeclaration {
  readonly firstLine: number;
  readonly lastLine: number;
  /** The lines of the function's own return statements. */
  readonly returnLines: readonly number[];
}

export interface Declarations {
  readonly rules: ReadonlyMap<RuleFunctionName, RuleDeclaration>;
  readonly warnings: readonly RuleWarning[];
}

interface Binding {
  readonly name: string;
  readonly node: AnyNode;
  readonly value: AnyNode;
}

const isRuleName = (name: string): name is RuleFunctionName => RULE_FUNCTION_NAMES.some((rule) => rule === name);
const isFunction = (node: AnyNode | null | undefined): boolean => node?.type.includes('Function') ?? false;

export function findDeclarations(source: ParsedSource): Declarations {
  const rules = new Map<RuleFunctionName, RuleDeclaration>();
  const warnings: RuleWarning[] = [];
  const identifiers = source.nodes.flatMap((node) => (node.type === 'Identifier' ? [node.name] : []));
  for (const { name, node, value } of source.tree.body.flatMap((statement) => bindingsOf(source, statement))) {
    const line = source.lineAt(node.start);
    if (PROVIDED_NAMES.includes(name)) throw createSyntaxError(`Synod already defines ${name}. Remove or rename this declaration.`, line);
    if (isRuleName(name)) {
      const earlier = rules.get(name);
      if (earlier)
        warnings.push({ line: earlier.firstLine, message: `${name} is defined again in line ${line}, which replaces this definition.` });
      rules.set(name, { firstLine: line, lastLine: source.lineAt(node.end), returnLines: findReturnLines(source, value) });
    } else if (isFunction(value) && identifiers.indexOf(name) === identifiers.lastIndexOf(name)) {
      warnings.push({ line, message: describeUnused(name) });
    } else if (['NewExpression', 'ArrayExpression', 'ObjectExpression'].includes(value.type)) {
      warnings.push({ line, message: `${name} is created again for each call, so it cannot remember anything between calls.` });
    }
  }
  const log = source.nodes.find((node) => node.type === 'Identifier' && node.name === 'console');
  if (log)
    warnings.push({
      line: source.lineAt(log.start),
      message: 'Console output appears only below a call that fails. To see it for any other call, throw an error after you print.',
      isAboutConsole: true,
    });
  for (const node of source.nodes) {
    const name = definedFunctionName(node);
    if (name === null || !isRuleName(name) || rules.has(name)) continue;
    const message = `Synod cannot call ${name} here. Declare it as “function ${name}(…)”, outside all other functions, classes and objects.`;
    throw createSyntaxError(message, source.lineAt(node.start));
  }
  return { rules, warnings: warnings.sort((a, b) => a.line - b.line) };
}

/** The name under which a declaration, method or assignment defines a function. */
function definedFunctionName(node: AnyNode): string | null {
  const nameOf = (target: AnyNode | null | undefined): string | null => {
    if (target?.type === 'MemberExpression') return nameOf(target.property);
    return target?.type === 'Identifier' ? target.name : null;
  };
  if (node.type === 'FunctionDeclaration' || (node.type === 'VariableDeclarator' && isFunction(node.init))) return nameOf(node.id);
  if ('key' in node && isFunction(node.value)) return nameOf(node.key);
  if (node.type === 'ExportSpecifier') return nameOf(node.exported);
  return node.type === 'AssignmentExpression' && isFunction(node.right) ? nameOf(node.left) : null;
}

function describeUnused(name: string): string {
  const nearest = nearestWord(
    name,
    RULE_FUNCTION_NAMES.map((rule) => rule.toLowerCase()),
  );
  const meant = RULE_FUNCTION_NAMES.find((rule) => rule.toLowerCase() === nearest);
  return `${name} is never called, because it is not the name of a rule.${meant ? ` Did you mean ${meant}?` : ''}`;
}

function bindingsOf(source: ParsedSource, node: AnyNode): Binding[] {
  if ('declaration' in node && node.declaration) return bindingsOf(source, node.declaration);
  if (node.type === 'FunctionDeclaration' && node.id) return [{ name: node.id.name, node, value: node }];
  if (node.type !== 'VariableDeclaration') return [];
  return node.declarations.flatMap((declarator) => {
    const { id, init } = declarator;
    if (node.kind !== 'const' && !isFunction(init)) {
      const message = `A ${node.kind} variable outside a function would be reset before each call. Move it into a function, or use const for a constant.`;
      throw createSyntaxError(message, source.lineAt(declarator.start));
    }
    return id.type === 'Identifier' && init ? [{ name: id.name, node: declarator, value: init }] : [];
  });
}

function findReturnLines(source: ParsedSource, node: AnyNode): number[] {
  if (node.type === 'ReturnStatement') return [source.lineAt(node.start)];
  return childrenOf(node).flatMap((child) => (isFunction(child) ? [] : findReturnLines(source, child)));
}
