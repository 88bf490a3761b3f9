// The caption of a stop: what happens there, and how the sides differ. A new difference is the headline, and otherwise the step is. The last
// caption states the outcome.
import { endSentence, sameJson } from '../../base/index.ts';
import { roleTraitsOf } from '../claims/claim-roles.ts';
import { describeHarm } from '../claims/harm-claims.ts';
import { joinClauses, sentenceCase, type Vocabulary } from '../claims/parts.ts';
import type { Step } from '../view/board/step.ts';
import type { HarmViewModel } from '../view/harm-view-model.ts';
import { mapPair, PLACE_NAMES, type Arrangement, type ComparisonCaption, type Pair } from './comparison.ts';
import {
  harmedSideOf,
  harmOf,
  isCommandDifference,
  listHarmedCommands,
  weightOf,
  type Difference,
  type DifferenceOf,
} from './difference.ts';
import type { ComparisonOutcome } from './outcome.ts';
import { isSameStep, type Stop } from './stops.ts';
import { listTopics, wordCommand, wordSide, type Topic } from './word-difference.ts';

export interface StopFacts {
  readonly steps: Stop['steps'];
  /** The most important first. */
  readonly differences: readonly Difference[];
  /** The differences at the previous stop. */
  readonly previous: readonly Difference[];
  /** Where the stop lies, relative to the one at which the runs part. Runs that never differ are always `before`. */
  readonly parting: 'before' | 'at' | 'after';
  /** Set at the last stop. It `isCut` if something still happens after it. */
  readonly end: (ComparisonOutcome & { readonly isCut: boolean }) | null;
}

interface CaptionFacts extends StopFacts {
  readonly terms: Pair<Vocabulary>;
  /** The harms as each board words them at this stop. */
  readonly harms: Pair<readonly HarmViewModel[]>;
}

const BOTH_SIDES = 'Both sides';

/** The differences that are an outcome by themselves. */
const OUTCOME_KINDS: ReadonlySet<Difference['kind']> = new Set(['halted', 'harm', 'result', 'chosen']);

const isSameState = (differences: readonly Difference[]): boolean => differences.every((difference) => weightOf(difference) === 'past');

/** The place is a label, so a step's headline follows it unchanged. */
const label = (place: string, sentence: string): string => `${place}: ${endSentence(sentence)}`;

const makeCaption = (headline: string, ...detail: readonly string[]): ComparisonCaption => ({ headline, detail: detail.join(' ') });

/** Returns the topic that is the headline, if any, and the others in the order of their importance. */
export function orderTopics({ differences, previous, parting, end }: StopFacts): {
  readonly lead: Topic | null;
  readonly others: readonly Topic[];
} {
  const topics = listTopics(differences);
  const isNew = (difference: Difference): boolean => !previous.some((old) => old.kind === difference.kind && sameJson(old, difference));
  const lead = topics.find((topic) =>
    end !== null ? OUTCOME_KINDS.has(topic[0]!.kind) : parting === 'at' || (weightOf(topic[0]!) === 'major' && topic.some(isNew)),
  );
  return { lead: lead ?? null, others: topics.filter((topic) => topic !== lead) };
}

export function wordCaption(facts: CaptionFacts, arrangement: Arrangement): ComparisonCaption {
  const { steps, differences, parting, end } = facts;
  const places = PLACE_NAMES[arrangement];
  const { lead, others } = orderTopics(facts);
  // The summary of one side says nothing about the outcome of the other.
  const isLastSummary = end !== null && steps.every((step) => step === null || step.kind === 'summary');
  const newSteps = mapPair(steps, (step, side) => (step === null || isLastSummary || repeatsTopic(step, lead, side, facts) ? null : step));
  const happenings = wordSteps(newSteps, places);
  const ending = end === null ? [] : [end.isCut ? 'The comparison ends here, although the runs go on.' : 'Neither run has a further step.'];

  const [first] = lead ?? [];
  if (first?.kind === 'harm')
    return makeCaption(wordTopic([first], facts, places), wordUnharmedSide(first, facts, places), ...happenings, ...ending);
  if (end !== null && first?.kind !== 'halted') {
    const [headline, ...outcome] = wordOutcome(facts, end, lead, places);
    const rest = others.filter(([other]) => other!.kind !== 'chosen' && !isCommandDifference(other!));
    const context = happenings.length > 0 ? happenings : rest.slice(0, 1).map((topic) => wordTopic(topic, facts, places));
    return makeCaption(headline!, ...outcome, ...context, ...ending);
  }
  if (lead !== null) {
    const detail = happenings.length === 0 && parting === 'at' ? ['This is the first difference.'] : happenings;
    return makeCaption(wordTopic(lead, facts, places), ...detail, ...ending);
  }
  const next = others.slice(0, 1).map((topic) => wordTopic(topic, facts, places));
  if (!isSameState(differences))
    return makeCaption(happenings[0]!, ...happenings.slice(1), ...next.filter((sentence) => !happenings.includes(sentence)));
  if (!isSameState(facts.previous)) return makeCaption('Both sides are in the same state again.', ...happenings, ...next);
  const sameness = parting === 'before' ? 'The two runs are the same up to here.' : 'Both sides are in the same state.';
  return makeCaption(happenings[0]!, ...happenings.slice(1), sameness);
}

/** Whether a side's step is the harm or the fault that the headline already states. */
function repeatsTopic(step: Step, lead: Topic | null, side: 0 | 1, { terms }: CaptionFacts): boolean {
  if (lead === null) return false;
  const { kind } = lead[0]!;
  if (kind === 'harm') return step.kind === 'harm';
  if (!roleTraitsOf(step).isFault || wordSide(lead, side, terms[side]) === null) return false;
  return step.role === 'message-fault' ? kind === 'lost' : kind === 'status' || kind === 'network';
}

function wordSteps(steps: Stop['steps'], places: Pair<string>): string[] {
  if (isSameStep(...steps)) return [label(BOTH_SIDES, steps[0]!.headline)];
  return steps.flatMap((step, side) => (step === null ? [] : label(places[side]!, step.headline)));
}

/** States the chosen values and then the user's commands, unless a command has another result, which matters more. */
function wordOutcome(facts: CaptionFacts, outcome: ComparisonOutcome, lead: Topic | null, places: Pair<string>): string[] {
  if (facts.parting === 'before' && facts.end?.isCut === false) return ['The two runs never differ in anything that the board shows.'];
  const sentences = [wordChosen(facts, outcome, places), ...wordCommands(facts, outcome, places)];
  return lead?.[0]!.kind === 'result' ? sentences.toReversed() : sentences;
}

function wordChosen(facts: CaptionFacts, { chosen }: ComparisonOutcome, places: Pair<string>): string {
  const difference = facts.differences.find(({ kind }) => kind === 'chosen');
  if (difference !== undefined) return wordTopic([difference], facts, places);
  const participle = [...new Set(facts.terms.map(({ choose }) => choose.participle))].join(' or ');
  if (chosen === 'unknown') return `The ${participle} values that are shown are the same on both sides.`;
  return chosen === 'none' ? `No value is ${participle} on either side.` : `The same values are ${participle} on both sides.`;
}

function wordCommands(facts: CaptionFacts, { hasCommands, unanswered }: ComparisonOutcome, places: Pair<string>): string[] {
  const difference = facts.differences.find(isCommandDifference);
  if (unanswered !== null && (difference === undefined || weightOf(difference) === 'past'))
    return [label(BOTH_SIDES, sentenceCase(wordCommand(unanswered, { retries: 0, reply: null }, false)))];
  if (difference !== undefined) return [wordTopic([difference], facts, places)];
  return hasCommands ? ['Your commands have the same results and latencies.'] : [];
}

function wordTopic(topic: Topic, { terms, harms }: CaptionFacts, places: Pair<string>): string {
  const first = topic[0]!;
  if (first.kind === 'harm') {
    const [harm, side] = [harmOf(first), harmedSideOf(first)];
    // The board of Paxos for one value has no sentence for a harm.
    return label(places[side], harms[side].findLast(({ kind }) => kind === harm.kind)?.wordings[0] ?? describeHarm(harm, terms[side]));
  }
  const clauses = mapPair(terms, (t, side) => wordSide(topic, side, t));
  const only = clauses.includes(null) ? ' only' : '';
  return clauses.flatMap((clause, side) => (clause === null ? [] : label(places[side] + only, sentenceCase(clause)))).join(' ');
}

/** Says what the other side has instead of a harm. For a missed write, that is what became of the write and the read there. */
function wordUnharmedSide(difference: DifferenceOf<'harm'>, { terms, differences }: CaptionFacts, places: Pair<string>): string {
  const side = harmedSideOf(difference) === 0 ? 1 : 0;
  const commands = listHarmedCommands(difference, differences).map(({ operation, sides }) => wordCommand(operation, sides[side], false));
  return label(places[side], sentenceCase(commands.length > 0 ? joinClauses(commands) : wordSide([difference], side, terms[side])!));
}
