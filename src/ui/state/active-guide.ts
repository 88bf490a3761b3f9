import type { InstructionPanelSpec } from './feature-hooks.ts';
import { listFeatureHooks } from './feature-registry.ts';

/** Returns the open instruction panel (a lesson, an assignment sheet or lecture notes), or null. */
export const useInstructionPanel = (): InstructionPanelSpec | null =>
  // The list of guides is constant and `filter` calls each guide's hook, so the hook order is the same in every render.
  listFeatureHooks('guide')
    .filter((guide) => guide.useIsOpen())
    .at(-1) ?? null;
