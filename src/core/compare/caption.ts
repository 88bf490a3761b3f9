// The caption of a stop: what happens there, and how the sides differ. A new difference is the headline, and otherwise the step is.
import { endSentence, sameJson, USER_CLIENT_ID, type Terms } from '../../base/index.ts';
import { clientOfSession } from '../../consensus/index.ts';
import { joinClauses } from '../claims/parts.ts';
import { mapPair, type Arrangement, type ComparisonCaption, type Pair } from './comparison.ts';
import { harmOf, isCommandDifference, weightOf, type Difference, type DifferenceOf } from './difference.ts';
import { isSameStep, type Stop } from './stops.ts';
import { listTopics, wordCommand, wordSide, type Topic } from './word-difference.ts';
import { wordAbsentHarm } from './word-harm.ts';

const PLACES: Readonly<Record<Arrangement, Pair<string>>> = {
  beside: ['On the left', 'On the right'],
  stacked: ['At the top', 'At the bottom'],
};

export interface CaptionFacts {
  readonly steps: Stop['steps'];
  readonly terms: Pair<Terms>;
  /** The most important first. */
  readonly differences: readonly Difference[];
  /** The differences at the previous stop. */
  readonly previous: readonly Difference[];
  /** Where the stop lies, relative to the one at which the runs part. Runs that never differ are always `before`. */
  readonly parting: 'before' | 'at' | 'after';
  /** Set at the last stop. It is `cut` if something still happens after it. */
  readonly end: 'settled' | 'cut' | null;
}

const isMajor = ([first]: Topic): boolean => weightOf(first!) === 'major';
const isSameState = (differences: readonly Difference[]): boolean => differences.every((difference) => weightOf(difference) === 'past');

/** Returns the topic that is the headline, if any, and the others in the order of their importance. */
export function orderTopics({ differences, previous, parting, end }: CaptionFacts): {
  readonly lead: Topic | null;
  readonly others: readonly Topic[];
} {
  const topics = listTopics(differences);
  const isNew = (difference: Difference): boolean => !previous.some((old) => old.kind === difference.kind && sameJson(old, difference));
  const lead = topics.find((topic) => (end !== null ? isMajor(topic) : parting === 'at' || (isMajor(topic) && topic.some(isNew))));
  return { lead: lead ?? null, others: topics.filter((topic) => topic !== lead) };
}

export function wordCaption(facts: CaptionFacts, arrangement: Arrangement): ComparisonCaption {
  const { steps, terms, differences, parting, end } = facts;
  const places = PLACES[arrangement];
  const { lead, others } = orderTopics(facts);
  const happenings = isSameStep(...steps)
    ? [`On both sides: ${endSentence(steps[0]!.headline)}`]
    : steps.flatMap((step, side) => (step === null ? [] : `${places[side]}: ${endSentence(step.headline)}`));
  const next = others.slice(0, 1).map((topic) => wordTopic(topic, terms, places));
  // The summary of one side says nothing about the other.
  const isSummary = steps.every((step) => step === null || step.kind === 'summary');
  const context = end === null ? happenings : [...(isSummary ? [] : happenings), ENDINGS[end]];
  const caption = (headline: string, ...detail: readonly string[]): ComparisonCaption => ({ headline, detail: detail.join(' ') });

  const [first] = lead ?? [];
  if (first?.kind === 'harm') return caption(...wordHarmOnBothSides(first, facts, places), ...context);
  if (lead !== null) return caption(wordTopic(lead, terms, places), ...(end !== null && isSummary ? next : []), ...context);
  if (end !== null) return caption(wordEqualOutcome(facts), ...next, ...context);
  if (!isSameState(differences)) return caption(happenings[0]!, ...happenings.slice(1), ...next);
  if (!isSameState(facts.previous)) return caption('Both sides are in the same state again.', ...happenings, ...next);
  const sameness = parting === 'before' ? 'The two runs are the same up to here.' : 'Both sides are in the same state.';
  return caption(happenings[0]!, ...happenings.slice(1), sameness);
}

const ENDINGS = { settled: 'Nothing more happens on either side.', cut: 'The comparison ends here, although the runs go on.' } as const;

function wordEqualOutcome({ parting, differences }: CaptionFacts): string {
  if (parting === 'before') return 'The two runs never differ in anything that the board shows.';
  return isSameState(differences) ? 'Both runs end in the same state.' : 'Both runs have the same outcome, and differ only in details.';
}

function wordTopic(topic: Topic, terms: Pair<Terms>, places: Pair<string>): string {
  const clauses = mapPair(terms, (t, side) => wordSide(topic, side, t));
  const only = clauses.includes(null) ? ' only' : '';
  return clauses.flatMap((clause, side) => (clause === null ? [] : `${places[side]}${only}, ${clause}.`)).join(' ');
}

/** Returns the harm, and what the other side has instead. For a missed write, that is what became of the write and the read there. */
function wordHarmOnBothSides(difference: DifferenceOf<'harm'>, { terms, differences }: CaptionFacts, places: Pair<string>): Pair<string> {
  const [side, other] = difference.sides[0] === null ? ([1, 0] as const) : ([0, 1] as const);
  const harm = harmOf(difference);
  const commands = harm.kind === 'missed-write' ? [harm.earlier, harm.read] : [];
  const instead = commands.flatMap(({ session, sequence }) => {
    if (clientOfSession(session) !== USER_CLIENT_ID) return [];
    const found = differences
      .filter(isCommandDifference)
      .find(({ sides }) => sides[side]?.session === session && sides[side].sequence === sequence);
    return found === undefined ? [] : wordCommand(found, other, false);
  });
  const clause = instead.length > 0 ? joinClauses(instead) : wordAbsentHarm(harm, terms[other]);
  return [`${places[side]}, ${wordSide([difference], side, terms[side])}.`, `${places[other]}, ${clause}.`];
}
