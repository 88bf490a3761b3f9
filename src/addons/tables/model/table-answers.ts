// Answers the five usual questions about a table of logs. Each answer lists the claims that a solver decided, with their reasons.
import { capitalize, formatNodeList, nodeName, type NodeId, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { compareBallots } from '../../../consensus/index.ts';
import { hasTerms, listTableSlots, writtenSlotOf, type LogTable, type TableEntry } from '../../../core/table/log-table.ts';
import { formatTableBallot } from '../../../core/table/table-value.ts';
import type { TableAnswer, TableClaim, TableDecision, TableFinding, TableSolver } from '../../../core/table/table-solver.ts';

type SlotQuestion = 'chosen' | 'proposed' | 'lost';

/** Returns the five answers, or only the first if the table is impossible. */
export function answerTable(table: LogTable, solver: TableSolver): readonly TableAnswer[] {
  const claim = { kind: 'possible' } as const;
  const decision = solver.decide(table, claim);
  const outcome = describeVerdict(decision, 'Possible', 'Impossible');
  const summary = { yes: 'Yes.', no: 'No.', undecided: `${outcome}. The other answers assume that the state is possible.` }[
    decision.verdict
  ];
  const possible = {
    question: claim.kind,
    title: 'Is this state possible?',
    summary,
    findings: [{ ...decision, claim, subject: 'this state', outcome }],
  };
  if (decision.verdict === 'no') return [possible];
  const about = (question: SlotQuestion): TableAnswer => answerSlotQuestion(table, solver, question);
  return [possible, about('chosen'), answerElection(table, solver), about('proposed'), about('lost')];
}

function describeVerdict({ verdict, dependsOnHistory, dependsOnVariant }: TableDecision, yes: string, no: string): string {
  if (dependsOnVariant === true) return 'Depends on the protocol variant';
  return verdict === 'yes' ? yes : verdict === 'no' ? no : dependsOnHistory === true ? 'Depends on the history' : 'Undecided';
}

function answerElection(table: LogTable, solver: TableSolver): TableAnswer {
  const findings = table.rows.map((_, i): TableFinding => {
    const claim = { kind: 'elected', node: i + 1 } as const;
    const decision = solver.decide(table, claim);
    return { ...decision, claim, subject: nodeName(claim.node), outcome: describeVerdict(decision, 'Can be elected', 'Cannot be elected') };
  });
  const summary = [...new Set(findings.toSorted(byVerdict).map((f) => f.outcome))]
    .map((outcome) => `${outcome}: ${formatNodeList(findings.flatMap((f, i) => (f.outcome === outcome ? [i + 1] : [])))}.`)
    .join(' ');
  return { question: 'elected', title: 'Who can be elected?', summary, findings };
}

const VERDICT_ORDER = ['yes', 'undecided', 'no'];
const byVerdict = (a: TableDecision, b: TableDecision): number => VERDICT_ORDER.indexOf(a.verdict) - VERDICT_ORDER.indexOf(b.verdict);

/** Returns one node for each distinct entry in the slot: each term in Raft, or each value in Paxos. The highest ballot comes first. */
function nodesWithDistinctEntries(table: LogTable, slot: Slot): readonly NodeId[] {
  const held = table.rows.flatMap(({ entries }, i) => (entries[slot - 1] ? [{ node: i + 1, entry: entries[slot - 1]! }] : []));
  const sorted = held.sort((a, b) => compareBallots(b.entry.ballot, a.entry.ballot));
  const identities = sorted.map(({ entry }) => (hasTerms(table) ? entry.ballot.round : entry.value));
  return sorted.filter((_, i) => identities.indexOf(identities[i]!) === i).map(({ node }) => node);
}

/** One claim about each slot from `slot` to `lastSlot`, all with the same outcome. */
interface SlotRange {
  readonly slot: Slot;
  lastSlot: Slot;
  /** The node that identifies the entry, or null for a new entry. */
  readonly node: NodeId | null;
  readonly claim: TableClaim;
  readonly decision: TableDecision;
  readonly outcome: string;
}

function answerSlotQuestion(table: LogTable, solver: TableSolver, question: SlotQuestion): TableAnswer {
  const decided = listTableSlots(table).flatMap((slot) => decideSlot(table, solver, question, slot));
  const findings = mergeRanges(decided, (range) => patternOf(table, range)).map((range): TableFinding => ({
    ...range.decision,
    claim: range.claim,
    lastSlot: range.lastSlot,
    subject: describeEntries(table, range),
    outcome: range.outcome,
  }));
  // The entries that cannot be lost answer the common question of which entries are safe.
  const listed = question === 'lost' ? decided : decided.filter(({ decision }) => decision.verdict !== 'no');
  const { choose } = termsOf(table);
  const [title, emptySummary] = {
    chosen: [
      `Which entries are ${choose.participle}?`,
      table.chosenPrefix === undefined ? 'None.' : `None after slot ${writtenSlotOf(table, table.chosenPrefix)}.`,
    ],
    proposed: [
      `Which entries must or may a new leader ${leaderVerbOf(table)}?`,
      'The logs are empty, so a new leader may write any entry.',
    ],
    lost: ['Which entries can still be lost?', 'None.'],
  }[question];
  return { question, title: title!, summary: summarize(table, listed) || emptySummary!, findings };
}

const leaderVerbOf = (table: LogTable): string => (hasTerms(table) ? 'keep' : 'propose');

function decideSlot(table: LogTable, solver: TableSolver, kind: SlotQuestion, slot: Slot): readonly SlotRange[] {
  const claims: (TableClaim & { readonly node: NodeId | null })[] = nodesWithDistinctEntries(table, slot).map((node) => ({
    kind,
    node,
    slot,
  }));
  if (kind === 'proposed') claims.push({ kind, node: null, slot });
  const decisions = claims.map((claim) => solver.decide(table, claim));
  const isOnlyChoice = decisions.filter(({ verdict }) => verdict !== 'no').length === 1;
  const [{ choose }, verb] = [termsOf(table), leaderVerbOf(table)];
  return claims.map((claim, i) => {
    const [yes, no] = {
      chosen: [capitalize(choose.participle), `Not ${choose.participle}`],
      proposed:
        claim.node === null
          ? ['May write a new entry', 'Cannot write a new entry']
          : [`${isOnlyChoice ? 'Must' : 'May'} ${verb}`, `Cannot ${verb}`],
      lost: ['Can be lost', 'Cannot be lost'],
    }[kind];
    return { slot, lastSlot: slot, node: claim.node, claim, decision: decisions[i]!, outcome: describeVerdict(decisions[i]!, yes!, no!) };
  });
}

/** Joins ranges in consecutive slots that have the same outcome and the same key. */
function mergeRanges(ranges: readonly SlotRange[], keyOf: (range: SlotRange) => unknown): SlotRange[] {
  const merged: SlotRange[] = [];
  const latest = new Map<string, SlotRange>();
  for (const range of ranges) {
    const key = JSON.stringify([range.outcome, range.node === null, keyOf(range)]);
    const previous = latest.get(key);
    if (previous?.lastSlot === range.slot - 1) previous.lastSlot = range.lastSlot;
    else {
      merged.push({ ...range });
      latest.set(key, merged.at(-1)!);
    }
  }
  return merged;
}

/** Returns a key that is equal for slots with the same reason: in Raft, one term on the same servers; in Paxos, the same votes. */
function patternOf(table: LogTable, { slot, node, decision }: SlotRange): unknown {
  const column = table.rows.map((row) => row.entries[slot - 1] ?? null);
  if (!hasTerms(table))
    return [node, column.map((entry) => entry && [entry.ballot, column.findIndex((other) => other?.value === entry.value)])];
  const term = node === null ? null : column[node - 1]!.ballot.round;
  return term === null ? decision.quorum : [term, column.map((entry) => entry?.ballot.round === term)];
}

function describeEntries(table: LogTable, { slot, lastSlot, node }: SlotRange): string {
  const [first, last] = [writtenSlotOf(table, slot), writtenSlotOf(table, lastSlot)];
  const slots = `${termsOf(table).slot.singular} ${first === last ? first : `${first}–${last}`}`;
  if (node === null) return slots;
  const entries = table.rows[node - 1]!.entries.slice(slot - 1, lastSlot) as readonly TableEntry[];
  if (hasTerms(table)) return `${slots} (term ${formatTableBallot(entries[0]!.ballot)})`;
  const values = entries.every((entry) => entry.value === entries[0]!.value) ? [entries[0]!.value] : entries.map((entry) => entry.value);
  return `${slots} (${(values.length > 3 ? [values[0], '…', values.at(-1)] : values).join(', ')})`;
}

const MAX_SUBJECTS_IN_SUMMARY = 8;

/** Lists the entries, grouped by outcome. */
function summarize(table: LogTable, decided: readonly SlotRange[]): string {
  const keyOf = ({ node, slot }: SlotRange): unknown =>
    node !== null && hasTerms(table) ? table.rows[node - 1]!.entries[slot - 1]!.ballot : node;
  const listed = mergeRanges(decided, keyOf).sort((a, b) => byVerdict(a.decision, b.decision));
  return [...new Set(listed.map((range) => range.outcome))]
    .map((outcome) => {
      const subjects = listed.filter((range) => range.outcome === outcome).map((range) => describeEntries(table, range));
      const more = subjects.length - MAX_SUBJECTS_IN_SUMMARY;
      return `${outcome}: ${subjects.slice(0, MAX_SUBJECTS_IN_SUMMARY).join(', ')}${more > 0 ? ` and ${more} more` : ''}.`;
    })
    .join(' ');
}
