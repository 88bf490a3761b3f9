// The questions of an exercise step and their grading. Questions have no answer key: each lists its choices, derives the correct answer
// from the engine's effects, and names the rule that a wrong choice violates.
import type { Effect } from '../../../protocols/paxos/algorithm/effects.ts';
import { effectsOf, type Situation } from './situation.ts';

export interface Choice {
  readonly id: string;
  readonly text: string;
}

export interface Part {
  readonly id: string;
  readonly ask: string;
  readonly choices: readonly Choice[];
  /** Allows multiple choices. `NONE_CHOICE` means none of them. */
  readonly many?: true;
  /** The question is asked only if the question `part` was answered with `choice`. */
  readonly after?: { readonly part: string; readonly choice: string };
  /** Derives the node's answer from the engine's effects. */
  readonly decided: (effects: readonly Effect[]) => readonly string[];
  /** Returns the rule that a wrong choice violates. */
  readonly rule: (chosen: readonly string[], move: Move) => string;
  /** Whether the rules also allow a choice that differs from the engine's. */
  readonly allows?: (chosen: readonly string[], move: Move) => boolean;
}

export const NONE: Choice = { id: 'none', text: 'None' };

/** The selected choice IDs, keyed by question ID. */
export type Move = Readonly<Record<string, readonly string[]>>;

/** A kind of situation that exercises ask about. */
export interface Decision {
  readonly id: string;
  /** Returns the questions, or null if the situation is of another kind. Uses only the node's state, not the engine's result. */
  readonly parts: (s: Situation) => readonly Part[] | null;
}

export interface Fault {
  readonly part: string;
  readonly rule: string;
}

/** Returns the questions that apply, given the answers so far. */
export const asked = (parts: readonly Part[], move: Move): readonly Part[] =>
  parts.filter(({ after }) => after === undefined || (move[after.part] ?? []).includes(after.choice));

export const isWhole = (parts: readonly Part[], move: Move): boolean => asked(parts, move).every((p) => (move[p.id] ?? []).length > 0);

/** Returns the answers that correspond to the given effects. */
export function moveOf(parts: readonly Part[], effects: readonly Effect[]): Move {
  const move: Record<string, readonly string[]> = {};
  for (const p of parts) if (asked([p], move).length > 0) move[p.id] = p.decided(effects);
  return move;
}

export const engineMove = (s: Situation, parts: readonly Part[]): Move => moveOf(parts, effectsOf(s));

/** Returns the first answer that violates a rule, or null if all are allowed. Answers after a wrong one are not graded. */
export function judge(s: Situation, parts: readonly Part[], move: Move): Fault | null {
  const effects = effectsOf(s);
  for (const p of asked(parts, move)) {
    const chosen = move[p.id] ?? [];
    if (isSame(chosen, p.decided(effects)) || p.allows?.(chosen, move) === true) continue;
    return { part: p.id, rule: p.rule(chosen, move) };
  }
  return null;
}

const isSame = (a: readonly string[], b: readonly string[]): boolean => a.length === b.length && a.every((id) => b.includes(id));
