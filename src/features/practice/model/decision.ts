// What is to be decided in a situation, part by part, and how a choice is judged: by what the engine does there. No part has a list of right
// answers. It says what may be chosen, reads from the engine's effects what was chosen, and names the rule that another choice breaks.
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
  /** Several may be chosen. `NONE` stands for none of them. */
  readonly many?: true;
  /** It is asked only where another part was answered with this. */
  readonly after?: { readonly part: string; readonly choice: string };
  /** What the effects say that the node has decided. */
  readonly decided: (effects: readonly Effect[]) => readonly string[];
  /** The rule that a wrong choice breaks. */
  readonly rule: (chosen: readonly string[], move: Move) => string;
  /** Whether the rules allow this as well, though the engine does otherwise. */
  readonly allows?: (chosen: readonly string[], move: Move) => boolean;
}

export const NONE: Choice = { id: 'none', text: 'None' };

/** What was chosen, by part. */
export type Move = Readonly<Record<string, readonly string[]>>;

/** A kind of situation that is worth an exercise. */
export interface Decision {
  readonly id: string;
  /** The parts to be decided; null where the situation is of another kind. It knows what the node knows, and not what the engine does. */
  readonly parts: (s: Situation) => readonly Part[] | null;
}

export interface Fault {
  readonly part: string;
  readonly rule: string;
}

/** The parts that are asked, given what has been chosen so far. */
export const asked = (parts: readonly Part[], move: Move): readonly Part[] =>
  parts.filter(({ after }) => after === undefined || (move[after.part] ?? []).includes(after.choice));

export const isWhole = (parts: readonly Part[], move: Move): boolean => asked(parts, move).every((p) => (move[p.id] ?? []).length > 0);

/** The move that these effects are: the engine's own where they are its. */
export function moveOf(parts: readonly Part[], effects: readonly Effect[]): Move {
  const move: Record<string, readonly string[]> = {};
  for (const p of parts) if (asked([p], move).length > 0) move[p.id] = p.decided(effects);
  return move;
}

export const engineMove = (s: Situation, parts: readonly Part[]): Move => moveOf(parts, effectsOf(s));

/** The first part that breaks a rule; null where the rules allow the whole move. What follows from a wrong choice is not judged. */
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
