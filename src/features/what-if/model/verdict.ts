// Compares the results of the same script in two runs. Produces verifiable findings, most significant first. A pure function of the data
// collected from the runs' events.
import type { Micros } from '../../../base/units.ts';
import { printOperation } from '../../../protocols/common/entry.ts';
import type { Config, ProtocolName } from '../../../core/sim/config.ts';
import type { Violation } from '../../../core/sim/events.ts';
import { limitOf, type Limit } from '../../../core/metrics/model.ts';
import type { Account, Fate } from './account.ts';

/** The results of one completed run. */
export interface Told {
  readonly config: Config;
  readonly account: Account;
  readonly violation: Violation | null;
  /** True if the run halted before the end of the comparison. */
  readonly stopped: boolean;
}

/** One finding of a what-if comparison. In each pair, the first value belongs to the original run. */
export type Clause =
  /** The action at this script index cannot be performed in the alternative run. */
  | { readonly kind: 'ends'; readonly step: number; readonly why: string }
  /** The number of actions that had no target in the other protocol. */
  | { readonly kind: 'skipped'; readonly acts: number }
  /** For runs of different protocols: a summary of each, even if they are equal. */
  | { readonly kind: 'protocols'; readonly found: Pair<Summary> }
  /** A check fails in only one run, or different checks fail in the two runs. */
  | { readonly kind: 'violation'; readonly found: Pair<Violation | null> }
  | { readonly kind: 'fate'; readonly found: Pair<Fate> }
  /** Number of leaders elected. */
  | { readonly kind: 'elections'; readonly found: Pair<number> }
  /** The longest period without replies to waiting clients, if it exceeds an election timeout. */
  | { readonly kind: 'silence'; readonly found: Pair<Micros> }
  /** Replies in the same virtual time, and each run's bottleneck. */
  | { readonly kind: 'pace'; readonly found: Pair<number>; readonly limits: Pair<Limit | null> }
  /** Median latency. Reported when there are too few replies to compare throughput. */
  | { readonly kind: 'latency'; readonly found: Pair<Micros> }
  /** Phase 1 and Phase 2 messages per command. */
  | { readonly kind: 'messages'; readonly found: Pair<number> };

export interface Summary {
  readonly protocol: ProtocolName;
  readonly answered: number;
  /** Median latency, or null if there were no replies. */
  readonly latency: Micros | null;
  readonly silence: Micros;
  readonly elections: number;
}

const summaryOf = ({ config, account: { meter, silence, elected } }: Told): Summary => ({
  protocol: config.protocol,
  answered: meter.answered,
  latency: meter.latency(50),
  silence,
  elections: elected.length,
});

export type Pair<T> = readonly [T, T];

/** Minimum number of replies needed to compare throughput. */
const LEAST_ANSWERS = 10;
/** Values that differ by less than this ratio are not reported. */
const TELLING = 1.15;

export function verdictOf(a: Told, b: Told, ends: { readonly step: number; readonly why: string } | null, skipped = 0): readonly Clause[] {
  const clauses: Clause[] = ends === null ? [] : [{ kind: 'ends', ...ends }];
  if (skipped > 0) clauses.push({ kind: 'skipped', acts: skipped });
  if (a.violation?.invariant !== b.violation?.invariant) clauses.push({ kind: 'violation', found: [a.violation, b.violation] });
  const fates = fatesOf(a.account, b.account);
  const fate: Clause[] = fates === null ? [] : [{ kind: 'fate', found: fates }];
  if (a.config.protocol !== b.config.protocol) return [{ kind: 'protocols', found: [summaryOf(a), summaryOf(b)] }, ...clauses, ...fate];
  const rest = a.stopped || b.stopped ? [] : [...figures(a, b)];
  const faster = rest.filter((c) => c.kind === 'pace' && Math.max(...c.found) >= 2 * Math.min(...c.found));
  // If the write has the same outcome in both runs, a twofold throughput difference is more significant.
  const leading = fates !== null && endsAlike(fates) ? [...faster, ...fate] : [...fate, ...faster];
  return [...clauses, ...leading, ...rest.filter((c) => !faster.includes(c))];
}

const endsAlike = ([x, y]: Pair<Fate>): boolean => x.end === y.end && (x.answeredAt === null) === (y.answeredAt === null);

function* figures(a: Told, b: Told): Generator<Clause> {
  const both = <T>(of: (t: Told) => T): Pair<T> => [of(a), of(b)];
  const elections = both((t) => t.account.elected.length);
  if (elections[0] !== elections[1]) yield { kind: 'elections', found: elections };
  const answered = both((t) => t.account.meter.answered);
  const latency = both((t) => t.account.meter.latency(50) ?? 0);
  if (Math.min(...answered) >= LEAST_ANSWERS) {
    if (differs(answered)) yield { kind: 'pace', found: answered, limits: both((t) => limitOf(t.config)) };
  } else if (Math.min(...latency) > 0 && differs(latency)) yield { kind: 'latency', found: latency };
  const silence = both((t) => t.account.silence);
  if (Math.min(...silence) > 0 && Math.max(...silence) > a.config.electionTimeoutMicros && differs(silence))
    yield { kind: 'silence', found: silence };
  const messages = both(({ account: { meter } }) => meter.perCommand('phase1') + meter.perCommand('phase2'));
  if (Math.min(...both((t) => t.account.meter.commands)) >= LEAST_ANSWERS && differs(messages)) yield { kind: 'messages', found: messages };
}

const differs = ([a, b]: Pair<number>): boolean => Math.max(a, b) > TELLING * Math.min(a, b);

/**
 * Returns the most significant write: one with different outcomes (preferring the user's own), or one that a new leader proposed again.
 * Null if there is none.
 */
function fatesOf(a: Account, b: Account): Pair<Fate> | null {
  let best: { readonly fates: Pair<Fate>; readonly weight: number } | null = null;
  for (const [name, x] of a.writes) {
    const y = b.writes.get(name);
    if (y === undefined || printOperation(x.operation) !== printOperation(y.operation)) continue;
    const weight = weigh(x, y);
    if (weight > (best?.weight ?? 0)) best = { fates: [x, y], weight };
  }
  return best?.fates ?? null;
}

// A write that was acknowledged and then lost ranks highest. A generated write that is merely undecided in one run is ignored.
function weigh(x: Fate, y: Fate): number {
  const broken = [x, y].filter((f) => f.end === 'lost' && f.answeredAt !== null).length;
  const decided = x.end !== 'open' && y.end !== 'open';
  const saved = x.rescue !== null || y.rescue !== null;
  const answered = (x.answeredAt === null) !== (y.answeredAt === null);
  const weight = broken === 1 ? 8 : decided && x.end !== y.end ? 6 : decided && saved ? 2 : answered && x.own ? 4 : 0;
  return weight === 0 ? 0 : weight + (x.own ? 1 : 0);
}
