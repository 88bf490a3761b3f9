// Carries the answers to a run's questions over to another version of the run.
import { sameJson } from '../../base/index.ts';
import type { Bookmark } from '../history/run-annotations.ts';
import type { Copy } from './copy.ts';
import { questionKeyOf } from './question-key.ts';

export const asksTheSame = ({ question: a }: Bookmark, { question: b }: Bookmark): boolean =>
  a !== undefined && sameJson([a.ask, a.answers], [b?.ask, b?.answers]);

/**
 * Adds the keys that the answers have in another version. A question keeps its answer if its text and options are the same, even if it has
 * moved or has another explanation. Equal questions are paired in order, and only if both versions have equally many.
 */
export function carryAnswers(answers: Copy['answers'], before: readonly Bookmark[], after: readonly Bookmark[]): Copy['answers'] {
  const carried = before.flatMap((bookmark) => {
    const answer = answers[questionKeyOf(bookmark)];
    const [old, now] = [before.filter((each) => asksTheSame(bookmark, each)), after.filter((each) => asksTheSame(bookmark, each))];
    return answer === undefined || old.length !== now.length ? [] : [[questionKeyOf(now[old.indexOf(bookmark)]!), answer] as const];
  });
  return { ...answers, ...Object.fromEntries(carried) };
}
