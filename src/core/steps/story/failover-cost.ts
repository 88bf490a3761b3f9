// Divides the latency of a write that was sent during a failover among the election, the client's own timers and the rest.
import { USER_CLIENT_ID, type EventNumber, type Micros, type NodeId } from '../../../base/index.ts';
import { isSameCommand, type CommandId } from '../../../consensus/index.ts';
import type { Claim } from '../../claims/claim.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyInFlightMessage, type AnyWorld } from '../../sim/index.ts';
import type { StepSource } from '../step-index.ts';

export type FailoverCost = Claim<'failover-cost'>;

const isAbout = ({ message }: AnyInFlightMessage, type: 'Request' | 'Redirect', command: CommandId): boolean =>
  (message.type === 'Request' || message.type === 'Redirect') && message.type === type && isSameCommand(message, command);

/** Returns the time at which the client sent the first request that the node has handled since its last Redirect. */
function findSuccessfulRequest(records: readonly AnyEventRecord[], node: NodeId, command: CommandId): Micros | null {
  let sentAt: Micros | null = null;
  for (const { actor, happening, worldNotes, sent } of records) {
    if (actor !== node) continue;
    const isPostponed = worldNotes.some(({ kind }) => kind === 'deferred' || kind === 'busy');
    if (happening.kind === 'deliver' && !isPostponed && isAbout(happening.flight, 'Request', command)) sentAt ??= happening.flight.sentAt;
    if (sent.some((flight) => isAbout(flight, 'Redirect', command))) sentAt = null;
  }
  return sentAt;
}

const isTimeout = ({ happening }: AnyEventRecord): boolean => happening.kind === 'client' && happening.what === 'timeout';

/** `records` lead from the command's first request to the delivery of `reply`, and `world` is the state after them. */
function divideLatency(
  records: readonly AnyEventRecord[],
  reply: AnyInFlightMessage,
  world: AnyWorld,
  earlierMicros: Micros | null,
): FailoverCost | null {
  const [first, last] = [records[0]!, records.at(-1)!];
  const { client, session, sequence, operation } = last.worldNotes.find((note) => note.kind === 'answered')!;
  const command = { client, session, sequence, operation };
  const leader = reply.from;
  const beforeReply = records.filter(({ at }) => at <= reply.sentAt);
  const reader = nodeStateReaderOf(world);
  const election = beforeReply.findLast(
    (record) => record.actor === leader && reader.common(record).notes.some(({ kind }) => kind === 'elected'),
  );
  const requestAt = findSuccessfulRequest(beforeReply, leader, command);
  if (election === undefined || requestAt === null) return null;

  const timers = records.filter(
    ({ happening, at, sent }) => happening.kind === 'client' && at <= requestAt && sent.some((f) => isAbout(f, 'Request', command)),
  );
  if (!timers.some(isTimeout)) return null;
  const laterTimers = timers.filter(({ at }) => at > election.at);
  const lastTimer = laterTimers.at(-1);
  const restStart = (lastTimer ?? election).at;
  return {
    kind: 'failover-cost',
    ...command,
    leader,
    electionMicros: election.at - first.at,
    timerMicros: restStart - election.at,
    restMicros: last.at - restStart,
    timeouts: laterTimers.filter(isTimeout).length,
    endsWithPause: lastTimer !== undefined && !isTimeout(lastTimer),
    earlierMicros,
    events: [first, election, ...laterTimers, last].map(({ number }) => number),
  };
}

function findLastLatency({ sessions }: AnyWorld): Micros | null {
  const answers = sessions.flatMap(({ answers }) => answers).toSorted((a, b) => a.since + a.afterMicros - (b.since + b.afterMicros));
  return answers.at(-1)?.afterMicros ?? null;
}

/** Replays the user's command of the input at `start`. Returns null if it has no reply before `end`, or if no failover has delayed it. */
export function measureFailoverCost(source: StepSource, start: EventNumber, end: EventNumber): FailoverCost | null {
  const moment = source.momentAt(start);
  // The command can lie beyond the branch's last executed event.
  while (moment.event <= start) moment.step(source.journal);
  const records = [moment.record!];
  const earlierMicros = findLastLatency(moment.world);
  const command = moment.record!.worldNotes.find((note) => note.kind === 'invoke');
  if (command?.client !== USER_CLIENT_ID) return null;
  while (moment.event < end) {
    moment.step(source.journal);
    const record = moment.record!;
    records.push(record);
    const isAnswered = record.worldNotes.some((note) => note.kind === 'answered' && isSameCommand(note, command));
    if (isAnswered && record.happening.kind === 'deliver')
      return divideLatency(records, record.happening.flight, moment.world, earlierMicros);
  }
  return null;
}
