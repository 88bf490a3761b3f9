// Keeps the notation in which a table was typed. The table, its answers and its scenarios use the default notation until they are displayed.
import { currentNotation, maxOf, nodeNamesToField, printNotation, type NodeId, type Notation } from '../../base/index.ts';

export interface NamedNode {
  readonly name: string;
  readonly node: NodeId;
}

/** Returns the names without spaces and ornaments, by node. Only numbered names leave gaps, so a missing node gets the name of its number. */
export function listTypedNames(named: readonly NamedNode[]): string[] {
  const typed = new Map(named.map(({ name, node }) => [node, name.normalize('NFKC').replace(/[\s()_*†‡-]/g, '')]));
  const [first = ''] = typed.values();
  return Array.from({ length: Math.max(0, maxOf([...typed.keys()])) }, (_, i) => typed.get(i + 1) ?? first.replace(/\d*$/, String(i + 1)));
}

/** Returns a notation with these node names, or an empty notation if a run cannot use them. */
export function namesToNotation(names: readonly string[]): Notation {
  const field = nodeNamesToField(names);
  return field.ok ? { names: field.value } : {};
}

/** The table's own notation wins over that of the course. */
export const displayNotationOf = ({ notation }: { readonly notation?: Notation }): Notation => ({ ...currentNotation(), ...notation });

/** Makes the run of a scenario use the notation, unless the scenario starts with its own. */
export const withNotationLine = (scenario: string, notation: Notation): string =>
  printNotation(notation) === '' || scenario.startsWith('notation ') ? scenario : `notation ${printNotation(notation)}\n${scenario}`;
