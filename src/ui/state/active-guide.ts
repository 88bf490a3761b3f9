import type { FeatureGuide } from './feature-hooks.ts';
import { listFeatureHooks } from './feature-registry.ts';

/** Returns the guide shown next to the stage: a lesson, an assignment sheet, lecture notes, or null. */
export const useActiveGuide = (): FeatureGuide | null =>
  // The list is constant and `filter` visits every guide, so React sees the same hooks in every render.
  listFeatureHooks('guide')
    .filter((guide) => guide.useIsOpen())
    .at(-1) ?? null;
