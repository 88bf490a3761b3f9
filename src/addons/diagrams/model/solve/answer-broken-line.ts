// Answers a sequence with a line that breaks a rule as drawn. A completion that would make the line legal is only a footnote.
import { no, undecided } from '../../../../core/table/table-solver.ts';
import type { ReadingCaveats } from '../sequence.ts';
import { answerChosen } from './answer-chosen.ts';
import { describeExcusingNotes, describeGuesses } from './caveats.ts';
import { withDelays, type BrokenLine, type CompletionSearch } from './completion-search.ts';
import type { Completion } from './completion.ts';
import { playCorrectedRun } from './corrected-run.ts';
import { describeCondition, describeOwnRequests, listInferences } from './describe-completion.ts';
import { answerPossible, type CompletionFootnote, type MessageAnswer, type SwitchOffer } from './message-answer.ts';
import { completeWithoutNotedPromises, describeNotedQuorum } from './noted-promises.ts';
import { playExample } from './play-example.ts';
import type { CompletionProblem } from './problem.ts';
import { BudgetExceededError } from './sat-solver.ts';
import { findSwitchOffers } from './switch-offers.ts';

export interface Violation extends BrokenLine {
  readonly rule: string;
  /** The search that has found the line. */
  readonly search: CompletionSearch;
  /** Present if more requests would make this line legal: the violation that remains with them. */
  readonly remaining?: Violation;
}

/** `literal` assumes no request of a server to itself. It is null if the solver cannot check all lines of the text. */
export function answerBrokenLine(violation: Violation, literal: CompletionSearch | null, caveats: ReadingCaveats): MessageAnswer[] {
  const { line, index, rule, scopes, search, remaining } = violation;
  const reason = remaining === undefined ? violation.reason : `${violation.reason} ${describeRemaining(remaining)}`;
  const earlier = { ...search.problem, statements: search.problem.statements.slice(0, index) };
  const earlierRun = nullIfSearchLimitReached(() => search.complete(scopes, earlier.statements));
  const completion = literal && nullIfSearchLimitReached(() => findFootnote(literal, search.problem !== literal.problem));
  const details = {
    line,
    inferences: earlierRun === null ? [] : describeOwnRequests(earlierRun),
    switchOffers: literal === null ? [] : listSwitchOffers(violation, literal),
    ...(completion !== null && { completion }),
  };
  const readingDoubts = [violation, remaining ?? []].flat().flatMap((each) => listDoubts(each, caveats));
  const guesses = [...new Set([...readingDoubts, ...describeNotedQuorum(violation, earlierRun, caveats)])];
  if (guesses.length > 0) {
    const decision = undecided(`The reading is uncertain. ${guesses.join(' ')} As read, line ${line} would break rule ${rule}. ${reason}`);
    return [answerPossible(decision, { ...details, scenario: completion?.scenario ?? null })];
  }
  const correctedRun = nullIfSearchLimitReached(() => playCorrectedRun(search.problem, violation, { remaining: search.maxWork }));
  const decision = no(`Line ${line} breaks rule ${rule}. ${reason}`);
  const possible = answerPossible(decision, { ...details, rule, ...(correctedRun !== null && { correctedRun }) });
  const trustedRun =
    earlierRun && nullIfSearchLimitReached(() => completeWithoutNotedPromises(earlier, earlierRun, caveats, search.maxWork));
  if (trustedRun === null) return [possible];
  const chosen = answerChosen(earlier, trustedRun, caveatsBefore(line, caveats), correctedRun?.scenario ?? null);
  return [possible, { ...chosen, title: `Which value is chosen before line ${line}?` }];
}

const describeRemaining = ({ line, rule }: Violation): string =>
  `Drawing more requests does not help, because line ${line} would then break rule ${rule}.`;

const listDoubts = (violation: Violation, caveats: ReadingCaveats): string[] => [
  ...describeGuesses(caveats, violation.line),
  ...describeExcusingNotes(violation, violation.search, caveats),
];

/** The verdict stands even if the search for one of its details reaches the limit. */
export function nullIfSearchLimitReached<T>(search: () => T | null): T | null {
  try {
    return search();
  } catch (error) {
    if (error instanceof BudgetExceededError) return null;
    throw error;
  }
}

function listSwitchOffers({ search }: Violation, literal: CompletionSearch): SwitchOffer[] {
  const offers = findSwitchOffers(search.problem, 'assumable');
  return offers.length > 0 || search.problem === literal.problem ? offers : findSwitchOffers(literal.problem, 'assumable');
}

function findFootnote(literal: CompletionSearch, assumesOwnRequests: boolean): CompletionFootnote | null {
  const completion = literal.complete(literal.allScopes) ?? literal.complete(withDelays(literal.allScopes));
  if (completion === null) return null;
  const footnote = toFootnote(literal.problem, completion);
  const ownRequests = assumesOwnRequests ? ['A server handles its own requests only as listed here.'] : [];
  return { ...footnote, inferences: [...ownRequests, ...footnote.inferences] };
}

export const toFootnote = (problem: CompletionProblem, completion: Completion): CompletionFootnote => ({
  description: `The lines would be legal ${describeCondition(completion) ?? 'if a server skips its own requests'}.`,
  inferences: listInferences(problem, completion),
  scenario: playExample(completion).scenario,
});

const caveatsBefore = (end: number, caveats: ReadingCaveats): ReadingCaveats => ({
  ...caveats,
  uncheckedLines: caveats.uncheckedLines.filter((line) => line < end),
  successLines: caveats.successLines.filter((line) => line < end),
});
