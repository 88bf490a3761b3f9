// The list of all features. Importing this module registers them.
import { bookmarksFeature } from '../features/bookmarks/feature.ts';
import { branchesFeature } from '../features/branches/feature.ts';
import { compareFeature } from '../features/compare/feature.ts';
import { exploreFeature } from '../features/explore/feature.ts';
import { exportFeature } from '../features/export/feature.ts';
import { handoutsFeature } from '../features/handouts/feature.ts';
import { homeworkFeature } from '../features/homework/feature.ts';
import { importLogFeature } from '../features/import-log/feature.ts';
import { lessonsFeature } from '../features/lessons/feature.ts';
import { practiceFeature } from '../features/practice/feature.ts';
import { runsFeature } from '../features/runs/feature.ts';
import { searchFeature } from '../features/search/feature.ts';
import { sweepFeature } from '../features/sweep/feature.ts';
import { whatIfFeature } from '../features/what-if/feature.ts';
import { collectEntries, registerFeatures } from '../ui/state/feature-registry.ts';
import { closeDrawer, useUiState } from '../ui/state/ui-state.ts';
import { builtIns } from './shell/built-ins.ts';

/** The order decides the order of tabs, and of entries that name the same `before`. */
export const FEATURES = [
  builtIns,
  lessonsFeature,
  homeworkFeature,
  practiceFeature,
  handoutsFeature,
  branchesFeature,
  bookmarksFeature,
  runsFeature,
  searchFeature,
  exploreFeature,
  sweepFeature,
  whatIfFeature,
  compareFeature,
  exportFeature,
  importLogFeature,
] as const;

declare module '../ui/state/feature-registry.ts' {
  interface FeatureRegistry {
    readonly manifest: (typeof FEATURES)[number];
  }
}

registerFeatures(FEATURES);

export const DIALOGS = collectEntries('dialogs');
export const DRAWERS = collectEntries('drawers');
export const ROUTES = collectEntries('routes');

// The preferences are read before features are registered, so the stored drawer name is validated here.
const storedDrawer = useUiState.getState().drawer;
if (storedDrawer !== null && !DRAWERS.has(storedDrawer)) closeDrawer();
