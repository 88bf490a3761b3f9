// Decides which conclusions the board hides during a question.
import { CONCLUSIONS, type Conclusion } from '../../history/question-conclusions.ts';

export const hides = (scene: { readonly hidden?: readonly Conclusion[] }, conclusion: Conclusion): boolean =>
  scene.hidden?.includes(conclusion) === true;

/** Whether a question mentions the global view, and therefore cannot be answered without that row. */
export const refersToGlobalView = (text: string): boolean => /\b(chosen|committed)\W{0,3}row\b|global view/i.test(text);

/** Returns what a question hides. If its author has not listed that, any conclusion could be the answer. */
export const hiddenByQuestion = ({ ask, hide }: { readonly ask: string; readonly hide?: readonly Conclusion[] }): readonly Conclusion[] =>
  hide ?? (refersToGlobalView(ask) ? [] : CONCLUSIONS);
