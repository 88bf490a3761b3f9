// In a file without disk lines, a vote or an appended entry counts as durable at once. The exceptions are found here: those that the node's
// next restart may have lost, according to the file itself. Both functions take all lines of a file, and return event numbers.
import { compareBallots } from './ballots.ts';
import type { EventLogLine, EventLogLineOfKind } from './event-file.ts';
import type { RaftEventLine, RaftEventLineOfKind } from './raft-event-file.ts';

/** A restart may have lost a vote if it recovers a lower promise, or if the system sends Accepted but has not sent it for this vote. */
export function findVolatileVotes(lines: readonly EventLogLine[]): ReadonlySet<number> {
  const sendsAccepted = lines.some((line) => line.kind === 'send' && line.message.type === 'Accepted');
  const volatile = new Set<number>();
  const restarts = new Map<string, EventLogLineOfKind<'restart'>>();
  const accepted = new Map<string, Set<string>>();
  for (const line of lines.toReversed()) {
    if (line.kind === 'restart') {
      restarts.set(line.node, line);
      accepted.set(line.node, new Set());
    } else if (line.kind === 'send' && line.message.type === 'Accepted')
      accepted.get(line.from)?.add(`${line.message.slot}@${line.message.ballot}`);
    else if (line.kind === 'vote' && restarts.has(line.node)) {
      const isUnsent = !accepted.get(line.node)!.has(`${line.slot}@${line.ballot}`);
      if (isUnsent && (sendsAccepted || compareBallots(restarts.get(line.node)!.promised, line.ballot) < 0)) volatile.add(line.event);
    }
  }
  return volatile;
}

/** A restart has lost an entry if it recovers a log that ends before it, or in an earlier term. */
export function findVolatileAppends(lines: readonly RaftEventLine[]): ReadonlySet<number> {
  const volatile = new Set<number>();
  const restarts = new Map<string, RaftEventLineOfKind<'restart'>>();
  for (const line of lines.toReversed()) {
    if (line.kind === 'restart') restarts.set(line.node, line);
    if (line.kind !== 'append') continue;
    const { lastIndex = Infinity, lastTerm = Infinity } = restarts.get(line.node) ?? {};
    if (lastIndex < line.index || lastTerm < line.term) volatile.add(line.event);
  }
  return volatile;
}
