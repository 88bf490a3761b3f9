// Rewrites rule code so that only some of its functions replace built-in rules. Every token stays on its line.
import { RULE_FUNCTION_NAMES, type RuleFunctionName } from '../../consensus/rule-code.ts';
import { findDeclarations } from './declarations.ts';
import { parseSource, type ParsedSource } from './parse-source.ts';
import type { SourceSpan } from './split-source.ts';

interface Edit extends SourceSpan {
  readonly replacement: string;
}

/** The source must compile. */
export function isolateRules(source: string, kept: readonly RuleFunctionName[]): string {
  const { rules } = findDeclarations(parseSource(source));
  let isolated = source;
  for (const name of RULE_FUNCTION_NAMES.filter((each) => rules.has(each) && !kept.includes(each))) {
    const parsed = parseSource(isolated);
    isolated = parsed.text;
    for (const { start, end, replacement } of listDisablingEdits(parsed, name).sort((a, b) => b.start - a.start))
      isolated = isolated.slice(0, start) + replacement + isolated.slice(end);
  }
  return isolated;
}

/** A rule that other code may call is renamed, which makes it a helper function. Otherwise its declaration is removed. */
function listDisablingEdits({ text, tree, nodes, lineAt }: ParsedSource, name: RuleFunctionName): Edit[] {
  // The key and the value of a shorthand property are two nodes at one offset.
  const mentions = new Map(nodes.filter((node) => node.type === 'Identifier' && node.name === name).map((node) => [node.start, node.end]));
  const declarations = tree.body.filter((node) => node.type === 'FunctionDeclaration' && node.id.name === name);
  if (mentions.size === declarations.length)
    return declarations.map(({ start, end }) => ({ start, end, replacement: `;${'\n'.repeat(lineAt(end) - lineAt(start))}` }));
  let helperName = `${name}_`;
  while (text.includes(helperName)) helperName += '_';
  return [...mentions].map(([start, end]) => ({ start, end, replacement: helperName }));
}
