// Compares the results of the same script in two runs. Produces verifiable findings, most significant first. A pure function of the data
// collected from the runs' events.
import type { Micros } from '../../../base/units.ts';
import { formatOperation } from '../../../protocols/common/entry.ts';
import type { ProtocolName } from '../../../protocols/catalog.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import type { Violation } from '../../../core/sim/events.ts';
import { findBottleneck, type ThroughputBottleneck } from '../../../core/metrics/performance-model.ts';
import type { RunOutcomeTracker, WriteOutcome } from './run-outcome.ts';

export interface CompletedRunResult {
  readonly config: WorldConfig;
  readonly account: RunOutcomeTracker;
  readonly violation: Violation | null;
  /** True if the run halted before the end of the comparison. */
  readonly stopped: boolean;
}

/** One finding of a what-if comparison. In each pair, the first value belongs to the original run. */
export type WhatIfFinding =
  /** The action at this script index cannot be performed in the alternative run. */
  | { readonly kind: 'ends'; readonly step: number; readonly why: string }
  /** The number of actions skipped because their target does not exist in the other protocol's run. */
  | { readonly kind: 'skipped'; readonly acts: number }
  /** Reported when the runs use different protocols: a summary of each run, even if the summaries are equal. */
  | { readonly kind: 'protocols'; readonly found: RunPair<ProtocolRunSummary> }
  /** An invariant is violated in only one run, or the two runs violate different invariants. */
  | { readonly kind: 'violation'; readonly found: RunPair<Violation | null> }
  | { readonly kind: 'fate'; readonly found: RunPair<WriteOutcome> }
  /** Number of leaders elected. */
  | { readonly kind: 'elections'; readonly found: RunPair<number> }
  /** The longest period without replies to waiting clients, if it exceeds an election timeout. */
  | { readonly kind: 'silence'; readonly found: RunPair<Micros> }
  /** The number of client replies in each run over the same virtual time, and each run's bottleneck. */
  | { readonly kind: 'pace'; readonly found: RunPair<number>; readonly limits: RunPair<ThroughputBottleneck | null> }
  /** Median latency. Reported when there are too few replies to compare throughput. */
  | { readonly kind: 'latency'; readonly found: RunPair<Micros> }
  /** Phase 1 and Phase 2 messages per command. */
  | { readonly kind: 'messages'; readonly found: RunPair<number> };

export interface ProtocolRunSummary {
  readonly protocol: ProtocolName;
  readonly answered: number;
  /** Median latency, or null if there were no replies. */
  readonly latency: Micros | null;
  readonly silence: Micros;
  readonly elections: number;
}

const summaryOf = ({ config, account: { meter, silence } }: CompletedRunResult): ProtocolRunSummary => ({
  protocol: config.protocol,
  answered: meter.totals.acknowledged,
  latency: meter.latency().p50Micros,
  silence,
  elections: meter.totals.elections,
});

export type RunPair<T> = readonly [T, T];

/** Minimum number of replies needed to compare throughput. */
const MIN_REPLIES = 10;
/** A metric is reported only if its values in the two runs differ by at least this factor. */
const SIGNIFICANT_RATIO = 1.15;

export function compareRunResults(
  a: CompletedRunResult,
  b: CompletedRunResult,
  ends: { readonly step: number; readonly why: string } | null,
  skipped = 0,
): readonly WhatIfFinding[] {
  const findings: WhatIfFinding[] = ends === null ? [] : [{ kind: 'ends', ...ends }];
  if (skipped > 0) findings.push({ kind: 'skipped', acts: skipped });
  if (a.violation?.invariant !== b.violation?.invariant) findings.push({ kind: 'violation', found: [a.violation, b.violation] });
  const fates = mostSignificantWrite(a.account, b.account);
  const fate: WhatIfFinding[] = fates === null ? [] : [{ kind: 'fate', found: fates }];
  if (a.config.protocol !== b.config.protocol) return [{ kind: 'protocols', found: [summaryOf(a), summaryOf(b)] }, ...findings, ...fate];
  const rest = a.stopped || b.stopped ? [] : [...metricFindings(a, b)];
  const faster = rest.filter((c) => c.kind === 'pace' && Math.max(...c.found) >= 2 * Math.min(...c.found));
  // Report a twofold throughput difference before a client write whose outcome is the same in both runs.
  const leading = fates !== null && haveSameOutcome(fates) ? [...faster, ...fate] : [...fate, ...faster];
  return [...findings, ...leading, ...rest.filter((c) => !faster.includes(c))];
}

const haveSameOutcome = ([x, y]: RunPair<WriteOutcome>): boolean => x.end === y.end && (x.answeredAt === null) === (y.answeredAt === null);

function* metricFindings(a: CompletedRunResult, b: CompletedRunResult): Generator<WhatIfFinding> {
  const both = <T>(select: (t: CompletedRunResult) => T): RunPair<T> => [select(a), select(b)];
  const elections = both((t) => t.account.elected.length);
  if (elections[0] !== elections[1]) yield { kind: 'elections', found: elections };
  const answered = both((t) => t.account.meter.totals.acknowledged);
  const latency = both((t) => t.account.meter.latency().p50Micros ?? 0);
  if (Math.min(...answered) >= MIN_REPLIES) {
    if (differs(answered)) yield { kind: 'pace', found: answered, limits: both((t) => findBottleneck(t.config)) };
  } else if (Math.min(...latency) > 0 && differs(latency)) yield { kind: 'latency', found: latency };
  const silence = both((t) => t.account.silence);
  if (Math.min(...silence) > 0 && Math.max(...silence) > a.config.electionTimeoutMicros && differs(silence))
    yield { kind: 'silence', found: silence };
  const messages = both(({ account: { meter } }) => meter.perCommand('phase1') + meter.perCommand('phase2'));
  if (Math.min(...both((t) => t.account.meter.totals.commands)) >= MIN_REPLIES && differs(messages))
    yield { kind: 'messages', found: messages };
}

const differs = ([a, b]: RunPair<number>): boolean => Math.max(a, b) > SIGNIFICANT_RATIO * Math.min(a, b);

/**
 * Picks the client write to report: a write whose outcomes differ (the user's own first), or that a new leader proposed again. Null if
 * there is none.
 */
function mostSignificantWrite(a: RunOutcomeTracker, b: RunOutcomeTracker): RunPair<WriteOutcome> | null {
  let best: { readonly fates: RunPair<WriteOutcome>; readonly weight: number } | null = null;
  for (const [name, x] of a.writes) {
    const y = b.writes.get(name);
    if (y === undefined || formatOperation(x.operation) !== formatOperation(y.operation)) continue;
    const weight = significanceOf(x, y);
    if (weight > (best?.weight ?? 0)) best = { fates: [x, y], weight };
  }
  return best?.fates ?? null;
}

// Ranks a write; acknowledged but lost ranks highest. Ignores a simulated client's write that is merely undecided in one run.
function significanceOf(x: WriteOutcome, y: WriteOutcome): number {
  const broken = [x, y].filter((f) => f.end === 'lost' && f.answeredAt !== null).length;
  const decided = x.end !== 'open' && y.end !== 'open';
  const saved = x.rescue !== null || y.rescue !== null;
  const answered = (x.answeredAt === null) !== (y.answeredAt === null);
  const weight = broken === 1 ? 8 : decided && x.end !== y.end ? 6 : decided && saved ? 2 : answered && x.own ? 4 : 0;
  return weight === 0 ? 0 : weight + (x.own ? 1 : 0);
}
