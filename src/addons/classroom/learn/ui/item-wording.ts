import { notateForOtherRun } from '../../../../ui/state/page/other-run-notation.ts';

/** Prepares an item's title or description for display. A lesson keeps its own wording in every notation. */
export const inOwnWording = ({ kind }: { readonly kind: string }, text: string): string =>
  kind === 'Lesson' ? text : notateForOtherRun(text);
