// Describes the findings of a what-if comparison. "This run" is the original run. The alternative run is mentioned first because the user
// asked about it.
import { invariantNameOf } from '../../../protocols/help.ts';
import { formatInteger, formatTime, formatAddress } from '../../../base/units.ts';
import { formatDuration, pluralize } from '../../../base/format.ts';
import { formatOperation } from '../../../protocols/common/entry.ts';
import type { Violation } from '../../../core/sim/events.ts';
import type { ThroughputBottleneck } from '../../../core/metrics/performance-model.ts';
import { formatNodeNames } from '../../../core/narration/narration-helpers.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import type { WriteOutcome } from './run-outcome.ts';
import type { RunDifference } from './difference.ts';
import { describeStepAction, type WhatIfScript } from './what-if-script.ts';
import type { WhatIfFinding, RunPair, ProtocolRunSummary } from './findings.ts';
import { formatOneDecimal } from './describe-repetitions.ts';

export function describeWhatIfFinding(c: WhatIfFinding, script: WhatIfScript): string {
  switch (c.kind) {
    case 'ends':
      return `The other run cannot perform the action “${describeStepAction(script[c.step]!)}”. ${c.why}`;
    case 'skipped':
      return `The other run skipped ${pluralize(c.acts, 'action')}, so the runs differ in more than the protocol. The list of actions gives the reasons.`;
    case 'protocols':
      return c.found.map(describeSummary).join('\n');
    case 'violation':
      return describeViolations(c.found);
    case 'fate':
      return describeWriteOutcomes(c.found);
    case 'elections':
      return `In the other run ${describeElections(c.found[1])}, in this run ${c.found[0] === 0 ? 'none' : c.found[0]}.`;
    case 'silence':
      return `The longest pause between replies is ${formatDuration(c.found[1])} in the other run and ${formatDuration(c.found[0])} in this run.`;
    case 'pace':
      return `${describeThroughput(c.found)}${describeBottleneck(c.limits)}.`;
    case 'latency':
      return `Median latency is ${formatDuration(c.found[1])} in the other run and ${formatDuration(c.found[0])} in this run.`;
    case 'messages':
      return `A command costs ${formatOneDecimal(c.found[1])} messages between nodes in the other run and ${formatOneDecimal(c.found[0])} in this run.`;
  }
}

/** Describes the first difference between the runs. Times have microsecond precision because they may be close. */
export function describeRunDifference({ in: kind, at: [original, alternative], says }: RunDifference): string {
  const when = (at: number | null): string => (at === null ? '' : `, at ${formatTime(at)} ms`);
  if (kind === 'when')
    return `In both runs ${says[0]}: in this run at ${formatTime(original!)} ms, in the other at ${formatTime(alternative!)} ms.`;
  return `In this run ${says[0]}${when(original)}; in the other ${says[1]}${when(alternative)}.`;
}

const describeElections = (n: number): string =>
  n === 0 ? 'no leader was elected' : n === 1 ? '1 leader was elected' : `${n} leaders were elected`;

function describeSummary({ protocol, answered, latency, silence, elections }: ProtocolRunSummary): string {
  const times = latency === null ? '' : `, median latency ${formatDuration(latency)}, longest pause ${formatDuration(silence)}`;
  return `${protocolUiTextsOf({ protocol }).title}: ${pluralize(answered, 'reply', 'replies')}${times}, ${pluralize(elections, 'leader')}.`;
}

function describeViolations([original, alternative]: RunPair<Violation | null>): string {
  if (alternative === null)
    return `In the other run all invariants hold. In this run ${invariantNameOf(original!.invariant)} is violated: ${original!.says}`;
  const also = original === null ? 'In this run all invariants hold.' : `In this run ${invariantNameOf(original.invariant)} is violated.`;
  return `In the other run ${invariantNameOf(alternative.invariant)} is violated: ${alternative.says} ${also}`;
}

function describeWriteOutcomes([original, alternative]: RunPair<WriteOutcome>): string {
  const operationText = formatOperation(alternative.operation);
  const [a, b] = [describeWriteOutcome(original), describeWriteOutcome(alternative)];
  return a === b ? `In both runs ${operationText} ${b}.` : `In the other run ${operationText} ${b}. In this run it ${a}.`;
}

// Example: "was acknowledged and survived, because n3 reported its vote".
function describeWriteOutcome(write: WriteOutcome): string {
  const { answeredAt, end, rescue } = write;
  const answered = answeredAt !== null;
  if (end === 'retried') return describeRetry(write);
  if (end === 'open') return answered ? 'was acknowledged, but is not decided yet' : 'was never answered';
  if (end === 'lost')
    return `${answered ? 'was acknowledged and lost' : 'was not answered and did not take effect'}: another entry took its place in the log`;
  const saved = rescue === null ? '' : describeRescue(rescue);
  if (answered && saved === '') return 'was acknowledged and kept';
  if (answered) return answeredAt < rescue!.at ? `was acknowledged and survived, ${saved}` : `survived, ${saved}; then it was acknowledged`;
  return `took effect${saved === '' ? '' : `, ${saved}`}, and its client was not answered`;
}

function describeRetry({ first, isFirstLost, protocol }: WriteOutcome): string {
  const t = protocolUiTextsOf({ protocol });
  return `took effect only because its client retried: its first entry, ${t.inSlot} ${first!.slot}, ${isFirstLost ? 'was lost' : `is not ${t.chosen}`}`;
}

function describeRescue({ leader, reporters }: NonNullable<WriteOutcome['rescue']>): string {
  const others = reporters.filter((n) => n !== leader);
  if (others.length === 0) return `because ${formatAddress(leader)}, the new leader, had it in its log`;
  const reported =
    others.length === 1 ? `${formatAddress(others[0]!)} reported its vote` : `${formatNodeNames(others)} reported their votes`;
  return `because ${reported} to ${formatAddress(leader)}, the new leader`;
}

function describeThroughput([original, alternative]: RunPair<number>): string {
  const ratio = Math.max(original, alternative) / Math.min(original, alternative);
  const counts = `${pluralize(alternative, 'reply', 'replies')}, against ${formatInteger(original)} in this run`;
  if (ratio < 2) return `The other run has ${counts}`;
  return `The other run is ${formatOneDecimal(ratio)} times ${alternative > original ? 'faster' : 'slower'}: ${counts}`;
}

const BOTTLENECK_LABELS: Readonly<Record<ThroughputBottleneck, string>> = {
  window: 'the window',
  processor: 'the leader’s processor',
  network: 'the bandwidth',
  disk: 'disk throughput',
  delay: 'network delay',
  sync: 'fsync latency',
  load: 'client load',
};

const describeBottleneck = ([original, alternative]: RunPair<ThroughputBottleneck | null>): string =>
  alternative === null
    ? ''
    : `. According to the performance model, ${BOTTLENECK_LABELS[alternative]} is ${original === alternative ? 'still' : 'now'} the limit`;
