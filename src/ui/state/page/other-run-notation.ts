// Keeps the open run's names, ballot labels and words out of the texts about other runs.
import { useLayoutEffect } from 'react';
import { notateProse, notationOf, printNotation, type Notation } from '../../../base/index.ts';
import { notationOfRun, useNotation } from './notation.ts';
import { useRunState } from '../engine/run-state.ts';
import { namesToNotation } from '../../../core/table/table-notation.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

/** Converts the authored description of a run that is not open. Call it while rendering. */
export const notateForOtherRun = (prose: string): string => notateProse(prose, notationOfRun());

/** Exercises, exams and tables follow the open run's notation, except for the parts that suit only its cluster. */
export function printInheritedNotation({ run, frame } = useRunState.getState()): string {
  const { labels: _labels, ...notation } = notationOf(run?.notation);
  const { names = '', values: _values, ...wording } = notation;
  if (frame === null || modeOf(frame.config).hasProposers) return printNotation(wording);
  // A run made from a table of logs can have extra proposer nodes. Their names follow the members' names, and are not inherited.
  const [list, members] = [names.split(','), frame.config.nodes];
  const hasProposers = /^[PQ]\d/.test(list[members] ?? '');
  return printNotation({ ...notation, ...(hasProposers && namesToNotation(list.slice(0, members))) });
}

export const inheritedNotation = (): Notation => notationOfRun(printInheritedNotation());

/** For a dialog about another run. While the dialog is mounted, the page and its jobs use that run's own or inherited notation. */
export function useOtherRunNotation(ownLine?: string): void {
  const line = useRunState((state) => ownLine ?? printInheritedNotation(state));
  useLayoutEffect(() => {
    useNotation.setState({ otherRun: line });
    return () => useNotation.setState({ otherRun: null });
  }, [line]);
}
