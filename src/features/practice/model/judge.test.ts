// Over many random situations, the grader must accept exactly the answers that SPEC.md allows and name a violated rule for all others.
import { expect, it } from 'vitest';
import { below, makeStream, type Stream } from '../../../base/prng.ts';
import { asked, engineMove, judge, NONE, type Move, type Part } from './decision.ts';
import { LEVELS, makeExercise } from './exercise.ts';
import { brokenBy } from './spec-testing.ts';

/** Number of exercises per level. */
const EXERCISES: Readonly<Record<string, number>> = { follower: 10, leader: 40 };
const MOVES = 12;

const FAULTS = ['A1', 'A2', 'A3', 'A5', 'D1', 'D2', 'D3', 'D4', 'D5', 'E1', 'E2', 'L1', 'L3', 'L4', 'L5', 'L7', 'R1', 'R2', 'R3', 'S2'];

it('accepts the answers that the rules allow and names a violated rule for the others', { tags: ['slow'] }, () => {
  const stream = makeStream(14, 'moves');
  const named = new Set<string>();
  const mistakes: string[] = [];
  let allowed = 0;
  for (const level of LEVELS)
    for (let seed = 1; seed <= (EXERCISES[level.id] ?? 0); seed++)
      for (const { situation, parts } of makeExercise(level, seed).steps) {
        const right = engineMove(situation, parts);
        const others = Array.from({ length: MOVES }, (_, n) =>
          n % 2 === 0 ? randomMove(parts, stream) : { ...right, ...randomPart(asked(parts, right), stream) },
        );
        for (const move of [right, ...others]) {
          const rules = brokenBy(situation, move);
          const rule = judge(situation, parts, move)?.rule;
          if (rule === undefined) allowed++;
          else named.add(rule);
          if (rule === undefined ? rules.length > 0 : move === right || !rules.includes(rule))
            mistakes.push(`${level.id} ${seed} at event ${situation.event}: ${JSON.stringify(move)} breaks ${rules.join()}, not ${rule}`);
        }
      }
  expect(mistakes).toEqual([]);
  expect([...named].sort()).toEqual(FAULTS);
  expect(allowed).toBeGreaterThan(500);
});

/** Picks a random choice for each question that applies after the earlier choices. */
function randomMove(parts: readonly Part[], stream: Stream): Move {
  const move: Record<string, readonly string[]> = {};
  for (const part of parts) if (asked([part], move).length > 0) move[part.id] = anyOf(part, stream);
  return move;
}

function randomPart(parts: readonly Part[], stream: Stream): Move {
  const part = parts[below(stream, parts.length)]!;
  return { [part.id]: anyOf(part, stream) };
}

function anyOf({ choices, many }: Part, stream: Stream): readonly string[] {
  if (many !== true) return [choices[below(stream, choices.length)]!.id];
  const some = choices.filter((c) => c.id !== NONE.id && below(stream, 2) === 0).map((c) => c.id);
  return some.length === 0 ? [NONE.id] : some;
}
