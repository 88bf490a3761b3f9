// The sentences about a load's report.
import { capitalize, formatDuration, formatInteger, nodeName, pluralize } from '../../base/index.ts';
import { hasSlowDisk } from '../metrics/load/load-faults.ts';
import type { LoadLimit, LoadSetup, LoadState, OutageCause } from '../metrics/load/load-report.ts';
import { describeFaults, explainLimit, formatMeasuredDuration, nameLimits, nounOf, type Load } from './load-causes.ts';
import type { Vocabulary } from './parts.ts';
import type { Word } from './claim-row.ts';
import { NORMAL_OPERATION_EPISODE } from './episodes.ts';
import { LOAD_STATE_LABELS, type LoadClaims } from './load-claims.ts';

const CONTINUING_STATES: Readonly<Record<LoadState, string>> = {
  'keeping-up': 'the cluster still keeps up',
  overloaded: 'the overload continues',
  retrying: 'the retries continue',
  draining: 'the queue is still draining',
  unavailable: 'the outage continues',
  unstable: 'the elections continue',
};

/** A caption before it is cut to length. */
interface LoadCaption {
  /** A clause. */
  readonly headline: string;
  /** Sentences in the order of their importance. One that does not apply is null. */
  readonly details: readonly (string | null)[];
}

/** The limit for a step's sentences, including its headline. */
const MAX_SENTENCES = 3;

const toSentence = (clause: string): string => `${capitalize(clause)}.`;

const nameRate = (perSecond: number, setup: LoadSetup): string => `${pluralize(perSecond, nounOf(setup))} per second`;

const appendLimits = (clause: string, limits: readonly LoadLimit[], t: Vocabulary): string =>
  limits.length === 0 ? clause : `${clause}: ${nameLimits(limits, t)}`;

function nameMeasuredFigures({ report, setup }: Load): string {
  const { state, offered, done, waitingBefore, waiting, campaigns, medianMicros } = report;
  const completed = `${nameRate(done, setup)} ${done === 1 ? 'completes' : 'complete'}`;
  if (state === 'draining') return `${completed}, and the queue falls from ${formatInteger(waitingBefore)} to ${formatInteger(waiting)}`;
  if (state === 'unstable') return `nodes start ${pluralize(campaigns, 'election')}, and ${completed}`;
  const rates = setup.perSecond === null ? completed : `the clients offer ${nameRate(offered, setup)} and ${formatInteger(done)} complete`;
  const latency = medianMicros === null ? '' : `, with a median latency of ${formatMeasuredDuration(medianMicros)}`;
  return `${rates}${latency}`;
}

/** A caption stays while the run goes on, so it names the interval of its figures by the clock. A chart shows later figures instead. */
const describeFigures = (load: Load, t: Vocabulary): string | null =>
  t.isBesideChart ? null : `From ${load.report.from / 1_000_000} to ${load.report.to / 1_000_000} s, ${nameMeasuredFigures(load)}.`;

function describeOffer({ setup }: Load): string | null {
  if (setup.clients === 0) return `The clients send no more ${nounOf(setup)}s.`;
  return setup.perSecond === null ? null : `The clients offer ${nameRate(setup.perSecond, setup)}.`;
}

/** Returns the reason for the limit, and the faults that it does not name. */
function describeCauses(load: Load, t: Vocabulary, limit: LoadLimit | undefined = load.report.limits[0]): (string | null)[] {
  const faults = load.setup.faults.filter(({ kind }) => kind !== limit);
  return [limit === undefined ? null : toSentence(explainLimit(limit, load, t)), describeFaults(faults, t)];
}

function describeSharedFsync({ report: { disk }, setup }: Load, t: Vocabulary): string | null {
  if (setup.syncPolicy === 'early' || setup.syncPolicy === 'background') return 'Nodes reply before fsync, so no reply waits for a disk.';
  if (setup.syncPolicy === 'each' || disk === null || disk.recordsPerSync < 1.25) return null;
  if (t.isBesideChart) return 'With group commit, one fsync covers all waiting records.';
  const records = disk.recordsPerSync < 10 ? disk.recordsPerSync.toFixed(1) : formatInteger(Math.round(disk.recordsPerSync));
  return `With group commit, one fsync of about ${formatMeasuredDuration(disk.syncMicros)} covers ${records} records on average.`;
}

const describeBatching = ({ setup }: Load): string | null =>
  setup.batchSize === 1 ? null : `With batching, up to ${setup.batchSize} ${nounOf(setup)}s share one log entry.`;

function wordKeepingUp(load: Load, t: Vocabulary): LoadCaption {
  const { report, setup } = load;
  const [reason = null, faults = null] = describeCauses(load, t);
  const isQuorumSlow = hasSlowDisk(setup.faults, report.disk?.node ?? null) && report.limits[0] !== 'disks';
  const remarks = [isQuorumSlow ? toSentence(explainLimit('disks', load, t)) : null, describeBatching(load), describeSharedFsync(load, t)];
  if (setup.perSecond !== null)
    return {
      headline: `the cluster keeps up with ${nameRate(setup.perSecond, setup)}`,
      details: [describeFigures(load, t), faults, ...remarks, report.limits.length === 0 ? null : 'It has capacity for more.'],
    };
  return {
    headline: appendLimits(`the cluster serves ${pluralize(setup.clients, 'client')}`, report.limits, t),
    details: [describeFigures(load, t), ...(report.limits[0] === 'clients' ? [faults, ...remarks, reason] : [reason, faults, ...remarks])],
  };
}

function nameTrend({ report: { state, unsent, waiting, waitingBefore }, setup }: Load): string {
  if (state === 'retrying') return `clients time out after ${formatDuration(setup.clientTimeoutMicros)} and retry`;
  if (setup.perSecond === null || unsent > 0) return 'the queue stays full';
  return waiting > waitingBefore ? 'the queue grows' : 'a queue remains';
}

function wordOverload(load: Load, t: Vocabulary): LoadCaption {
  const causes = describeCauses(load, t);
  const offer = t.isBesideChart && causes.includes(null) ? describeOffer(load) : null;
  return {
    headline: appendLimits(nameTrend(load), load.report.limits, t),
    details: [describeFigures(load, t), offer, ...causes, describeBatching(load)],
  };
}

const wordDraining = (load: Load, t: Vocabulary): LoadCaption => ({
  headline: 'the queue drains',
  details: [describeFigures(load, t), describeOffer(load), describeFaults(load.setup.faults, t), describeSharedFsync(load, t)],
});

type StallCause = Exclude<OutageCause, 'no-leader' | 'stranded'>;

function explainStall(cause: StallCause, load: Load, t: Vocabulary): (string | null)[] {
  const { report, setup } = load;
  const faults = describeFaults(setup.faults, t);
  if (cause === 'disks')
    return [`The fastest quorum includes ${nodeName(report.awaitedDisk!)}, which has yet to sync its records.`, faults];
  if (cause === 'retry') return [faults, 'The leader is idle until then.'];
  if (cause === 'delay') return [`A ${nounOf(setup)} needs four messages in a row.`, faults];
  return describeCauses(load, t, cause);
}

const STALL_CAUSE_NAMES: Readonly<Record<StallCause, string>> = {
  retry: 'their clients to retry',
  disks: 'a disk',
  cpu: 'the leader’s CPU',
  card: 'the leader’s network card',
  links: 'the links',
  loss: 'lost messages',
  delay: 'the slow network',
  'blocking-checkpoints': 'the blocked leader',
};

function wordOutage(load: Load, t: Vocabulary): LoadCaption {
  const { report, setup } = load;
  const { outage } = report;
  const commands = `${nounOf(setup)}s`;
  const faults = describeFaults(setup.faults, t);
  const timeout = `A client tries another node only after its timeout of ${formatDuration(setup.clientTimeoutMicros)}.`;
  if (outage === null)
    return { headline: `the ${commands} get no reply`, details: [faults, describeFigures(load, t), describeOffer(load)] };
  if (outage === 'no-leader')
    return {
      headline: `no leader reaches a quorum, so the ${commands} wait`,
      details: report.limits.length > 0 ? describeCauses(load, t) : [faults, timeout],
    };
  if (outage === 'stranded')
    return { headline: `the cluster has a leader, but the ${commands} wait for other nodes`, details: [faults, timeout] };
  return { headline: `the ${commands} stall: they wait for ${STALL_CAUSE_NAMES[outage]}`, details: explainStall(outage, load, t) };
}

function wordElections(load: Load, t: Vocabulary): LoadCaption {
  const { limits } = load.report;
  const headline = 'nodes keep starting elections';
  if (limits.length > 0 && !limits.includes('elections'))
    return { headline: `${headline}, but ${nameLimits(limits, t)}`, details: [describeFigures(load, t), ...describeCauses(load, t)] };
  const [reason = null, faults = null] = describeCauses(load, t);
  return { headline: appendLimits(headline, limits, t), details: [describeFigures(load, t), faults, reason] };
}

const WORDINGS_BY_STATE: Readonly<Record<LoadState, (load: Load, t: Vocabulary) => LoadCaption>> = {
  'keeping-up': wordKeepingUp,
  overloaded: wordOverload,
  retrying: wordOverload,
  draining: wordDraining,
  unavailable: wordOutage,
  unstable: wordElections,
};

export const wordReport: Word<LoadClaims['load']> = (load, t) => {
  const { state, lagging } = load.report;
  const { headline, details } = WORDINGS_BY_STATE[state](load, t);
  const sentences = [toSentence(headline), ...details.filter((detail) => detail !== null)];
  // A follower that falls behind has a sentence of its own in the same step.
  return {
    label: LOAD_STATE_LABELS[state],
    episode: load.setup.isBackground && state === 'keeping-up' ? NORMAL_OPERATION_EPISODE : LOAD_STATE_LABELS[state],
    text: sentences.slice(0, MAX_SENTENCES - Math.min(1, lagging.length)),
  };
};

export const wordUnchangedLoad: Word<LoadClaims['load-unchanged']> = ({ micros, state, latencyMicros, limits }, t) => {
  const showsRise = latencyMicros !== null && !t.isBesideChart;
  return {
    label: 'Same state',
    text: [
      `After ${formatDuration(micros)}, ${CONTINUING_STATES[state]}.`,
      ...(limits.length === 0 || state === 'keeping-up' ? [] : [toSentence(nameLimits(limits, t, 'still'))]),
      ...(showsRise ? [`In that time, the median latency has risen from ${latencyMicros.map(formatMeasuredDuration).join(' to ')}.`] : []),
    ],
  };
};
