// The caption of a stop: what happens there, and how the sides differ. A new difference is the headline, and otherwise the step is.
import { endSentence, sameJson } from '../../base/index.ts';
import { describeDivergence, describeHarm } from '../claims/harm-claims.ts';
import { joinClauses, type Vocabulary } from '../claims/parts.ts';
import { mapPair, type Arrangement, type ComparisonCaption, type Pair } from './comparison.ts';
import { harmedSideOf, harmOf, listHarmedCommands, weightOf, type Difference, type DifferenceOf } from './difference.ts';
import { isSameStep, type Stop } from './stops.ts';
import { listTopics, wordCommand, wordSide, type Topic } from './word-difference.ts';

const PLACES: Readonly<Record<Arrangement, Pair<string>>> = {
  beside: ['On the left', 'On the right'],
  stacked: ['At the top', 'At the bottom'],
};

export interface CaptionFacts {
  readonly steps: Stop['steps'];
  readonly terms: Pair<Vocabulary>;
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
  const happenings = wordSteps(steps, places);
  const next = others.slice(0, 1).map((topic) => wordTopic(topic, terms, places));
  // The summary of one side says nothing about the other.
  const isSummary = steps.every((step) => step === null || step.kind === 'summary');
  const withEnding = (sentences: readonly string[]): readonly string[] =>
    end === null ? sentences : [...(isSummary ? [] : sentences), ENDINGS[end]];
  const caption = (headline: string, ...detail: readonly string[]): ComparisonCaption => ({ headline, detail: detail.join(' ') });

  const [first] = lead ?? [];
  if (first?.kind === 'harm') {
    const otherSteps = mapPair(steps, (step) => (step?.kind === 'harm' ? null : step));
    return caption(wordTopic([first], terms, places), wordUnharmedSide(first, facts, places), ...withEnding(wordSteps(otherSteps, places)));
  }
  if (lead !== null) return caption(wordTopic(lead, terms, places), ...(end !== null && isSummary ? next : []), ...withEnding(happenings));
  if (end !== null) return caption(wordEqualOutcome(facts), ...next, ...withEnding(happenings));
  if (!isSameState(differences))
    return caption(happenings[0]!, ...happenings.slice(1), ...next.filter((sentence) => !happenings.includes(sentence)));
  if (!isSameState(facts.previous)) return caption('Both sides are in the same state again.', ...happenings, ...next);
  const sameness = parting === 'before' ? 'The two runs are the same up to here.' : 'Both sides are in the same state.';
  return caption(happenings[0]!, ...happenings.slice(1), sameness);
}

const ENDINGS = { settled: 'Neither run has a further step.', cut: 'The comparison ends here, although the runs go on.' } as const;

function wordSteps(steps: Stop['steps'], places: Pair<string>): string[] {
  if (isSameStep(...steps)) return [`On both sides: ${endSentence(steps[0]!.headline)}`];
  return steps.flatMap((step, side) => (step === null ? [] : `${places[side]}: ${endSentence(step.headline)}`));
}

function wordEqualOutcome({ parting, differences, end }: CaptionFacts): string {
  const isSame = isSameState(differences);
  if (end === 'cut')
    return isSame ? 'At this point, both sides are in the same state.' : 'At this point, the sides differ only in details.';
  if (parting === 'before') return 'The two runs never differ in anything that the board shows.';
  return isSame ? 'Both runs end in the same state.' : 'Both runs have the same outcome, and differ only in details.';
}

function wordTopic(topic: Topic, terms: Pair<Vocabulary>, places: Pair<string>): string {
  const first = topic[0]!;
  if (first.kind === 'harm') {
    const [harm, side] = [harmOf(first), harmedSideOf(first)];
    return `${places[side]}: ${harm.kind === 'diverged' ? describeDivergence(harm, terms[side]) : describeHarm(harm, terms[side])}`;
  }
  const clauses = mapPair(terms, (t, side) => wordSide(topic, side, t));
  const only = clauses.includes(null) ? ' only' : '';
  return clauses.flatMap((clause, side) => (clause === null ? [] : `${places[side]}${only}, ${clause}.`)).join(' ');
}

/** Says what the other side has instead of a harm. For a missed write, that is what became of the write and the read there. */
function wordUnharmedSide(difference: DifferenceOf<'harm'>, { terms, differences }: CaptionFacts, places: Pair<string>): string {
  const side = harmedSideOf(difference) === 0 ? 1 : 0;
  const commands = listHarmedCommands(difference, differences).map((command) => wordCommand(command, side, false));
  return `${places[side]}, ${commands.length > 0 ? joinClauses(commands) : wordSide([difference], side, terms[side])}.`;
}
