// Counts a student's first attempts per rule, to recommend what to practice.
import { asked, type Fault, type Move, type Part } from './decision.ts';

export interface Tally {
  readonly right: number;
  readonly wrong: number;
}

/** Counts of right and wrong answers, keyed by rule. */
export type Tallies = Readonly<Record<string, Tally>>;

/** Adds a first attempt at a step. Answers before the wrong one count as right; later answers are not counted. */
export function count(tallies: Tallies, parts: readonly Part[], move: Move, fault: Fault | null): Tallies {
  const counted: Record<string, Tally> = { ...tallies };
  for (const part of asked(parts, move)) {
    const wrong = part.id === fault?.part;
    const rule = wrong ? fault.rule : part.rule(move[part.id] ?? [], move);
    const before = counted[rule] ?? { right: 0, wrong: 0 };
    counted[rule] = wrong ? { ...before, wrong: before.wrong + 1 } : { ...before, right: before.right + 1 };
    if (wrong) break;
  }
  return counted;
}

/** Returns the violated rules, most frequently violated first. */
export const toPractise = (tallies: Tallies): readonly string[] =>
  Object.entries(tallies)
    .filter(([, t]) => t.wrong > 0)
    .sort(([, a], [, b]) => b.wrong - a.wrong || a.right - b.right)
    .map(([rule]) => rule);
