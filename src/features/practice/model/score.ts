// What a student's first tries say of each rule: what to practise.
import { asked, type Fault, type Move, type Part } from './decision.ts';

export interface Tally {
  readonly right: number;
  readonly wrong: number;
}

/** By rule. */
export type Tallies = Readonly<Record<string, Tally>>;

/** The first try at a step: each part up to the wrong one was right; what came after it was not judged. */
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

/** The rules that were broken, the one most often broken first. */
export const toPractise = (tallies: Tallies): readonly string[] =>
  Object.entries(tallies)
    .filter(([, t]) => t.wrong > 0)
    .sort(([, a], [, b]) => b.wrong - a.wrong || a.right - b.right)
    .map(([rule]) => rule);
