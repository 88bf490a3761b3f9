// What came of the same story in two runs, as clauses: each is a fact of both runs that can be checked in them, the most telling first. A pure function of
// what was read off their events.
import type { Micros } from '../../../base/units.ts';
import { printOperation } from '../../../protocols/common/entry.ts';
import type { Config, ProtocolName } from '../../../core/sim/config.ts';
import type { Violation } from '../../../core/sim/events.ts';
import { limitOf, type Limit } from '../../../core/metrics/model.ts';
import type { Account, Fate } from './account.ts';

/** One run, followed to its end. */
export interface Told {
  readonly config: Config;
  readonly account: Account;
  readonly violation: Violation | null;
  /** It stands still, before the other's end. */
  readonly stopped: boolean;
}

/** Of each pair, the first is of the run that the story is from. */
export type Clause =
  /** The act in this place of the story cannot take place in the other run. */
  | { readonly kind: 'ends'; readonly step: number; readonly why: string }
  /** So many acts had nothing to be done to in the other protocol. */
  | { readonly kind: 'skipped'; readonly acts: number }
  /** Two protocols: what each gave its clients, also where it is the same. */
  | { readonly kind: 'protocols'; readonly found: Pair<Summary> }
  /** A check fails in one of them, or another one in each. */
  | { readonly kind: 'violation'; readonly found: Pair<Violation | null> }
  | { readonly kind: 'fate'; readonly found: Pair<Fate> }
  /** How often a node came to lead. */
  | { readonly kind: 'elections'; readonly found: Pair<number> }
  /** The longest time for which somebody waited and nobody was answered, where it is more than an election time-out. */
  | { readonly kind: 'silence'; readonly found: Pair<Micros> }
  /** Answers in the same virtual time, and what keeps the other run from more. */
  | { readonly kind: 'pace'; readonly found: Pair<number>; readonly limits: Pair<Limit | null> }
  /** How long half of the answers take, where there are too few to speak of a pace. */
  | { readonly kind: 'latency'; readonly found: Pair<Micros> }
  /** Messages of both phases for a command. */
  | { readonly kind: 'messages'; readonly found: Pair<number> };

export interface Summary {
  readonly protocol: ProtocolName;
  readonly answered: number;
  /** The median; null: nothing was answered. */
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

/** Fewer answers say nothing of a pace. */
const LEAST_ANSWERS = 10;
/** Less than this is not worth a word: by how much more often, longer, dearer. */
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
  // Where the write comes to the same in both, twice the pace tells more.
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

/** The write whose fate tells most: one that ends otherwise, a person’s own first; or one that a new leader saved. Null: none is worth a word. */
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

// What was acknowledged and is lost weighs most. A write of the load that one run has only not come to yet tells nothing.
function weigh(x: Fate, y: Fate): number {
  const broken = [x, y].filter((f) => f.end === 'lost' && f.answeredAt !== null).length;
  const decided = x.end !== 'open' && y.end !== 'open';
  const saved = x.rescue !== null || y.rescue !== null;
  const answered = (x.answeredAt === null) !== (y.answeredAt === null);
  const weight = broken === 1 ? 8 : decided && x.end !== y.end ? 6 : decided && saved ? 2 : answered && x.own ? 4 : 0;
  return weight === 0 ? 0 : weight + (x.own ? 1 : 0);
}
