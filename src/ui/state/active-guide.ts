import type { FeatureGuide } from './feature-hooks.ts';
import { listFeatureHooks } from './feature-registry.ts';

/** Returns the guide shown next to the stage: a lesson, an assignment sheet, lecture notes, or null. */
export const useActiveGuide = (): FeatureGuide | null =>
  // The guide list is constant and `filter` calls every guide's hook, so the hook order is the same in every render.
  listFeatureHooks('guide')
    .filter((guide) => guide.useIsOpen())
    .at(-1) ?? null;
