// The names of nodes, clients and ballots. `nodeName` and the `format…` functions write text for people, in the current notation. The
// `spell…` functions write the default notation, for text that is stored, parsed or compared.
import { formatWordList } from '../format.ts';
import { isClient, USER_CLIENT_ID, type Address, type NodeId } from '../units.ts';
import { currentNotation } from './current-notation.ts';
import { listBallotLabels, longestNameLength, nodeNameIn, parseNodeName, type Notation } from './notation.ts';

/** Returns `n3` in the default notation. */
export const nodeName = (node: NodeId): string => nodeNameIn(currentNotation(), node);

export const spellNode = (node: NodeId): string => `n${node}`;

const clientName = (client: Address): string => (client === USER_CLIENT_ID ? 'you' : `c${client - USER_CLIENT_ID}`);

/** Returns a node's name, or `you` or `c1` for a client. */
export const formatAddress = (address: Address): string => (isClient(address) ? clientName(address) : nodeName(address));

export const spellAddress = (address: Address): string => (isClient(address) ? clientName(address) : spellNode(address));

/** Returns `n3’s`, `c1’s` or `your`. */
export const formatPossessive = (address: Address): string => (address === USER_CLIENT_ID ? 'your' : `${formatAddress(address)}’s`);

/** Formats node IDs as `n1, n2 and n3`. */
export const formatNodeList = (nodes: readonly NodeId[]): string => formatWordList(nodes.map(formatAddress));

/** Formats a membership as it appears in a log entry: `{n1 n2 n4}`. */
export const formatMembers = (members: readonly NodeId[]): string => `{${members.map(nodeName).join(' ')}}`;

/** A longer name would leave a cell of the log no room for its value. */
const MAX_OWNER_NAME_LENGTH = 4;

/** A ballot without a label names its owner if its usual form is the label of another ballot. */
export function formatBallotIn(notation: Notation, round: number, owner: NodeId): string {
  if (notation.labels === undefined) return formatUnlabeledBallot(notation, round, owner);
  const labels = listBallotLabels(notation);
  const labeled = labels.find(([ballot]) => ballot === `${round}.${owner}`);
  if (labeled !== undefined) return labeled[1];
  const usual = formatUnlabeledBallot(notation, round, owner);
  return labels.some(([, label]) => label === usual) ? `${round}.${nodeNameIn(notation, owner)}` : usual;
}

/** As one number, the owner is the last digit. Owners from 10 on follow 9 as decimals, so the order is kept: 29, 29.10, 29.11, 31. */
function formatUnlabeledBallot(notation: Notation, round: number, owner: NodeId): string {
  if (notation.ballots === '25') return `${round}${owner < 10 ? '' : '9.'}${owner}`;
  return `${round}.${notation.ballots === '2.5' || longestNameLength(notation) > MAX_OWNER_NAME_LENGTH ? owner : nodeNameIn(notation, owner)}`;
}

/** Parses a ballot in this notation, or as `2.n5` or `2.5`. A custom label must contain a dot, because `3` could be a slot. */
export function parseBallotIn(notation: Notation, word: string): { readonly round: number; readonly node: NodeId } | null {
  const labeled = listBallotLabels(notation).find(([, label]) => label === word && /^\d+\.\d+$/.test(label));
  if (labeled !== undefined) return parseBallotIn({}, labeled[0]);
  const asOneNumber = notation.ballots === '25' ? /^([1-9]\d{0,8})(?:9\.(1\d)|([1-9]))$/.exec(word) : null;
  const [, round, owner, lastDigit] = asOneNumber ?? /^([1-9]\d{0,8})\.(.+)$/.exec(word) ?? [];
  const name = owner ?? lastDigit ?? '';
  const node = parseNodeName(/^\d/.test(name) ? `n${name}` : name, notation);
  return node === null ? null : { round: Number(round), node };
}
