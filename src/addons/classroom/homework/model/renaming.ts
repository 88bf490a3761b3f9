// The renaming of nodes and values that a student ID selects. Grading repeats these computations, so their results must never change.
import { digestText, spellNode, type Address, type NodeId } from '../../../../base/index.ts';
import { initialMembers } from '../../../../core/sim/config/config.ts';

/** The new ID of each node: `[2, 3, 1]` renames n1 to n2, n2 to n3, and n3 to n1. Other nodes and the clients keep their IDs. */
export type NodeOrder = readonly NodeId[];

const VALUE_COUNT = 99;
export const RENAMABLE_COMMAND_PATTERN = /^([A-Za-z]\w{0,9})=([1-9]\d?)$/;
const COMMAND_IN_PROSE = /(?<![\w=-])[A-Za-z]\w{0,9}=[1-9]\d?(?![\w%]|\.\d)/g;

export interface VariantRenaming {
  readonly order: NodeOrder;
  /** Renames the value of a command such as `x=4`. Returns any other word unchanged. */
  readonly command: (word: string) => string;
}

export const invertOrder = (order: NodeOrder): NodeOrder => order.map((_, i) => order.indexOf(i + 1) + 1);
export const renameNode = (order: NodeOrder, id: Address): Address => order[id - 1] ?? id;

export const renameNodesInText = (order: NodeOrder, text: string): string =>
  text.replace(/\bn([1-9])\b/g, (_, digit: string) => spellNode(renameNode(order, Number(digit))));

export const listRotationsAndMirrors = (count: number): readonly NodeOrder[] =>
  Array.from({ length: 2 * count }, (_, shift) =>
    Array.from({ length: count }, (_, i) => (((shift < count ? i : count - i) + shift) % count) + 1),
  );

/** Returns the arrangements of the nodes that an assignment's `variants` option names, without validating them. */
export function parseNodeOrders(variants: string, nodes: number): readonly NodeOrder[] {
  if (variants.startsWith('built-in:')) return listRotationsAndMirrors(nodes);
  if (!variants.startsWith('nodes:')) return [initialMembers(nodes)];
  return Array.from(variants.match(/\d+/g)!, (digits) => Array.from(digits, Number));
}

/** What can differ between the variants of an assignment. */
interface Variation {
  readonly variants: string | undefined;
  readonly orders: readonly NodeOrder[];
  readonly isRenamedKey: (key: string) => boolean;
}

/** Direction 1 leads from the base assignment to the student's variant, and -1 leads back. */
export function selectRenaming({ variants, orders, isRenamedKey }: Variation, student: string, direction: 1 | -1): VariantRenaming {
  const hash = digestText(`${variants} ${student}`);
  const offset = direction * (1 + (hash % (VALUE_COUNT - 1)));
  const order = orders[Math.floor(hash / VALUE_COUNT) % orders.length]!;
  return {
    order: direction === 1 ? order : invertOrder(order),
    command: (word) => {
      const [, key, value] = RENAMABLE_COMMAND_PATTERN.exec(word) ?? [];
      return key !== undefined && isRenamedKey(key) ? `${key}=${((Number(value) - 1 + offset + VALUE_COUNT) % VALUE_COUNT) + 1}` : word;
    },
  };
}

export const renameProse = ({ order, command }: VariantRenaming, text: string): string =>
  renameNodesInText(order, text).replace(COMMAND_IN_PROSE, command);

export const renameGoal = ({ order, command }: VariantRenaming, goal: string): string =>
  renameNodesInText(order, goal).replace(/\S+/g, command);
