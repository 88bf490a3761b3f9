// The claim about what a change of fsync latency does to a write.
import { formatDuration, formatExactDuration, formatWordList, type Micros, type NodeId } from '../../base/index.ts';
import type { DiskComparison, TrialFailure } from '../metrics/write-trial.ts';
import { nodesAndVerb, type Wordings } from './parts.ts';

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
   * that a new default does not affect, because they have a latency of their own.
   */
  'write-trial': {
    node: NodeId | null;
    micros: Micros;
    result: DiskComparison<Micros>;
    omitted: readonly TrialOmission[];
    unchanged: readonly NodeId[];
  };
}

const FAILURES: Readonly<Record<TrialFailure, string>> = {
  'no-reply': 'a trial write gets no reply',
  'by-hand': 'a trial write gets no reply while messages are delivered by hand',
  'leader-changes': 'no leader lasts long enough to compare two trial writes',
};

export const TRIAL_WORDINGS: Wordings<TrialClaims> = {
  'write-trial'({ node, micros, result, omitted, unchanged }) {
    const label = 'Setting';
    const setting = `${node === null ? '' : `n${node}’s `}fsync at ${formatExactDuration(micros)}`;
    const exceptions = unchanged.length === 0 ? [] : [`${nodesAndVerb(unchanged, 'keeps its', 'keep their')} own fsync setting.`];
    if (result.outcome !== 'timed')
      return {
        label,
        text: [
          `${node === null ? 'The' : `n${node}’s`} fsync now takes ${formatExactDuration(micros)}, but ${FAILURES[result.outcome]}.`,
          ...exceptions,
        ],
      };
    const [before, after] = [result.before, result.after].map((time) => formatDuration(time));
    const headline = `With ${setting}, a trial write ${before === after ? `still takes ${after}` : `takes ${after} instead of ${before}`}.`;
    const omissions = omitted.map((name) => OMISSIONS[name]);
    return {
      label,
      text: [headline, ...exceptions, ...(omissions.length === 0 ? [] : [`The trials leave out ${formatWordList(omissions)}.`])],
    };
  },
};
