// Claims about a cluster under load: its rates, and what limits them.
import { capitalize, formatDuration, formatInteger, pluralize, type Micros, type NodeId } from '../../base/index.ts';
import type { LoadLimit, LoadReport, LoadSetup, LoadState } from '../metrics/load/load-report.ts';
import { agree, nodesAndVerb, type Vocabulary, type Wordings } from './parts.ts';

export interface LoadClaims {
  /**
   * The report's figures are those of its interval, which has ended. Its first limit gives the largest gain if the run is repeated with
   * each limit relieved in turn, unless it names a second one, which may give it instead.
   */
  load: { report: LoadReport; setup: LoadSetup };
  /** Before the claim's event, these nodes were up, and each had over 16 unsynced records or missing entries, far more than a quorum. */
  'follower-lag': { nodes: readonly NodeId[] };
  /**
   * The last report of the load was made this long ago, and no input but a command has followed. If the latency has risen since,
   * `latencyMicros` has the report's median and that of the last complete bin.
   */
  'load-unchanged': { micros: Micros; state: LoadState; latencyMicros: readonly [Micros, Micros] | null };
}

type Load = Readonly<LoadClaims['load']>;

export const LOAD_STATE_LABELS: Readonly<Record<LoadState, string>> = {
  'keeping-up': 'Keeping up',
  overloaded: 'Overload',
  retrying: 'Retries',
  draining: 'Draining',
  unavailable: 'Outage',
  unstable: 'Repeated elections',
};

const CONTINUING_STATES: Readonly<Record<LoadState, string>> = {
  'keeping-up': 'the cluster still keeps up',
  overloaded: 'the overload continues',
  retrying: 'the retries continue',
  draining: 'the queue is still draining',
  unavailable: 'the outage continues',
  unstable: 'the elections continue',
};

const LIMIT_NAMES: Readonly<Record<LoadLimit, string>> = {
  disks: 'the disks',
  window: 'the window',
  cpu: 'the leader’s CPU',
  card: 'the leader’s network card',
  links: 'the links',
  elections: 'the elections',
  clients: 'the number of clients',
};

/** A mean or a median has no more than two significant digits. */
const roundMicros = (micros: Micros): Micros => Number(micros.toPrecision(2));

const formatLatency = (micros: Micros): string => formatDuration(roundMicros(micros));

const nounOf = ({ hasReads }: LoadSetup): string => (hasReads ? 'command' : 'write');

/** Returns a clause such as "the disks are the limit". */
export function nameLimits(limits: readonly LoadLimit[], adverb?: 'still' | 'now'): string {
  const isPlural = limits.length > 1 || limits[0] === 'disks' || limits[0] === 'links' || limits[0] === 'elections';
  return `${limits.map((limit) => LIMIT_NAMES[limit]).join(' and ')} ${isPlural ? 'are' : 'is'} ${adverb === undefined ? '' : `${adverb} `}the limit`;
}

function explainDisks({ report: { disk }, setup }: Load): string {
  if (disk === null) return 'an fsync takes very long';
  const micros = roundMicros(disk.syncMicros);
  const fsync = formatDuration(micros);
  if (setup.syncPolicy !== 'each') return `${nounOf(setup)}s wait for an fsync of about ${fsync}`;
  const perSecond = 1_000_000 / micros;
  return `each record needs its own fsync of about ${fsync}${perSecond < 1 ? '' : `, which allows ${formatInteger(Math.round(perSecond))} per second`}`;
}

function explainLimit(limit: LoadLimit, load: Load, t: Vocabulary): string {
  const { window, isAlpha, perSecond, electionTimeoutMicros } = load.setup;
  switch (limit) {
    case 'disks':
      return explainDisks(load);
    case 'window':
      return `the leader may have only ${pluralize(window, `open ${t.slot.singular}`, `open ${t.slot.plural}`)}${isAlpha ? ' (α)' : ''}, so requests wait for one`;
    case 'cpu':
      return load.report.state === 'retrying' && load.setup.hasReceiveCost
        ? `each retry that reaches the leader uses its CPU, which leaves less for new ${nounOf(load.setup)}s`
        : 'messages wait for the leader’s CPU, which sends and receives for every follower';
    case 'card':
      return 'messages wait for the leader’s network card, which sends a copy to every follower';
    case 'links':
      return 'messages wait for bandwidth on the links to the followers';
    case 'elections':
      return `the election timeout of ${formatDuration(electionTimeoutMicros)} keeps expiring`;
    case 'clients':
      if (load.report.limits[0] === 'elections') return 'the traffic of more clients might keep a leader in place';
      return perSecond === null
        ? 'each client waits for its reply, and more clients would get more done'
        : 'more clients would get more done';
  }
}

/** Returns the sentence about the limits, if the report has any. */
function explainLimits(load: Load, t: Vocabulary): string[] {
  const reasons = load.report.limits.map((limit) => explainLimit(limit, load, t));
  return reasons.length === 0 ? [] : [`${capitalize(reasons.join(reasons[0]!.includes(',') ? '. Also, ' : ', and '))}.`];
}

const nameRate = (perSecond: number, setup: LoadSetup): string => `${pluralize(perSecond, nounOf(setup))} per second`;

/** A caption stays while the run goes on, so it names its interval by the clock. */
const nameInterval = ({ from, to }: LoadReport): string => `(measured from ${from / 1_000_000} to ${to / 1_000_000} s)`;

function nameRates({ report: { done }, setup }: Load): string {
  const { clients, perSecond } = setup;
  if (clients === 0) return `The clients send no more, and about ${nameRate(done, setup)} complete`;
  if (perSecond !== null) return `The clients offer ${nameRate(perSecond, setup)}, and about ${formatInteger(done)} complete`;
  return `${pluralize(clients, 'client completes', 'clients complete')} about ${nameRate(done, setup)}`;
}

const describeRates = (load: Load): string => `${nameRates(load)} ${nameInterval(load.report)}.`;

function describeLoss({ report: { lostMessages, timeouts, from, to }, setup }: Load): string[] {
  if (lostMessages === 0) return [];
  const timeout = timeouts === 0 ? '' : ` or for its client’s timeout of ${formatDuration(setup.clientTimeoutMicros)}`;
  const loss = `The network has lost ${pluralize(lostMessages, 'message')} in ${formatDuration(to - from)}`;
  return [`${loss}, and a ${nounOf(setup)} that needs a lost message waits for a resend${timeout}.`];
}

function describeSharedFsync({ report: { disk }, setup }: Load): string[] {
  if (setup.syncPolicy === 'early' || setup.syncPolicy === 'background') return ['Nodes reply before fsync, so no reply waits for a disk.'];
  if (setup.syncPolicy === 'each' || disk === null || disk.recordsPerSync < 1.25) return [];
  const records = disk.recordsPerSync < 10 ? disk.recordsPerSync.toFixed(1) : formatInteger(Math.round(disk.recordsPerSync));
  return [`With group commit, one fsync of about ${formatDuration(roundMicros(disk.syncMicros))} covers ${records} records on average.`];
}

const describeBatching = ({ setup }: Load): string[] =>
  setup.batchSize === 1
    ? []
    : [`With batching, up to ${setup.batchSize} ${nounOf(setup)}s share one log entry, so they need fewer messages and fsyncs.`];

function wordKeepingUp(load: Load, t: Vocabulary): string[] {
  const { report, setup } = load;
  const latency =
    report.medianMicros === null
      ? []
      : [`${report.lostMessages === 0 ? `A ${nounOf(setup)} takes about` : 'The median latency is'} ${formatLatency(report.medianMicros)}`];
  if (setup.perSecond !== null) {
    const isSpare = report.limits.length === 1 && report.limits[0] === 'clients';
    const sentence = latency.map((text) => `${text}${isSpare ? ', and only the clients’ rate limits the throughput' : ''}.`);
    return [
      `The cluster keeps up with ${nameRate(setup.perSecond, setup)}.`,
      ...sentence,
      ...describeLoss(load),
      ...describeSharedFsync(load),
      ...describeBatching(load),
    ];
  }
  const limit = report.limits.length === 0 ? '' : `, and ${nameLimits(report.limits)}`;
  const reasons = report.limits.length > 1 || report.limits[0] !== 'clients' ? explainLimits(load, t) : describeSharedFsync(load);
  return [describeRates(load), ...latency.map((text) => `${text}${limit}.`), ...describeLoss(load), ...reasons, ...describeBatching(load)];
}

function wordOverload(load: Load, t: Vocabulary): string[] {
  const { state, limits, unsent, waiting, waitingBefore } = load.report;
  const { setup } = load;
  const cause = limits.length === 0 ? '.' : `: ${nameLimits(limits)}.`;
  if (state === 'retrying')
    return [
      `Clients time out after ${formatDuration(setup.clientTimeoutMicros)} and retry${cause}`,
      describeRates(load),
      ...explainLimits(load, t),
      `Clients also send about ${pluralize(load.report.timeouts, 'retry', 'retries')} per second${unsent === 0 ? '' : `, and have no room for more ${nounOf(setup)}s`}.`,
      ...describeLoss(load),
    ];
  const isFull = setup.perSecond === null || unsent > 0;
  const trend = isFull ? 'The queue stays full' : waiting > waitingBefore ? 'The queue grows' : 'A queue remains';
  const full = unsent === 0 ? [] : [`The clients have too many ${nounOf(setup)}s outstanding to send the rest.`];
  return [`${trend}${cause}`, describeRates(load), ...explainLimits(load, t), ...full, ...describeLoss(load)];
}

function wordDraining(load: Load): string[] {
  const { report, setup } = load;
  const shrinkage = `The waiting ${nounOf(setup)}s have fallen from ${formatInteger(report.waitingBefore)} to ${formatInteger(report.waiting)}`;
  const retries =
    report.timeouts === 0 ? '' : `, and clients have retried after their timeout of ${formatDuration(setup.clientTimeoutMicros)}`;
  return ['The queue drains.', describeRates(load), `${shrinkage}${retries}.`];
}

function wordOutage({ report, setup }: Load): string[] {
  const commands = `${nounOf(setup)}s`;
  const timeout = `A client that gets no answer tries another node only after its timeout of ${formatDuration(setup.clientTimeoutMicros)}.`;
  const offered = setup.perSecond === null || setup.clients === 0 ? [] : [`The clients still offer ${nameRate(setup.perSecond, setup)}.`];
  if (report.outage === 'no-leader') return [`No leader reaches a quorum, so the ${commands} wait.`, ...offered, timeout];
  if (report.outage === 'stranded') return [`The cluster has a leader, but the ${commands} wait for other nodes.`, ...offered, timeout];
  return [`The ${commands} have had no reply for ${formatDuration(report.to - report.from)}.`, ...offered];
}

function wordElections(load: Load, t: Vocabulary): string[] {
  const { campaigns, from, to, limits } = load.report;
  const elections = `Nodes have started ${pluralize(campaigns, 'election')} in ${formatDuration(to - from)}.`;
  const cause = limits.includes('elections') ? `: ${nameLimits(limits)}` : '';
  const rest = cause !== '' ? explainLimits(load, t) : limits.length === 0 ? [] : [`Even so, ${nameLimits(limits)}.`];
  return [`Nodes keep starting elections${cause}.`, elections, describeRates(load), ...rest];
}

const WORDINGS_BY_STATE: Readonly<Record<LoadState, (load: Load, t: Vocabulary) => string[]>> = {
  'keeping-up': wordKeepingUp,
  overloaded: wordOverload,
  retrying: wordOverload,
  draining: wordDraining,
  unavailable: wordOutage,
  unstable: wordElections,
};

/** The limit for a step's sentences, including its headline. Each wording lists its most important sentences first. */
const MAX_SENTENCES = 4;

export const LOAD_WORDINGS: Wordings<LoadClaims> = {
  load(load, t) {
    const { state, lagging } = load.report;
    // A follower that falls behind has a sentence of its own in the same step.
    return {
      label: LOAD_STATE_LABELS[state],
      text: WORDINGS_BY_STATE[state](load, t).slice(0, MAX_SENTENCES - Math.min(1, lagging.length)),
    };
  },
  'follower-lag': ({ nodes }) => ({
    label: 'Falling behind',
    text: `${nodesAndVerb(nodes, 'falls', 'fall')} behind, but a quorum does not wait for ${agree(nodes, 'it', 'them')}.`,
    nodes,
  }),
  'load-unchanged': ({ micros, state, latencyMicros }) => {
    const rise = latencyMicros === null ? '' : `, and latency has risen from ${latencyMicros.map(formatLatency).join(' to ')}`;
    return { label: 'Same state', text: `After ${formatDuration(micros)}, ${CONTINUING_STATES[state]}${rise}.` };
  },
};
