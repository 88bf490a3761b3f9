// Describes the findings of a what-if comparison. "This run" is the original run. The alternative run is mentioned first because the user
// asked about it.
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

export function describeWhatIfFinding(c: WhatIfFinding, script: WhatIfScript): string {
  switch (c.kind) {
    case 'ends':
      return `The story cannot take place there as it did here. “${describeStepAction(script[c.step]!)}”: ${c.why}`;
    case 'skipped':
      return `${pluralize(c.acts, 'act')} could not be done in the other protocol. The list below says why.`;
    case 'protocols':
      return c.found.map(describeSummary).join('\n');
    case 'violation':
      return describeViolations(c.found);
    case 'fate':
      return describeWriteOutcomes(c.found);
    case 'elections':
      return `In the other run ${describeElections(c.found[1])}, in this run ${c.found[0] === 0 ? 'none' : c.found[0]}.`;
    case 'silence':
      return `Clients wait up to ${formatDuration(c.found[1])} until one of them is answered; in this run up to ${formatDuration(c.found[0])}.`;
    case 'pace':
      return `${describeThroughput(c.found)}${describeBottleneck(c.limits)}.`;
    case 'latency':
      return `An answer takes ${formatDuration(c.found[1])}; in this run it takes ${formatDuration(c.found[0])}.`;
    case 'messages':
      return `A command costs ${formatOneDecimal(c.found[1])} messages between nodes; in this run it costs ${formatOneDecimal(c.found[0])}.`;
  }
}

/** Describes the first difference between the runs. Times have microsecond precision because they may be close. */
export function describeRunDifference({ in: kind, at: [original, alternative], says }: RunDifference): string {
  const when = (at: number | null): string => (at === null ? '' : `, at ${formatTime(at)} ms`);
  if (kind === 'when')
    return `In both runs ${says[0]}: in this run at ${formatTime(original!)} ms, in the other at ${formatTime(alternative!)} ms.`;
  return `In this run ${says[0]}${when(original)}; in the other ${says[1]}${when(alternative)}.`;
}

/** Shown when the comparison has no findings. */
export const NO_DIFFERENCE_TEXT = 'What came of it is the same in both runs.';

const describeElections = (n: number): string =>
  n === 0 ? 'no leader was elected' : n === 1 ? '1 leader was elected' : `${n} leaders were elected`;
const formatOneDecimal = (n: number): string => String(Math.round(n * 10) / 10);

function describeSummary({ protocol, answered, latency, silence, elections }: ProtocolRunSummary): string {
  const times = latency === null ? '' : `, median ${formatDuration(latency)}, longest pause ${formatDuration(silence)}`;
  return `${protocolUiTextsOf({ protocol }).title}: ${pluralize(answered, 'answer')}${times}, ${pluralize(elections, 'leader')}.`;
}

function describeViolations([original, alternative]: RunPair<Violation | null>): string {
  if (alternative === null) return `In the other run every check holds. In this run ${original!.invariant} fails: ${original!.says}`;
  const also = original === null ? 'In this run every check holds.' : `In this run ${original.invariant} fails.`;
  return `In the other run ${alternative.invariant} fails: ${alternative.says} ${also}`;
}

function describeWriteOutcomes([original, alternative]: RunPair<WriteOutcome>): string {
  const operationText = formatOperation(alternative.operation);
  const [a, b] = [describeWriteOutcome(original), describeWriteOutcome(alternative)];
  return a === b ? `In both runs ${operationText} ${b}.` : `In the other run ${operationText} ${b}. In this run it ${a}.`;
}

// Example: "was acknowledged and survived, because n3 reported its vote".
function describeWriteOutcome({ answeredAt, end, rescue }: WriteOutcome): string {
  const answered = answeredAt !== null;
  if (end === 'open') return answered ? 'was acknowledged, but is not decided yet' : 'was never answered';
  if (end === 'lost')
    return `${answered ? 'was acknowledged and lost' : 'was not answered and did not take effect'}: another entry took its place in the log`;
  const saved = rescue === null ? '' : describeReproposal(rescue);
  if (answered && saved === '') return 'was acknowledged and kept';
  if (answered) return answeredAt < rescue!.at ? `was acknowledged and survived, ${saved}` : `survived, ${saved}; then it was acknowledged`;
  return `took effect${saved === '' ? '' : `, ${saved}`}, and its client was not answered`;
}

function describeReproposal({ leader, reporters }: NonNullable<WriteOutcome['rescue']>): string {
  const others = reporters.filter((n) => n !== leader);
  if (others.length === 0) return `because ${formatAddress(leader)}, the new leader, had voted for it`;
  const reported =
    others.length === 1 ? `${formatAddress(others[0]!)} reported its vote` : `${formatNodeNames(others)} reported their votes`;
  return `because ${reported} to ${formatAddress(leader)}, the new leader`;
}

function describeThroughput([original, alternative]: RunPair<number>): string {
  const [fast, slow] = alternative > original ? [alternative, original] : [original, alternative];
  return `The other run is ${formatOneDecimal(fast / slow)} times ${alternative > original ? 'faster' : 'slower'}: ${pluralize(alternative, 'answer')} where this run has ${formatInteger(original)}`;
}

const BOTTLENECK_LABELS: Readonly<Record<ThroughputBottleneck, string>> = {
  window: 'the window',
  processor: 'the leader’s processor',
  network: 'the bandwidth',
  disk: 'what the disks can write in a second',
  delay: 'the network’s delay',
  sync: 'the sync of the disks',
  load: 'the clients’ load',
};

const describeBottleneck = ([original, alternative]: RunPair<ThroughputBottleneck | null>): string =>
  alternative === null ? '' : `; ${BOTTLENECK_LABELS[alternative]} is ${original === alternative ? 'still' : 'now'} the limit`;
