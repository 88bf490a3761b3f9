// Measurements for the table of differences between Multi-Paxos and Raft, taken from the current run up to the playhead. If the relevant
// event has not occurred yet, the row gets a hint on how to trigger it.
import { formatDuration, formatWordList, pluralize } from '../../../base/format.ts';
import type { ReadMode } from '../../../protocols/common/client-messages.ts';
import type { LastElectionStats } from '../../../core/metrics/protocol-stats.ts';
import { repliesBeforeSync } from '../../../core/sim/config.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { formatInteger } from '../../../base/units.ts';
import { formatRate } from '../../../ui/panels/numbers/model-comparison.ts';
import type { ProtocolDifferenceName } from './comparison-topics.ts';

export interface ProtocolDifferenceMetric {
  /** The measured value, or null if the event to be measured has not occurred in this run yet. */
  readonly figure: string | null;
  /** Explains the measured figure or, if there is none, how to trigger the event to be measured. */
  readonly explanation: string;
}

type MeasuredFrame = Pick<Frame, 'config' | 'counters' | 'nodes'>;

const observed = (figure: string, explanation = ''): ProtocolDifferenceMetric => ({ figure, explanation });
const notObserved = (explanation: string): ProtocolDifferenceMetric => ({ figure: null, explanation });

const NO_ELECTION = 'Nobody has led yet: play until somebody does.';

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
    holes: measureHoles(c),
    chosen: measureReproposals(c),
    'no-op':
      c.elections === 0 ? notObserved(NO_ELECTION) : observed(pluralize(c.noops, 'no-op'), `in ${pluralize(c.elections, 'election')}.`),
    follower: measureCatchUp(c),
    snapshots: measureCheckpoints(frame),
    members:
      typeof c.pauseMicros === 'number'
        ? observed(c.pauseMicros === 0 ? 'no pause' : `${formatDuration(c.pauseMicros)} pause`, 'for commands, at the last change.')
        : notObserved('The members have not changed: add a node, or remove one (Cluster).'),
    reads: measureReads(c),
    disk: measureDisk(frame),
  };
}

// Uses recent replies under the current settings, like the Numbers panel. Falls back to the whole run if there are too few.
function measureCommand(c: Frame['counters']): ProtocolDifferenceMetric {
  const recent = c.recent ?? null;
  const { commands = 0, phase1, phase2, phase1Rounds = 0, phase2Rounds = 0 } = recent ?? c;
  if (commands === 0) return notObserved('No command has been chosen: send one (N), or let clients send.');
  const each = (n: number): string => formatRate(n / commands);
  return observed(
    `${each(phase2)} messages, ${formatRoundTrips(each(phase2Rounds))}`,
    `of Phase 2 a command, over ${recent === null ? `the ${pluralize(commands, 'command')} of this run` : `the last ${pluralize(recent.answers, 'answer')}`}, with all that was proposed twice; of Phase 1 ${each(phase1)} messages, ${formatRoundTrips(each(phase1Rounds))}.`,
  );
}

const formatRoundTrips = (n: string): string => `${n} round ${n === '1' ? 'trip' : 'trips'}`;

function measureElection(t: LastElectionStats, { phase1Rounds = 0, elections }: Frame['counters']): ProtocolDifferenceMetric {
  return observed(
    `${pluralize(t.asked, 'round trip')}, ${formatDuration(t.micros)}, ${pluralize(t.messages, 'message')}`,
    `for n${t.node}’s ballot ${t.ballot}, the last to lead. Of ${pluralize(phase1Rounds, 'election')} in the whole run, ${formatInteger(elections)} made a leader.`,
  );
}

function measureEligibility(t: LastElectionStats): ProtocolDifferenceMetric {
  const others = t.quorum.filter((n) => n !== t.node);
  if (t.ahead.length === 0)
    return observed(
      `none of ${others.length} ahead`,
      `Nobody in n${t.node}’s quorum had a later last vote: by Raft’s comparison too it would have had them.`,
    );
  return observed(
    `${t.ahead.length} of ${others.length} ahead`,
    `In n${t.node}’s quorum, ${formatWordList(t.ahead.map((n) => `n${n}`))} had a later last vote: by Raft’s comparison refused, here promised.`,
  );
}

const measurePromises = (t: LastElectionStats): ProtocolDifferenceMetric =>
  observed(
    `${pluralize(t.votes, 'vote')}, about ${formatInteger(t.bytes)} bytes`,
    `reported to n${t.node} by its quorum; in ${pluralize(t.learned, 'slot')} of them it had no vote itself.`,
  );

const measureRepair = (t: LastElectionStats): ProtocolDifferenceMetric =>
  observed(
    `${pluralize(t.adopted, 'slot')} again, ${pluralize(t.filled, 'no-op')}`,
    `proposed by n${t.node} when it took over; ${pluralize(t.fetched, 'entry', 'entries')} fetched.`,
  );

function measureHoles({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const above = beside?.aboveHole ?? 0;
  if (above > 0) return observed(pluralize(above, 'slot'), 'known chosen by their leader while one below was not.');
  return notObserved('Send two commands at once, pause, and drop the Accepts of the first (D).');
}

function measureReproposals({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const adopted = beside?.adopted ?? 0;
  if (adopted > 0) return observed(pluralize(adopted, 'slot'), 'proposed again in a later leader’s ballot.');
  return notObserved('No leader has taken over with slots open: crash one while commands are under way (X).');
}

function measureCatchUp({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const { copied = 0, copiedBytes = 0, checkpointsSent = 0, checkpointsSentBytes = 0 } = beside ?? {};
  if (copied + checkpointsSent === 0) return notObserved('Nobody has lagged: crash a follower (K), wait for commands, restart it (R).');
  return observed(
    `${pluralize(copied, 'entry', 'entries')}, ${pluralize(checkpointsSent, 'checkpoint')}`,
    `sent to nodes that lacked them: about ${formatInteger(copiedBytes)} and ${formatInteger(checkpointsSentBytes)} bytes.`,
  );
}

function measureCheckpoints({ config, counters: { beside } }: MeasuredFrame): ProtocolDifferenceMetric {
  const taken = beside?.checkpoints ?? 0;
  if (taken > 0) return observed(pluralize(taken, 'checkpoint'), 'saved on the nodes’ disks.');
  return notObserved(
    config.checkpointEvery === 0
      ? 'Checkpoints are turned off in this world (Cluster).'
      : `Each node saves one after ${formatInteger(config.checkpointEvery)} applied slots.`,
  );
}

const READ_MODE_LABELS: readonly (readonly [ReadMode, string])[] = [
  ['log', 'through the log'],
  ['quorum', 'by a round of heartbeats'],
  ['leader-lease', 'by the leader’s lease'],
  ['follower-lease', 'by a follower’s lease'],
  ['stale', 'stale'],
];

function measureReads({ beside }: Frame['counters']): ProtocolDifferenceMetric {
  const usedModes = READ_MODE_LABELS.flatMap(([mode, how]) => {
    const n = beside?.reads[mode] ?? 0;
    return n === 0 ? [] : [{ n, text: `${formatInteger(n)} ${how}` }];
  });
  if (usedModes.length === 0) return notObserved('Nothing has been read: let clients read, and choose how (Clients).');
  const total = usedModes.reduce((sum, w) => sum + w.n, 0);
  return observed(pluralize(total, 'read'), `${usedModes.map((w) => w.text).join(', ')}.`);
}

function measureDisk({ config, nodes }: MeasuredFrame): ProtocolDifferenceMetric {
  const synced = nodes.reduce((sum, n) => sum + n.disk.synced, 0);
  const early = repliesBeforeSync(config) || config.switches.some((s) => s === 'promise-before-sync' || s === 'vote-before-sync');
  if (early)
    return observed(pluralize(synced, 'record'), 'on the disks; but in this world answers leave before their sync: a rule is off.');
  return synced === 0
    ? notObserved('Nothing is on a disk yet: play.')
    : observed(pluralize(synced, 'record'), 'on the disks; no answer left before its own.');
}
