// The claim about what a change of fsync latency does to a write.
import { formatDuration, formatExactDuration, formatWordList, nodeName, type Micros, type NodeId } from '../../base/index.ts';
import type { DiskComparison, TrialFailure } from '../metrics/write-trial.ts';
import { nodesAndVerb } from './parts.ts';
import { lasting, type ClaimRows } from './claim-row.ts';

const OMISSIONS = {
  election: 'the wait for a leader',
  clients: 'other clients',
  losses: 'random message loss',
  stalls: 'random disk stalls',
} as const;

export type TrialOmission = keyof typeof OMISSIONS;

export interface TrialClaims {
  /**
   * The event sets the fsync latency of `node`, or the default one (null), to `micros`. `result` is that of `compareDisks` for the
   * latencies before and after the event. `omitted` is what delays a real write now, but not the trials. `unchanged` are the nodes
   * that a new default does not affect, because they have a latency of their own. `syncing` are the nodes whose latency
   * changes during an fsync, which ends when it would have.
   */
  'write-trial': {
    node: NodeId | null;
    micros: Micros;
    result: DiskComparison;
    omitted: readonly TrialOmission[];
    unchanged: readonly NodeId[];
    syncing: readonly NodeId[];
  };
}

const FAILURES: Readonly<Record<TrialFailure, string>> = {
  'no-reply': 'a write gets no reply',
  'by-hand': 'a write gets no reply while messages are delivered by hand',
  'leader-changes': 'no leader lasts long enough to time a write',
};

function describeResult(result: DiskComparison): string {
  if (result.outcome !== 'timed') return `but ${FAILURES[result.outcome]}`;
  const [before, after] = [result.before, result.after].map((time) => formatDuration(time));
  return before === after ? `but a write still takes about ${after}` : `so a new write takes about ${after} instead of ${before}`;
}

export const TRIAL_CLAIMS = {
  'write-trial': lasting('event', 'built-in', ({ node, micros, result, omitted, unchanged, syncing }) => {
    const setting = `${node === null ? 'An' : `${nodeName(node)}’s`} fsync now takes ${formatExactDuration(micros)}`;
    const text = [`${setting}, ${describeResult(result)}.`];
    const exceptions: string[] = [];
    if (unchanged.length > 0) exceptions.push(`${nodesAndVerb(unchanged, 'keeps its', 'keep their')} own fsync setting`);
    if (syncing.length > 0) exceptions.push(`${nodesAndVerb(syncing, 'finishes its', 'finish their')} current fsync at the old speed`);
    if (exceptions.length > 0) text.push(`${exceptions.join(', and ')}.`);
    if (result.outcome === 'timed' && omitted.length > 0)
      text.push(`The estimate leaves out ${formatWordList(omitted.map((name) => OMISSIONS[name]))}.`);
    return { label: 'Setting', text };
  }),
} satisfies ClaimRows<TrialClaims>;
