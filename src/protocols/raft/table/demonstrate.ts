// Writes the scenarios that show a "yes" verdict. Each scenario ends with `expect` lines that check the claim on the engine.
import { formatWordList, spellAddress, spellNode, type NodeId, type Slot } from '../../../base/index.ts';
import { tableToScenario, type LogTable } from '../../../core/table/log-table.ts';
import { entryCommandText, tableEntryToOperation } from '../../../core/table/table-value.ts';
import type { TableClaim } from '../../../core/table/table-solver.ts';
import { raftTermToBallot } from '../../../consensus/index.ts';
import { electableServers, electableServersWith, findLossPlan } from './decide-future.ts';
import { finalTermOf, type History, type ElectedLeadership } from './history.ts';
import {
  commonPrefix,
  compareLogs,
  EMPTY_LOG,
  highestTermOf,
  lastTerm,
  otherServers,
  prefixBeforeTerm,
  prefixOf,
  termAt,
  type TableServer,
  type TermLog,
} from './table-logs.ts';
import { formatEntry } from './phrases.ts';

/** The user can have 64 unanswered commands, and a leader can have 64 uncommitted entries. */
const MAX_SCRIPTED_ENTRIES = 64;
/** More leaderships could take longer than the election timeout. */
const MAX_SCRIPTED_LEADERSHIPS = 16;
/** Keeps each `run until` line below its limit of events. */
const ENTRIES_PER_WAIT = 500;

/** Requires the verdict "yes". `history` is a run that reaches the table, or null if the table's possibility is undecided. */
export function writeDemonstration(
  table: LogTable,
  servers: readonly TableServer[],
  history: History | null,
  claim: Exclude<TableClaim, { kind: 'noOp' }>,
): string {
  const [title, ...lines] = claim.kind === 'possible' ? showPossible(table, servers, history!) : showFuture(table, servers, history, claim);
  return `title ${title!}\n${lines.join('\n')}\n`;
}

const expectLog = ({ id, log }: TableServer): string =>
  `expect log ${log.length === 0 ? 'empty' : log.terms.join(' ')} on ${spellNode(id)}`;

function showPossible(table: LogTable, servers: readonly TableServer[], { leaderships }: History): string[] {
  const withTerm = servers.filter((s) => s.term !== null && s.term > 0);
  const expectations = [...servers.map(expectLog), ...withTerm.map((s) => `expect term t${s.term!} on ${spellNode(s.id)}`)];
  const entries = leaderships.reduce((sum, { log, term }) => sum + log.length - prefixBeforeTerm(log, term).length, 0);
  if (entries > MAX_SCRIPTED_ENTRIES || leaderships.length > MAX_SCRIPTED_LEADERSHIPS)
    return [
      'The logs of the table',
      'about The table is too large to rebuild from empty disks, so this run starts from it.',
      tableToScenario(table),
      ...servers.map(
        ({ id, log }) => `expect ${log.length === 0 ? 'log empty' : `stored ${log.length} t${lastTerm(log)}`} on ${spellNode(id)}`,
      ),
    ];

  const logs = servers.map(() => EMPTY_LOG);
  const lines = leaderships.flatMap((l) => leadershipLines(logs, l, (index) => commandOf(table, index, l.term)));
  const tookPart = (s: TableServer): boolean =>
    leaderships.some((l) => l.term === s.term && [...l.voters, ...l.copies.map(({ id }) => id)].includes(s.id));
  const timeouts = withTerm.filter((s) => !tookPart(s)).map((s) => `timeout ${spellNode(s.id)} term ${s.term!}`);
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
  const given = copies.find((entry) => entry.value !== null && tableEntryToOperation(entry) !== null);
  return entryCommandText(given ?? { ballot: raftTermToBallot(term), value: null });
}

function showFuture(
  table: LogTable,
  servers: readonly TableServer[],
  history: History | null,
  claim: Exclude<TableClaim, { kind: 'possible' | 'noOp' }>,
): string[] {
  const logs = servers.map((s) => s.log);
  const start = tableToScenario(table, SCRIPTED_CLUSTER_OPTIONS);
  const term = (history === null ? highestTermOf(servers) : finalTermOf(history)) + 1;
  if (claim.kind === 'elected')
    return [`${spellNode(claim.node)} is elected`, start, '', ...electionLines(claim.node, term), `expect leader ${spellNode(claim.node)}`];

  const { slot } = claim;
  if (claim.node === null) {
    const leader = electableServersWith(logs, null, slot)[0]!;
    return [`${spellNode(leader)} appends a new entry at index ${slot}`, start, ...commitThrough(leader, logs[leader - 1]!, term, slot)];
  }
  const entry = prefixOf(logs[claim.node - 1]!, slot);
  if (claim.kind === 'lost') {
    const { overwrites, leader } = findLossPlan(logs, entry)!;
    const lines = overwrites.flatMap((overwrite, i) =>
      leadershipLines(logs, { ...overwrite, term: term + i, log: logs[overwrite.leader - 1]! }, () => ''),
    );
    if (lines.length > 0) lines.push('heal');
    return [
      `${spellNode(leader)} replaces ${formatEntry(entry)}`,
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
  return [`${spellNode(leader)} keeps ${formatEntry(entry)}`, start, ...before, ...commitThrough(leader, logs[leader - 1]!, term, slot)];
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

// Writes the scenario lines that make the engine perform one leadership of textbook Raft. The engine's leader appends a no-op and sends
// all entries that a follower lacks. Crashes before the fsync remove the no-op, or the surplus entries, where the leadership has none.

/** No election timer fires, no command is retried, no log is truncated, and a silent follower gets a resend soon. */
const SCRIPTED_CLUSTER_OPTIONS = 'timeout=10s resend=30ms window=64 checkpoint=0 client-timeout=60s';

/** Returns the line that connects the nodes of `group` and isolates every other node. */
const connectOnly = (logs: readonly TermLog[], group: readonly NodeId[]): string => {
  const alone = otherServers(logs, group);
  const groups = [group.toSorted((a, b) => a - b), ...alone.map((id) => [id])].filter((ids) => ids.length > 0);
  return groups.length === 1 ? 'heal' : `partition ${groups.map((ids) => ids.map(spellAddress).join(' ')).join(' | ')}`;
};

const disconnectAll = (logs: readonly TermLog[]): string => connectOnly(logs, []);

const electionLines = (leader: NodeId, term: number): string[] => [
  `timeout ${spellNode(leader)} term ${term}`,
  `run until leader ${spellNode(leader)}`,
];

/** Returns one `command` line for each run of equal commands. */
function commandLines(leader: NodeId, commands: readonly string[]): string[] {
  const starts = commands.flatMap((command, i) => (command === commands[i - 1] ? [] : [i]));
  return starts.map((start, i) => {
    const times = (starts[i + 1] ?? commands.length) - start;
    return `command ${commands[start]!} to ${spellNode(leader)}${times > 1 ? ` ${times} times` : ''}`;
  });
}

/**
 * Returns the lines of one term and updates `logs`. The term ends with the leader restarted and no message in flight between nodes.
 * `commandAt` returns the command for an index of the leader's own entries.
 */
function leadershipLines(logs: TermLog[], leadership: ElectedLeadership, commandAt: (index: Slot) => string): string[] {
  const { term, leader, log, voters, copies } = leadership;
  const inherited = prefixBeforeTerm(log, term).length;
  const appends = log.length > inherited;
  const lines = [
    '',
    `# Term ${term}: ${spellNode(leader)} is elected by ${formatWordList(voters.map(spellNode))}.`,
    connectOnly(logs, voters),
    ...electionLines(leader, term),
  ];
  if (!appends) lines.push(`# ${spellNode(leader)}’s no-op never reaches its disk.`, `stall ${spellNode(leader)} 10s`);

  for (const { id, log: copy } of copies.filter((c) => c.log.length <= inherited))
    lines.push(
      `# ${spellNode(id)} crashes before the entries after index ${copy.length} reach its disk.`,
      connectOnly(logs, [leader, id]),
      `run until stored ${copy.length} t${lastTerm(copy)} on ${spellNode(id)}`,
      `crash ${spellNode(id)} keeping ${copy.length - commonPrefix(logs[id - 1]!, copy).length}`,
      disconnectAll(logs),
      `restart ${spellNode(id)}`,
    );

  const receivers = [{ id: leader, log }, ...copies].filter((c) => c.log.length > inherited);
  let appended = inherited + 1;
  for (const length of new Set(receivers.map((c) => c.log.length).toSorted((a, b) => a - b))) {
    const group = receivers.filter((c) => c.log.length >= length).map(({ id }) => id);
    const commands = Array.from({ length: length - appended }, (_, i) => commandAt(appended + 1 + i));
    lines.push(
      connectOnly(logs, group),
      ...commandLines(leader, commands),
      `run until ${group.map((id) => `synced ${length} t${term} on ${spellNode(id)}`).join(' and ')}`,
    );
    appended = length;
  }

  logs[leader - 1] = log;
  for (const copy of copies) logs[copy.id - 1] = copy.log;
  lines.push(disconnectAll(logs), `crash ${spellNode(leader)} keeping 0`, `restart ${spellNode(leader)}`, 'run 10ms');
  return withoutRepeatedPartitions(lines);
}

function withoutRepeatedPartitions(lines: readonly string[]): string[] {
  const isPartition = (line: string): boolean => line === 'heal' || line.startsWith('partition ');
  return lines.filter((line, i) => !isPartition(line) || line !== lines.slice(0, i).findLast(isPartition));
}
