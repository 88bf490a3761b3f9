// Writes the scenarios that show a "yes" verdict. Each scenario ends with `expect` lines that check the claim on the engine.
import type { NodeId, Slot } from '../../../base/units.ts';
import type { LogTable } from '../../../core/table/log-table.ts';
import { tableToScenario } from '../../../core/table/table-scenario.ts';
import type { TableClaim } from '../../../core/table/table-solver.ts';
import { entryCommandText, entryOperation } from '../../../core/table/table-value.ts';
import { raftTermToBallot } from '../../common/ballot.ts';
import { electableServers, electableServersWith, findLossPlan } from './future-leaders.ts';
import { finalTermOf, type History } from './history.ts';
import { commandLines, disconnectAll, electionLines, leadershipLines, SCRIPTED_CLUSTER_OPTIONS } from './leadership-script.ts';
import { formatEntry } from './phrases.ts';
import {
  compareLogs,
  EMPTY_LOG,
  highestTermOf,
  lastTerm,
  prefixBeforeTerm,
  prefixOf,
  type TableServer,
  termAt,
  type TermLog,
} from './table-logs.ts';

/** The user can have 64 unanswered commands, and a leader can have 64 uncommitted entries. */
const MAX_SCRIPTED_ENTRIES = 64;
/** More leaderships could take longer than the election timeout. */
const MAX_SCRIPTED_LEADERSHIPS = 16;
/** Keeps each `run until` line below its limit of events. */
const ENTRIES_PER_WAIT = 500;

/** Requires the verdict "yes". `history` is a run that reaches the table, or null if the table's possibility is undecided. */
export function writeDemonstration(table: LogTable, servers: readonly TableServer[], history: History | null, claim: TableClaim): string {
  const [title, ...lines] = claim.kind === 'possible' ? showPossible(table, servers, history!) : showFuture(table, servers, history, claim);
  return `title ${title!}\n${lines.join('\n')}\n`;
}

const expectLog = ({ id, log }: TableServer): string => `expect log ${log.length === 0 ? 'empty' : log.terms.join(' ')} on n${id}`;

function showPossible(table: LogTable, servers: readonly TableServer[], { leaderships }: History): string[] {
  const withTerm = servers.filter((s) => s.term !== null && s.term > 0);
  const expectations = [...servers.map(expectLog), ...withTerm.map((s) => `expect term t${s.term!} on n${s.id}`)];
  const entries = leaderships.reduce((sum, { log, term }) => sum + log.length - prefixBeforeTerm(log, term).length, 0);
  if (entries > MAX_SCRIPTED_ENTRIES || leaderships.length > MAX_SCRIPTED_LEADERSHIPS)
    return [
      'The logs of the table',
      'about The table is too large to rebuild from empty disks, so this run starts from it.',
      tableToScenario(table),
      ...servers.map(({ id, log }) => `expect ${log.length === 0 ? 'log empty' : `stored ${log.length} t${lastTerm(log)}`} on n${id}`),
    ];

  const logs = servers.map(() => EMPTY_LOG);
  const lines = leaderships.flatMap((l) => leadershipLines(logs, l, (index) => commandOf(table, index, l.term)));
  const tookPart = (s: TableServer): boolean =>
    leaderships.some((l) => l.term === s.term && [...l.voters, ...l.copies.map(({ id }) => id)].includes(s.id));
  const timeouts = withTerm.filter((s) => !tookPart(s)).map((s) => `timeout n${s.id} term ${s.term!}`);
  if (timeouts.length > 0)
    lines.push('', '# Elections without a winner raise the remaining terms.', disconnectAll(logs), ...timeouts, 'run until synced');
  return [
    'A run that produces the logs of the table',
    'about The run starts from empty disks. Each leader’s first entry is a no-op, so values and votes can differ from the table.',
    `cluster ${servers.length} exact protocol=raft ${SCRIPTED_CLUSTER_OPTIONS}`,
    ...lines,
    '',
    'heal',
    ...expectations,
  ];
}

// A client cannot request a no-op, so an entry without a command gets the default command of its term.
function commandOf(table: LogTable, index: Slot, term: number): string {
  const copies = table.rows.flatMap((row) => row.entries[index - 1] ?? []).filter((entry) => entry.ballot.round === term);
  const given = copies.find((entry) => entry.value !== null && entryOperation(entry) !== null);
  return entryCommandText(given ?? { ballot: raftTermToBallot(term), value: null });
}

function showFuture(
  table: LogTable,
  servers: readonly TableServer[],
  history: History | null,
  claim: Exclude<TableClaim, { kind: 'possible' }>,
): string[] {
  const logs = servers.map((s) => s.log);
  const start = tableToScenario(table, SCRIPTED_CLUSTER_OPTIONS);
  const term = (history === null ? highestTermOf(servers) : finalTermOf(history)) + 1;
  if (claim.kind === 'elected')
    return [`n${claim.node} is elected`, start, '', ...electionLines(claim.node, term), `expect leader n${claim.node}`];

  const { slot } = claim;
  if (claim.node === null) {
    const leader = electableServersWith(logs, null, slot)[0]!;
    return [`n${leader} appends a new entry at index ${slot}`, start, ...commitThrough(leader, logs[leader - 1]!, term, slot)];
  }
  const entry = prefixOf(logs[claim.node - 1]!, slot);
  if (claim.kind === 'lost') {
    const { overwrites, leader } = findLossPlan(logs, entry)!;
    const lines = overwrites.flatMap((overwrite, i) =>
      leadershipLines(logs, { ...overwrite, term: term + i, log: logs[overwrite.leader - 1]! }, () => ''),
    );
    if (lines.length > 0) lines.push('heal');
    return [
      `n${leader} replaces ${formatEntry(entry)}`,
      start,
      ...lines,
      ...commitThrough(leader, logs[leader - 1]!, term + overwrites.length, slot),
    ];
  }
  const before = claim.kind === 'chosen' ? [`expect committed ${slot} in fact`] : [];
  // The least up-to-date server that can be elected is the hardest test for a committed entry.
  const leader =
    claim.kind === 'proposed'
      ? electableServersWith(logs, entry, slot)[0]!
      : electableServers(logs).toSorted((a, b) => compareLogs(logs[a - 1]!, logs[b - 1]!))[0]!;
  return [`n${leader} keeps ${formatEntry(entry)}`, start, ...before, ...commitThrough(leader, logs[leader - 1]!, term, slot)];
}

/** Elects the leader, extends its log to `index` if needed, and expects its entry at that index to be committed on every server. */
function commitThrough(leader: NodeId, log: TermLog, term: number, index: Slot): string[] {
  const lines = ['', ...electionLines(leader, term)];
  const missing = Math.max(0, index - log.length - 1);
  if (missing <= MAX_SCRIPTED_ENTRIES) lines.push(...commandLines(leader, Array<string>(missing).fill(`x=${term}`)));
  else {
    lines.push('set clients=16');
    for (let reached = log.length + ENTRIES_PER_WAIT; reached < index; reached += ENTRIES_PER_WAIT)
      lines.push(`run until committed ${reached}`);
  }
  return [
    ...lines,
    `run until committed ${index} everywhere`,
    `expect committed ${index} in fact`,
    `expect stored ${index} t${termAt(log, index) || term} everywhere`,
  ];
}
