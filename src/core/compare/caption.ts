// The caption of a stop: what happens there, and how the sides differ.
import { capitalize, endSentence, groupBy, sameJson, type Terms } from '../../base/index.ts';
import type { Arrangement, ComparisonCaption, Pair } from './comparison.ts';
import { weightOf, type Difference } from './difference.ts';
import { isSameStep, type Stop } from './stops.ts';
import { topicOf, wordTopic } from './word-difference.ts';

const PLACES: Readonly<Record<Arrangement, Pair<string>>> = {
  beside: ['on the left', 'on the right'],
  stacked: ['at the top', 'at the bottom'],
};
/** A further difference joins the detail only if the line stays this short. */
const MAX_DETAIL_LENGTH = 220;

type Topic = readonly Difference[];

export interface CaptionFacts {
  readonly steps: Stop['steps'];
  readonly terms: Pair<Terms>;
  /** The most important first. */
  readonly differences: readonly Difference[];
  /** Those of the previous stop. */
  readonly previous: readonly Difference[];
  /** `same-so-far`: nothing has differed yet. */
  readonly history: 'same-so-far' | 'has-differed';
  /** Set at the last stop. It is `cut` if something still happens after it. */
  readonly end: 'settled' | 'cut' | null;
}

/** Returns the differences by topic, in the order in which the caption names them. `leads` is true if the first gets the headline. */
export function orderTopics({ differences, previous, end }: CaptionFacts): { readonly topics: readonly Topic[]; readonly leads: boolean } {
  const topics = [...groupBy(differences, topicOf).values()];
  const isMajor = ([first]: Topic): boolean => weightOf(first!) === 'major';
  if (end !== null) return { topics, leads: topics.some(isMajor) };
  const isNew = (difference: Difference): boolean => !previous.some((old) => old.kind === difference.kind && sameJson(old, difference));
  const news = topics.find((topic) => isMajor(topic) && topic.some(isNew));
  return news === undefined ? { topics, leads: false } : { topics: [news, ...topics.filter((topic) => topic !== news)], leads: true };
}

export function wordCaption(facts: CaptionFacts, arrangement: Arrangement): ComparisonCaption {
  const places = PLACES[arrangement].map(capitalize);
  const { topics, leads } = orderTopics(facts);
  const differences = topics.slice(0, 3).map((topic) => {
    const clauses = wordTopic(topic, facts.terms);
    // A clause such as “it is not” refers to the other one, so a side with nothing to report comes second.
    const order = hasNothingToReport(topic[0]!, 0) ? [1, 0] : [0, 1];
    return order.map((side) => `${places[side]}, ${clauses[side]}.`).join(' ');
  });
  const [left, right] = facts.steps;
  const happenings = isSameStep(left, right)
    ? [`On both sides: ${endSentence(left!.headline)}`]
    : facts.steps.flatMap((step, side) => (step === null ? [] : `${places[side]}: ${endSentence(step.headline)}`));
  const isSame = topics.every(([first]) => weightOf(first!) === 'past');

  if (facts.end !== null) {
    const ending = facts.end === 'cut' ? ['The comparison ends here, although the runs go on.'] : [];
    const lastSteps = facts.steps.every((step) => step === null || step.kind === 'summary') ? [] : happenings;
    if (leads) return makeCaption(`In the end, ${lowerPlace(differences[0]!)}`, [...lastSteps, ...ending], differences.slice(1));
    const headline =
      facts.history === 'same-so-far'
        ? 'The two runs never differ in anything that the board shows.'
        : isSame
          ? 'Both runs end in the same state.'
          : 'The runs end with only small differences.';
    return makeCaption(headline, [...lastSteps, ...ending], differences);
  }
  if (leads) return makeCaption(differences[0]!, happenings, differences.slice(1));
  const sameness = facts.history === 'same-so-far' ? 'The two runs are the same up to here.' : 'Both sides are in the same state.';
  return makeCaption(happenings[0]!, [...happenings.slice(1), isSame ? sameness : differences[0]!], differences.slice(isSame ? 0 : 1));
}

const lowerPlace = (text: string): string => text.charAt(0).toLowerCase() + text.slice(1);

function hasNothingToReport(difference: Difference, side: 0 | 1): boolean {
  if (difference.kind === 'lost' || difference.kind === 'in-flight') return difference.sides[side].length === 0;
  if (difference.kind === 'entry-state') return difference.sides[side] === 'synced';
  return difference.kind === 'network' && difference.sides[side].cuts.length + difference.sides[side].losses.length === 0;
}

/** The detail has all of `required`, and the first of `optional` if it fits. */
function makeCaption(headline: string, required: readonly string[], [optional]: readonly string[]): ComparisonCaption {
  const longer = [...required, ...(optional === undefined ? [] : [optional])].join(' ');
  return { headline, detail: required.length === 0 || longer.length <= MAX_DETAIL_LENGTH ? longer : required.join(' ') };
}
