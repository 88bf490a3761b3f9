// The comparison on screen, as plain data. The projector window has a copy of this store.
import { create } from 'zustand';
import type { ComparisonFrame, Pair } from '../../../core/compare/comparison.ts';
import type { ComparisonTexts } from './open-comparison.ts';

export interface ShownComparison extends Omit<ComparisonTexts, 'sections'> {
  readonly names: Pair<string>;
  readonly frame: ComparisonFrame;
  readonly isSummaryOpen: boolean;
}

/** `shown` is null until the first stop has loaded, and after a failure. */
export const useShownComparison = create<{ readonly shown: ShownComparison | null }>()(() => ({ shown: null }));

export const setSummaryOpen = (isSummaryOpen: boolean): void =>
  useShownComparison.setState(({ shown }) => ({ shown: shown && { ...shown, isSummaryOpen } }));
