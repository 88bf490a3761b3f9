// Selects the steps of an exercise from one node's decision points.
import { pickRandom, type RandomStream } from '../../../../base/index.ts';
import { MISCONCEPTION_NAMES, type MisconceptionName } from './misconceptions.ts';

export interface StepCandidate {
  readonly decision: string;
  /** Category of the correct answer. */
  readonly kind: string;
  /** The correct answer to the first question. */
  readonly firstAnswer: string;
  readonly misconceptions: readonly MisconceptionName[];
}

export interface StepSelection<Step> {
  readonly steps: readonly Step[];
  /** The exercise uses the node whose selection has the highest score. */
  readonly score: number;
}

const MIN_STEPS = 6;
const MIN_MISCONCEPTION_STEPS = 3;
const MAX_STEPS = 8;
/** The other steps are ordinary situations. Otherwise students would learn that the obvious answer is always wrong. */
const MAX_MISCONCEPTION_STEPS = 5;
/** Outweighs all other terms of a score. */
const FOCUS_SCORE = 1_000;

const pickWhere = <T>(s: RandomStream, items: readonly T[], test: (item: T) => boolean): T => pickRandom(s, items.filter(test));

const exposesAny = (names: readonly MisconceptionName[], steps: readonly Pick<StepCandidate, 'misconceptions'>[]): boolean =>
  steps.some(({ misconceptions }) => misconceptions.some((name) => names.includes(name)));

/** Whether the steps make a complete exercise. */
export const isInstructive = (steps: readonly Pick<StepCandidate, 'misconceptions'>[], focus: readonly MisconceptionName[]): boolean =>
  steps.length >= MIN_STEPS &&
  exposesAny(focus, steps) &&
  steps.filter((step) => step.misconceptions.length > 0).length >= MIN_MISCONCEPTION_STEPS;

/** Picks a step for the first misconception in `focus` that occurs, then for other misconceptions, then ordinary steps. */
export function selectByMisconception<Step extends StepCandidate>(
  candidates: readonly Step[],
  focus: readonly MisconceptionName[],
  s: RandomStream,
): StepSelection<Step> {
  const steps: Step[] = [];
  const addStepFor = (name: MisconceptionName): number => steps.push(pickWhere(s, candidates, (step) => exposesAny([name], [step])));
  const available = MISCONCEPTION_NAMES.filter((name) => exposesAny([name], candidates));
  const focusRank = focus.findIndex((name) => available.includes(name));
  if (focusRank >= 0) addStepFor(focus[focusRank]!);
  while (steps.length < MAX_MISCONCEPTION_STEPS) {
    const missing = available.filter((name) => !exposesAny([name], steps));
    if (missing.length === 0) break;
    addStepFor(pickRandom(s, missing));
  }
  // Prefer ordinary steps, and balance the answers to the first question so that guessing does not pay.
  const costOf = ({ kind, decision, firstAnswer, misconceptions }: Step): number =>
    steps
      .filter((step) => step.decision === decision)
      .reduce(
        (cost, step) => cost + 1 + (step.firstAnswer === firstAnswer ? 4 : 0) + (step.kind === kind ? 3 : 0),
        misconceptions.length > 0 ? 4 : 0,
      );
  while (steps.length < Math.min(MAX_STEPS, candidates.length)) {
    const unused = candidates.filter((step) => !steps.includes(step));
    const lowestCost = Math.min(...unused.map(costOf));
    const cheapest = unused.filter((step) => costOf(step) === lowestCost);
    const kind = pickRandom(s, [...new Set(cheapest.map((step) => step.kind))]);
    steps.push(pickWhere(s, cheapest, (step) => step.kind === kind));
  }
  const variety = new Set(steps.flatMap((step) => [step.decision, ...step.misconceptions])).size;
  return { steps, score: variety + (isInstructive(steps, focus) ? FOCUS_SCORE * (focus.length - focusRank) : 0) };
}
