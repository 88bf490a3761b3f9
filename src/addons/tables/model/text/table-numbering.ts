// Gives the nodes of a pasted table the numbers from 1, and renumbers the votes, ballots and terms to match.
import { maxOf, spellNode, type NodeId, type Notation } from '../../../../base/index.ts';
import { MAX_TABLE_NODES } from '../../../../core/table/log-table.ts';
import { isBlankCell, splitBallotCell, splitEntryCell, splitUnnumberedVote, type WrittenBallot, type WrittenEntry } from '../table-grid.ts';
import type { ReadingNote } from './reading-notes.ts';
import { plainName, splitNumberedName } from './table-source.ts';
import { quote, refuse } from '../../../../core/syntax/source-line.ts';
import { isPlainValue } from '../../../../core/table/table-value.ts';

/** The cells of one row of the text, by their meaning. */
export interface NodeCells {
  readonly line: number;
  readonly name: string;
  readonly promised: string;
  readonly votedFor: string;
  /** Element 0 is slot 1. */
  readonly log: readonly string[];
}

interface RenumberedTable {
  readonly rows: readonly (NodeCells & { readonly node: NodeId })[];
  readonly notes: readonly ReadingNote[];
  /** The style of the ballots and values. */
  readonly notation: Notation;
}

const entriesOf = ({ log }: NodeCells, terms: boolean): (WrittenEntry | null)[] =>
  log.map((text) => (isBlankCell(text) ? null : splitEntryCell(text, terms)));

const spellNone = (text: string): string => (text !== '' && isBlankCell(text) ? 'none' : text);

/** A spreadsheet may write the number 3 as `3.0`. `hasOwnerZero` is true if some `3.0` must instead mean round 3 of node 0. */
export function renumberTable(rows: readonly NodeCells[], terms: boolean, hasOwnerZero: boolean): RenumberedTable {
  const ballots = rows
    .flatMap((row) => [splitBallotCell(row.promised, terms), ...entriesOf(row, terms)])
    .filter((ballot) => ballot !== null);
  const written = new Set(ballots.flatMap(({ round, owner }) => (owner === '' || (round === 0 && owner === '0') ? [] : owner)));
  const names = rows.map(({ name }) => splitNumberedName(name));
  const hasNodeZero = names.some((name) => name?.number === 0);
  const isDecimal = written.size <= 1 && !(hasNodeZero && hasOwnerZero);
  const owners = [...written].filter((owner) => owner !== '0' || !isDecimal);
  const numberOf = (reference: string): number | undefined => {
    const parts = splitNumberedName(reference);
    const isOwnPrefix = names.some((name) => name?.prefix === parts?.prefix);
    return parts?.prefix === '' || isOwnPrefix ? parts?.number : undefined;
  };
  const nodes = numberNodes(
    rows,
    owners.some((owner) => numberOf(owner) !== undefined),
  );
  const rowOf = (reference: string): NodeId | undefined => {
    const named = nodes.filter((_, i) => rows[i]!.name !== '' && plainName(rows[i]!.name) === plainName(reference));
    const numbered = nodes.filter((_, i) => /^\d+$/.test(reference) && names[i]?.number === Number(reference));
    return named[0] ?? (numbered.length === 1 ? numbered[0] : undefined);
  };
  const isOneFamily = names.every((name) => name !== null && name.prefix === names[0]?.prefix);
  const rowOfOwner = (owner: string): NodeId | undefined => (isOneFamily || !/^\d/.test(owner) ? rowOf(owner) : undefined);
  const ownerNodes = numberOwners(owners, rowOfOwner, numberOf, hasNodeZero || owners.includes('0'), maxOf(nodes));
  const shift = startsAtRoundZero(rows, terms) ? 1 : 0;
  const references = new Map(
    [...ownerNodes].filter(([owner, node]) => (/^n?\d+$/.test(owner) ? owner.replace('n', '') !== String(node) : !nodes.includes(node))),
  );
  const renumbered = rows.map((row, i) => {
    const format = ({ round, owner }: WrittenBallot): string => {
      if (owner === '' && round + shift > 0 && hasNodeZero && ballots.some((other) => other.round === round && /^[1-9]/.test(other.owner)))
        refuse(
          row.line,
          `the ballot ${round}, which a spreadsheet may have shortened from ${round}.0`,
          `an owner, as in ${round}.${rows[0]!.name}`,
        );
      const node = ownerNodes.get(owner) ?? (owner === '0' && ownerNodes.size > 0 && shift > 0 ? 1 : undefined);
      return `${round + shift}${node === undefined || round + shift === 0 ? '' : `.${spellNode(node)}`}`;
    };
    const [promised, vote] = [splitBallotCell(row.promised, terms), terms ? rowOf(row.votedFor) : undefined];
    if (vote === undefined && hasNodeZero && numberOf(row.votedFor) !== undefined && !isBlankCell(row.votedFor))
      refuse(row.line, `a vote for ${quote(row.votedFor)}`, 'the name or the number of a row');
    if (/^\d+$/.test(row.votedFor) && row.name !== '' && vote !== Number(row.votedFor))
      references.set(row.votedFor, vote ?? Number(row.votedFor));
    const entries = entriesOf(row, terms);
    return {
      ...row,
      node: nodes[i]!,
      promised: promised === null ? spellNone(row.promised) : format(promised),
      votedFor: vote === undefined ? spellNone(row.votedFor) : spellNode(vote),
      log: entries.map((entry, slot) => (entry === null ? row.log[slot]! : `${format(entry)} ${entry.value ?? ''}`.trim())),
    };
  });
  const proposers = [...new Set(ownerNodes.values())].filter((node) => node > maxOf(nodes)).sort((a, b) => a - b);
  const notes: ReadingNote[] = [];
  if (references.size > 0) notes.push({ about: 'references', place: terms ? 'votes' : 'ballots', nodes: [...references] });
  if (proposers.length > 0) notes.push({ about: 'missing-proposers', nodes: proposers });
  if (shift > 0) notes.push(`The text counts ${terms ? 'terms' : 'rounds'} from 0, so each is 1 higher here.`);
  const ownersAreNumbers = [...ownerNodes].every(([owner, node]) => owner === String(node));
  const hasPlainValues = rows.some((row) =>
    [...entriesOf(row, terms), ...row.log.map(splitUnnumberedVote)].some((entry) => isPlainValue(entry?.value ?? null)),
  );
  const notation: Notation = {
    // Owners that are not the nodes' numbers are shown by name, as in `3.S0`.
    ...(ownerNodes.size > 0 &&
      (ownersAreNumbers ? { ballots: '2.5' } : [...ownerNodes.keys()].some((owner) => !/^n\d/.test(owner)) && { ballots: '2.n5' })),
    ...(hasPlainValues && { values: 'plain' }),
  };
  return { rows: renumbered, notes, notation };
}

/**
 * Names such as S1 to S5 keep their numbers, and a missing number is a node with an empty log. Other names are numbered in the order of
 * the rows, unless their numbers decide the order of ballots.
 */
export function numberNodes(rows: readonly { readonly name: string }[], ordersBallots: boolean): readonly NodeId[] {
  const names = rows.map(({ name }) => splitNumberedName(name));
  const numbers = names.flatMap((name) => (name !== null && name.prefix === names[0]?.prefix ? name.number : []));
  if (new Set(numbers).size < rows.length) return rows.map((_, i) => i + 1);
  if (numbers.every((n) => n >= 1 && n <= MAX_TABLE_NODES)) return numbers;
  return numbers.map((n, i) => (ordersBallots ? numbers.filter((other) => other <= n).length : i + 1));
}

/** Maps each owner of a ballot to a node. Numbered owners keep their order, and other proposers without a row follow them. */
function numberOwners(
  owners: readonly string[],
  rowOf: (reference: string) => NodeId | undefined,
  numberOf: (reference: string) => number | undefined,
  countsFromZero: boolean,
  lastRow: NodeId,
): Map<string, NodeId> {
  const allHaveRows = owners.every((owner) => numberOf(owner) === undefined || rowOf(owner) !== undefined);
  const nodes = new Map<string, NodeId>();
  for (const owner of owners) {
    const [number, ownName] = [numberOf(owner), /^[ns](\d+)$/i.exec(owner)?.[1]];
    const node = number === undefined || allHaveRows ? (rowOf(owner) ?? ownName) : number + (countsFromZero ? 1 : 0);
    if (node !== undefined) nodes.set(owner, Number(node));
  }
  let last = Math.max(lastRow, ...nodes.values());
  for (const owner of owners.toSorted()) if (!nodes.has(owner)) nodes.set(owner, ++last);
  return nodes;
}

/** A 0 can also stand for an empty cell or for an initial value, so only a real entry or ballot shows that the text counts from 0. */
function startsAtRoundZero(rows: readonly NodeCells[], terms: boolean): boolean {
  const logs = rows.map((row) => entriesOf(row, terms));
  if (!terms) {
    const promises = rows.map(({ promised }) => splitBallotCell(promised, false));
    return (
      logs.flat().some((vote) => vote?.round === 0 && vote.value !== '0') || promises.some((b) => b?.round === 0 && !/^0?$/.test(b.owner))
    );
  }
  const changes = logs.flatMap((log) =>
    log.slice(1).flatMap((entry, i) => (entry === null || log[i] === null ? [] : [[log[i]!.round, entry.round] as const])),
  );
  return changes.some(([from, to]) => from === 0 && to > 0) && !changes.some(([from, to]) => from > 0 && to === 0);
}
