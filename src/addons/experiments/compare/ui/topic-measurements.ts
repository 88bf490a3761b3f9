// Measurements for the table of differences between Multi-Paxos and Raft, taken from the current run up to the playhead. If the relevant
// event has not occurred yet, the row gets a hint on how to trigger it.
import { formatDuration, formatWordList, nodeName, pluralize, formatInteger, phrase, byVocabulary } from '../../../../base/index.ts';
import { formatBallot, type ReadMode } from '../../../../consensus/index.ts';
import type { LastElectionStats } from '../../../../core/metrics/protocol-stats.ts';
import { repliesBeforeSync } from '../../../../core/sim/config/config.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { formatRate } from '../../../../ui/panels/numbers/model-comparison.ts';
import type { ProtocolDifferenceName } from './comparison-topics.ts';

export interface ProtocolDifferenceMetric {
  /** The measured value, or null if the event to be measured has not occurred in this run yet. */
  readonly figure: string | null;
  /** Explains the measured figure or, if there is none, how to trigger the event to be measured. */
  readonly explanation: string;
}

type MeasuredFrame = Pick<Frame, 'config' | 'counters' | 'nodes'>;

const observed = (figure: string, explanation = ''): ProtocolDifferenceMetric => ({ figure, explanation });
const observedCount = (count: number | undefined, noun: string, explanation: string): ProtocolDifferenceMetric | null =>
  count === undefined || count === 0 ? null : observed(pluralize(count, noun), explanation);
const notObserved = (explanation: string): ProtocolDifferenceMetric => ({ figure: null, explanation });

const NO_ELECTION = 'No leader has been elected yet. Play the run.';

export function measureProtocolDifferences(frame: MeasuredFrame): Readonly<Record<ProtocolDifferenceName, ProtocolDifferenceMetric>> {
  const { counters: c } = frame;
  const t = c.beside?.takeOver ?? null;
  const election = (of: (t: LastElectionStats) => ProtocolDifferenceMetric): ProtocolDifferenceMetric =>
    t === null ? notObserved(NO_ELECTION) : of(t);
  return {
    command: measureCommand(c),
    election: election((last) => measureElection(last, c)),
    who: election(measureEligibility),
    carries: election(measurePromises),
    repair: election(measureRepair),
    holes:
      observedCount(c.beside?.aboveHole, 'slot', 'chosen while a lower slot was still open.') ??
      notObserved('Send two commands at once, pause, and drop the Accepts of the first (D).'),
    chosen:
      observedCount(c.beside?.adopted, 'slot', `proposed again ${phrase('in:ballot')} a later leader’s ${phrase('ballot')}.`) ??
      notObserved('No leader has taken over with open slots. Crash the leader while commands are in flight (X).'),
    'no-op':
      c.elections === 0 ? notObserved(NO_ELECTION) : observed(pluralize(c.noops, 'no-op'), `in ${pluralize(c.elections, 'election')}.`),
    follower: measureCatchUp(c),
    snapshots: observedCount(c.beside?.checkpoints, 'checkpoint', 'saved on the nodes’ disks.') ?? explainNoCheckpoints(frame),
    members:
      typeof c.pauseMicros === 'number'
        ? observed(c.pauseMicros === 0 ? 'no pause' : `${formatDuration(c.pauseMicros)} pause`, 'for commands, at the last change.')
        : notObserved('The membership has not changed. Add or remove a node (Cluster).'),
    reads: measureReads(c),
    disk: measureDisk(frame),
  };
}

// Uses recent replies under the current settings, like the Numbers panel. Falls back to the whole run if there are too few.
function measureCommand(c: Frame['counters']): ProtocolDifferenceMetric {
  const recent = c.recent ?? null;
  const { commands = 0, phase1, phase2, phase1Rounds = 0, phase2Rounds = 0 } = recent ?? c;
  if (commands === 0) return notObserved('No command has been chosen yet. Send a command (N), or add clients.');
  const each = (n: number): string => formatRate(n / commands);
  return observed(
    `${each(phase2)} messages, ${formatRoundTrips(each(phase2Rounds))}`,
    `per command in Phase 2, over ${recent === null ? `the ${pluralize(commands, 'command')} of this run` : `the last ${pluralize(recent.answers, 'reply', 'replies')}`}, including repeated proposals. Phase 1: ${each(phase1)} messages, ${formatRoundTrips(each(phase1Rounds))}.`,
  );
}

const formatRoundTrips = (n: string): string => `${n} round ${n === '1' ? 'trip' : 'trips'}`;

function measureElection(t: LastElectionStats, { phase1Rounds = 0, elections }: Frame['counters']): ProtocolDifferenceMetric {
  return observed(
    `${pluralize(t.asked, 'round trip')}, ${formatDuration(t.micros)}, ${pluralize(t.messages, 'message')}`,
    `for ${nodeName(t.node)}’s ${phrase('ballot')} ${formatBallot(t.ballot)}, the most recent leader. Of ${pluralize(phase1Rounds, 'election')} in the whole run, ${formatInteger(elections)} succeeded.`,
  );
}

function measureEligibility(t: LastElectionStats): ProtocolDifferenceMetric {
  const others = t.quorum.filter((n) => n !== t.node);
  if (t.ahead.length === 0)
    return observed(
      `none of ${others.length} ahead`,
      `No node in ${nodeName(t.node)}’s quorum had a later ${byVocabulary('last vote', 'last accepted proposal')}, so Raft’s log check would also have passed.`,
    );
  return observed(
    `${t.ahead.length} of ${others.length} ahead`,
    `In ${nodeName(t.node)}’s quorum, ${formatWordList(t.ahead.map(nodeName))} had a later ${byVocabulary('last vote', 'last accepted proposal')}, so Raft’s log check would have failed.`,
  );
}

const measurePromises = (t: LastElectionStats): ProtocolDifferenceMetric =>
  observed(
    `${pluralize(t.votes, phrase('vote'))}, about ${formatInteger(t.bytes)} bytes`,
    `reported to ${nodeName(t.node)} by its quorum, including ${pluralize(t.learned, 'slot')} in which it had not ${phrase('voted')}.`,
  );

const measureRepair = (t: LastElectionStats): ProtocolDifferenceMetric =>
  observed(
    `${pluralize(t.adopted, 'adopted value')}, ${pluralize(t.filled, 'no-op')}`,
    `proposed by ${nodeName(t.node)} when it took over; ${pluralize(t.fetched, 'entry', 'entries')} fetched.`,
  );

function measureCatchUp({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const { copied = 0, copiedBytes = 0, checkpointsSent = 0, checkpointsSentBytes = 0 } = beside ?? {};
  if (copied + checkpointsSent === 0)
    return notObserved('No node has lagged. Crash a follower (K), wait for some commands, and restart it (R).');
  return observed(
    `${pluralize(copied, 'entry', 'entries')}, ${pluralize(checkpointsSent, 'checkpoint')}`,
    `sent to nodes that lacked them: about ${formatInteger(copiedBytes)} and ${formatInteger(checkpointsSentBytes)} bytes.`,
  );
}

function explainNoCheckpoints({ config }: MeasuredFrame): ProtocolDifferenceMetric {
  return notObserved(
    config.checkpointEvery === 0
      ? 'Checkpoints are turned off in this run (Cluster).'
      : `Each node saves a checkpoint every ${formatInteger(config.checkpointEvery)} applied slots.`,
  );
}

const READ_MODE_LABELS: Readonly<Record<ReadMode, string>> = {
  log: 'through the log',
  quorum: 'by a round of heartbeats',
  'leader-lease': 'by the leader’s lease',
  'follower-lease': 'by a follower’s lease',
  stale: 'stale',
};

function measureReads({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const countOf = (mode: ReadMode): number => beside?.reads[mode] ?? 0;
  const modes = (Object.keys(READ_MODE_LABELS) as ReadMode[]).filter((mode) => countOf(mode) > 0);
  if (modes.length === 0) return notObserved('There have been no reads. Enable reads and choose a read mode (Clients).');
  const total = modes.reduce((sum, mode) => sum + countOf(mode), 0);
  return observed(pluralize(total, 'read'), `${modes.map((m) => `${formatInteger(countOf(m))} ${READ_MODE_LABELS[m]}`).join(', ')}.`);
}

function measureDisk({ config, nodes }: MeasuredFrame): ProtocolDifferenceMetric {
  const synced = nodes.reduce((sum, n) => sum + n.disk.synced, 0);
  const early = repliesBeforeSync(config) || config.switches.some((s) => s === 'promise-before-sync' || s === 'vote-before-sync');
  if (early) return observed(pluralize(synced, 'record'), 'synced. A rule is off in this run, so replies do not wait for fsync.');
  return synced === 0
    ? notObserved('No record has been synced yet. Play the run.')
    : observed(pluralize(synced, 'record'), 'synced, each before the reply that depends on it.');
}
