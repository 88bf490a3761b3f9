// The clauses that name and explain what slows a cluster under load: its limits, and the faults in effect.
import {
  capitalize,
  formatDuration,
  formatInteger,
  formatWordList,
  nodeName,
  pluralize,
  type Micros,
  type Terms,
} from '../../base/index.ts';
import { hasSlowDisk, type LoadFault } from '../metrics/load/load-faults.ts';
import type { LoadLimit, LoadReport, LoadSetup } from '../metrics/load/load-report.ts';
import { agree, nodesAndVerb, type Vocabulary } from './parts.ts';

export interface Load {
  readonly report: LoadReport;
  readonly setup: LoadSetup;
}

/** More faults than this are counted instead of named, so that the caption fits a phone. */
const MAX_NAMED_FAULTS = 3;

const listLimitNames = (t: Terms): Readonly<Record<LoadLimit, readonly [name: string, verb: 'is' | 'are']>> => ({
  disks: ['the disks', 'are'],
  window: ['the window', 'is'],
  cpu: ['the leader’s CPU', 'is'],
  card: ['the leader’s network card', 'is'],
  links: ['the links', 'are'],
  elections: ['the elections', 'are'],
  clients: ['the number of clients', 'is'],
  crash: ['the crashed nodes', 'are'],
  partition: ['the cut links', 'are'],
  loss: ['the lost messages', 'are'],
  delay: ['the network delay', 'is'],
  'blocking-fsync': ['the blocking fsync', 'is'],
  'blocking-checkpoints': [`the blocking ${t.checkpoint.plural}`, 'are'],
});

/** A mean or a median has no more than two significant digits. */
const roundMicros = (micros: Micros): Micros => Number(micros.toPrecision(2));

export const formatMeasuredDuration = (micros: Micros): string => formatDuration(roundMicros(micros));

export const nounOf = ({ hasReads }: LoadSetup): string => (hasReads ? 'command' : 'write');

/** Returns a clause such as "the disks are the limit". */
export function nameLimits(limits: readonly LoadLimit[], t: Terms, adverb?: 'still' | 'now'): string {
  const names = listLimitNames(t);
  const verb = limits.length > 1 ? 'are' : names[limits[0]!][1];
  return `${limits.map((limit) => names[limit][0]).join(' and ')} ${verb} ${adverb === undefined ? '' : `${adverb} `}the limit`;
}

function nameFault(fault: LoadFault, t: Vocabulary): string {
  switch (fault.kind) {
    case 'crash':
      return `${nodesAndVerb(fault.nodes, 'is', 'are')} down`;
    case 'pause':
      return `${nodesAndVerb(fault.nodes, 'is', 'are')} paused`;
    case 'damage':
      return `${nodesAndVerb(fault.nodes, 'has', 'have')} ${agree(fault.nodes, 'a full or damaged disk', 'full or damaged disks')}`;
    case 'slow-disk':
      return `${nodesAndVerb(fault.nodes, 'has', 'have')} ${agree(fault.nodes, 'a slow disk', 'slow disks')}`;
    case 'partition':
      return 'some links are cut';
    case 'standing-loss':
      return `${formatWordList(fault.types, MAX_NAMED_FAULTS)} messages are dropped`;
    case 'manual-delivery':
      return 'messages wait for you to deliver them';
    case 'loss':
      return `${fault.ppm / 10_000}% of the messages are lost`;
    case 'delay':
      return `each message takes about ${formatDuration(fault.micros)}`;
    case 'blocking-fsync':
      return 'each fsync blocks its node';
    case 'blocking-checkpoints':
      return `each ${t.checkpoint.singular} blocks its node`;
    case 'disk-stalls':
      return 'some fsyncs stall';
    case 'heavy-tail':
      return 'some messages are very slow';
    case 'duplicates':
      return 'some messages are duplicated';
    case 'broken-rule':
      return 'a rule is turned off';
  }
}

/** Returns a sentence such as "n2 is down, and n3 has a slow disk.", or null without faults. */
export function describeFaults(faults: readonly LoadFault[], t: Vocabulary): string | null {
  if (faults.length === 0) return null;
  const clauses = faults.map((fault) => nameFault(fault, t));
  const unnamed = clauses.length - MAX_NAMED_FAULTS + 1;
  if (unnamed > 1) clauses.splice(-unnamed, unnamed, `${unnamed} more faults are in effect`);
  const last = clauses.pop()!;
  const text = clauses.length === 0 ? `${last}.` : `${clauses.join(', ')}, and ${last}.`;
  // A node's name stays in lowercase.
  return 'nodes' in faults[0]! ? text : capitalize(text);
}

function explainDisks({ report: { disk }, setup }: Load): string {
  if (disk === null) return 'an fsync takes very long';
  const micros = roundMicros(disk.syncMicros);
  const fsync = `fsync of about ${formatDuration(micros)}`;
  const isSlow = hasSlowDisk(setup.faults, disk.node);
  if (setup.syncPolicy !== 'each')
    return isSlow ? `the fastest quorum includes ${nodeName(disk.node)}, with an ${fsync}` : `each write waits for an ${fsync}`;
  const perSecond = Math.round(1_000_000 / micros);
  const capacity = perSecond < 1 ? '' : `, which allows ${formatInteger(perSecond)} per second`;
  const reads = setup.hasUnloggedReads ? '; reads need no record' : '';
  return `each record needs its own ${fsync}${isSlow ? ` at ${nodeName(disk.node)}` : ''}${capacity}${reads}`;
}

/** Returns a clause that says how the limit holds the throughput down. */
export function explainLimit(limit: LoadLimit, load: Load, t: Vocabulary): string {
  const { report, setup } = load;
  const noun = nounOf(setup);
  const fault = setup.faults.flatMap((fault) => (fault.kind === limit ? nameFault(fault, t) : [])).join();
  switch (limit) {
    case 'disks':
      return explainDisks(load);
    case 'window': {
      const slots = pluralize(setup.window, `open ${t.slot.singular}`, `open ${t.slot.plural}`);
      return `the leader may have only ${slots}${setup.isAlpha && !t.isBesideChart ? ' (α)' : ''}, so requests wait for one`;
    }
    case 'cpu':
      return report.state === 'retrying' && setup.hasReceiveCost
        ? `each retry uses the leader’s CPU, which leaves less for new ${noun}s`
        : 'the leader’s CPU sends and receives for every follower';
    case 'card':
      return 'the leader’s network card sends a copy to every follower';
    case 'links':
      return 'messages wait for bandwidth on the links to the followers';
    case 'elections':
      return `the election timeout of ${formatDuration(setup.electionTimeoutMicros)} keeps expiring`;
    case 'clients':
      return setup.perSecond === null
        ? 'each client waits for its reply, so more clients would get more done'
        : 'more clients would get more done';
    case 'crash':
    case 'partition':
      return `no quorum is left, because ${fault}`;
    case 'loss':
      return `${fault}, so ${noun}s wait for a resend or a retry`;
    case 'delay':
      return `${fault}, and a ${noun} needs four in a row`;
    case 'blocking-fsync':
    case 'blocking-checkpoints':
      return `${fault}, which meanwhile handles no messages`;
  }
}
