// Claims about a cluster under load: its rates, and what limits them.
import type { Micros, NodeId } from '../../base/index.ts';
import type { LoadLimit, LoadReport, LoadSetup, LoadState } from '../metrics/load/load-report.ts';
import { agree, nodesAndVerb } from './parts.ts';
import { lasting, temporary, type ClaimRows, type Word } from './claim-row.ts';
import { LazyPart } from '../../base/lazy-part.ts';

export interface LoadClaims {
  /**
   * The report's figures are those of its interval, which has ended. Its first limit gives the largest gain if the run is repeated with
   * each limit relieved in turn, unless it names a second one, which may give it instead.
   */
  load: { report: LoadReport; setup: LoadSetup };
  /** Before the claim's event, these nodes were up, and each had over 16 unsynced records or missing entries, far more than a quorum. */
  'follower-lag': { nodes: readonly NodeId[] };
  /**
   * The last report of the load was made this long ago, and no input but a command has followed. The latest bins show its state again. If the latency has risen since,
   * `latencyMicros` has the report's median and that of the last complete bin.
   */
  'load-unchanged': { micros: Micros; state: LoadState; limits: readonly LoadLimit[]; latencyMicros: readonly [Micros, Micros] | null };
}

export const LOAD_STATE_LABELS: Readonly<Record<LoadState, string>> = {
  'keeping-up': 'Keeping up',
  overloaded: 'Overload',
  retrying: 'Retries',
  draining: 'Draining',
  unavailable: 'Outage',
  unstable: 'Repeated elections',
};

/** The sentences about a report load on demand (`load-wordings.ts`), because a run without clients has no report. */
export const LOAD_WORDINGS = new LazyPart<{
  readonly wordReport: Word<LoadClaims['load']>;
  readonly wordUnchangedLoad: Word<LoadClaims['load-unchanged']>;
}>('wording of the load');

export const LOAD_CLAIMS = {
  load: temporary(
    'overview',
    'built-in',
    ({ report }, now) => [now.loadReport(), report.outage !== null && now.workingLeader()],
    (claim, t) => LOAD_WORDINGS.get().wordReport(claim, t),
  ),
  'follower-lag': lasting('overview', 'built-in', ({ nodes }) => ({
    label: 'Falling behind',
    text: `${nodesAndVerb(nodes, 'falls', 'fall')} behind, but a quorum does not wait for ${agree(nodes, 'it', 'them')}.`,
    nodes,
  })),
  'load-unchanged': lasting('routine', 'built-in', (claim, t) => LOAD_WORDINGS.get().wordUnchangedLoad(claim, t)),
} satisfies ClaimRows<LoadClaims>;
