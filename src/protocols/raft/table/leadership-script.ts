// Writes the scenario lines that make the engine perform one leadership of textbook Raft. The engine's leader appends a no-op and sends
// all entries that a follower lacks. Crashes before the fsync remove the no-op, or the surplus entries, where the leadership has none.
import { formatNodeList } from '../../../base/format.ts';
import { formatAddress, type NodeId, type Slot } from '../../../base/units.ts';
import type { ElectedLeadership } from './history.ts';
import { commonPrefix, lastTerm, otherServers, prefixBeforeTerm, type TermLog } from './table-logs.ts';

/** No election timer fires, no command is retried, no log is truncated, and a silent follower gets a resend soon. */
export const SCRIPTED_CLUSTER_OPTIONS = 'timeout=10s resend=30ms window=64 checkpoint=0 client-timeout=60s';

/** Returns the line that connects the nodes of `group` and isolates every other node. */
const connectOnly = (logs: readonly TermLog[], group: readonly NodeId[]): string => {
  const alone = otherServers(logs, group);
  const groups = [group.toSorted((a, b) => a - b), ...alone.map((id) => [id])].filter((ids) => ids.length > 0);
  return groups.length === 1 ? 'heal' : `partition ${groups.map((ids) => ids.map(formatAddress).join(' ')).join(' | ')}`;
};

export const disconnectAll = (logs: readonly TermLog[]): string => connectOnly(logs, []);

export const electionLines = (leader: NodeId, term: number): string[] => [`timeout n${leader} term ${term}`, `run until leader n${leader}`];

/** Returns one `command` line for each run of equal commands. */
export function commandLines(leader: NodeId, commands: readonly string[]): string[] {
  const starts = commands.flatMap((command, i) => (command === commands[i - 1] ? [] : [i]));
  return starts.map((start, i) => {
    const times = (starts[i + 1] ?? commands.length) - start;
    return `command ${commands[start]!} to n${leader}${times > 1 ? ` ${times} times` : ''}`;
  });
}

/**
 * Returns the lines of one term and updates `logs`. The term ends with the leader restarted and no message in flight between nodes.
 * `commandAt` returns the command for an index of the leader's own entries.
 */
export function leadershipLines(logs: TermLog[], leadership: ElectedLeadership, commandAt: (index: Slot) => string): string[] {
  const { term, leader, log, voters, copies } = leadership;
  const inherited = prefixBeforeTerm(log, term).length;
  const appends = log.length > inherited;
  const lines = [
    '',
    `# Term ${term}: n${leader} is elected by ${formatNodeList(voters)}.`,
    connectOnly(logs, voters),
    ...electionLines(leader, term),
  ];
  if (!appends) lines.push(`# n${leader}’s no-op never reaches its disk.`, `stall n${leader} 10s`);

  for (const { id, log: copy } of copies.filter((c) => c.log.length <= inherited))
    lines.push(
      `# n${id} crashes before the entries after index ${copy.length} reach its disk.`,
      connectOnly(logs, [leader, id]),
      `run until stored ${copy.length} t${lastTerm(copy)} on n${id}`,
      `crash n${id} keeping ${copy.length - commonPrefix(logs[id - 1]!, copy).length}`,
      disconnectAll(logs),
      `restart n${id}`,
    );

  const receivers = [{ id: leader, log }, ...copies].filter((c) => c.log.length > inherited);
  let appended = inherited + 1;
  for (const length of new Set(receivers.map((c) => c.log.length).toSorted((a, b) => a - b))) {
    const group = receivers.filter((c) => c.log.length >= length).map(({ id }) => id);
    const commands = Array.from({ length: length - appended }, (_, i) => commandAt(appended + 1 + i));
    lines.push(
      connectOnly(logs, group),
      ...commandLines(leader, commands),
      `run until ${group.map((id) => `synced ${length} t${term} on n${id}`).join(' and ')}`,
    );
    appended = length;
  }

  logs[leader - 1] = log;
  for (const copy of copies) logs[copy.id - 1] = copy.log;
  lines.push(disconnectAll(logs), `crash n${leader} keeping 0`, `restart n${leader}`, 'run 10ms');
  return withoutRepeatedPartitions(lines);
}

function withoutRepeatedPartitions(lines: readonly string[]): string[] {
  const isPartition = (line: string): boolean => line === 'heal' || line.startsWith('partition ');
  return lines.filter((line, i) => !isPartition(line) || line !== lines.slice(0, i).findLast(isPartition));
}
