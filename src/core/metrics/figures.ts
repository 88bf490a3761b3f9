// Throughput and latency percentiles over a run's most recent replies, for comparison with the performance model. The sample is small, so
// this is cheap enough to compute per frame.
import { percentileOf } from '../../base/percentile.ts';
import type { Micros } from '../../base/units.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import { LEAST_ANSWERS, type Answer } from './counters.ts';

export interface ReadFigures {
  readonly mode: ReadMode;
  readonly answers: number;
  readonly p50Micros: Micros;
  /** Maximum number of slots by which a read was known to lag. */
  readonly behind: number;
}

export interface Figures {
  /** Number of replies in the sample. `spanMicros` is the time that they cover. */
  readonly answers: number;
  readonly spanMicros: Micros;
  readonly perSecond: number;
  readonly p50Micros: Micros;
  readonly p99Micros: Micros;
  /** Counts between the first and last reply of the sample. */
  readonly phase1: number;
  readonly phase2: number;
  readonly phase1Rounds: number;
  readonly phase2Rounds: number;
  readonly commands: number;
  readonly reads: readonly ReadFigures[];
}

/** Returns null if too few replies have arrived since the last setting change. The span ends at `now`, so idle time lowers the rate. */
export function figuresOf(counters: { readonly answers: readonly Answer[] }, now: Micros): Figures | null {
  const { answers } = counters;
  const [first, last] = [answers[0], answers.at(-1)];
  if (first === undefined || last === undefined || answers.length < LEAST_ANSWERS || now <= first.at) return null;
  const spanMicros = now - first.at;
  const latencies = sorted(answers);
  return {
    answers: answers.length,
    spanMicros,
    perSecond: ((answers.length - 1) * 1_000_000) / spanMicros,
    p50Micros: percentileOf(latencies, 50)!,
    p99Micros: percentileOf(latencies, 99)!,
    phase1: last.phase1 - first.phase1,
    phase2: last.phase2 - first.phase2,
    phase1Rounds: last.phase1Rounds - first.phase1Rounds,
    phase2Rounds: last.phase2Rounds - first.phase2Rounds,
    commands: last.commands - first.commands,
    reads: readFigures(answers),
  };
}

function readFigures(answers: readonly Answer[]): ReadFigures[] {
  const byMode = new Map<ReadMode, Answer[]>();
  for (const a of answers) {
    if (a.read === null) continue;
    const same = byMode.get(a.read);
    if (same === undefined) byMode.set(a.read, [a]);
    else same.push(a);
  }
  return [...byMode].map(([mode, same]) => ({
    mode,
    answers: same.length,
    p50Micros: percentileOf(sorted(same), 50)!,
    behind: Math.max(...same.map((a) => a.behind)),
  }));
}

const sorted = (answers: readonly Answer[]): Micros[] => answers.map((a) => a.afterMicros).sort((a, b) => a - b);
