import type { Bookmark } from '../history/run-annotations.ts';

/** A key includes the question, so that an edited question is open again. Two substeps can ask the same question. */
export const questionKeyOf = ({ branch, event, step = 0, substep, question }: Bookmark): string =>
  JSON.stringify([branch, event, question, ...(substep === undefined ? [] : [step, substep])]);
