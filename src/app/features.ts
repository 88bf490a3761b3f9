// The list of all features. Importing this module registers them.
import { bookmarksFeature } from '../features/bookmarks/feature.ts';
import { branchesFeature } from '../features/branches/feature.ts';
import { compareFeature } from '../features/compare/feature.ts';
import { exploreFeature } from '../features/explore/feature.ts';
import { exportFeature } from '../features/export/feature.ts';
import { handoutsFeature } from '../features/handouts/feature.ts';
import { homeworkFeature } from '../features/homework/feature.ts';
import { importLogFeature } from '../features/import-log/feature.ts';
import { lectureFeature } from '../features/lecture/feature.ts';
import { lessonsFeature } from '../features/lessons/feature.ts';
import { practiceFeature } from '../features/practice/feature.ts';
import { runsFeature } from '../features/runs/feature.ts';
import { searchFeature } from '../features/search/feature.ts';
import { sweepFeature } from '../features/sweep/feature.ts';
import { whatIfFeature } from '../features/what-if/feature.ts';
import { registerFeatures, featureRegistry, listFeatureHooks } from '../ui/state/feature-registry.ts';
import { closeDrawer, useUiState } from '../ui/state/ui-state.ts';
import { shellFeature } from './shell/built-ins.ts';
import { CLUSTER_COMMANDS } from './commands/cluster-commands.ts';
import { PAGE_COMMANDS } from './commands/page-commands.ts';
import { TIME_COMMANDS } from './commands/time-commands.ts';
import { VIEW_COMMANDS } from './commands/view-commands.ts';

/** Feature order sets the order of tabs and hooks, and breaks ties between entries with the same `before` value. */
const FEATURES = [
  shellFeature,
  lessonsFeature,
  homeworkFeature,
  practiceFeature,
  handoutsFeature,
  branchesFeature,
  bookmarksFeature,
  runsFeature,
  lectureFeature,
  searchFeature,
  exploreFeature,
  sweepFeature,
  whatIfFeature,
  compareFeature,
  exportFeature,
  importLogFeature,
] as const;

const BUILT_IN_COMMANDS = { ...TIME_COMMANDS, ...CLUSTER_COMMANDS, ...VIEW_COMMANDS, ...PAGE_COMMANDS };

declare module '../ui/state/feature-registry.ts' {
  interface RegisteredTypes {
    readonly builtInCommands: typeof BUILT_IN_COMMANDS;
    readonly manifest: (typeof FEATURES)[number];
  }
}

registerFeatures([{ commands: BUILT_IN_COMMANDS }, ...FEATURES]);

// The preferences are read before features are registered, so the stored drawer name is validated here.
const storedDrawer = useUiState.getState().drawer;
if (storedDrawer !== null && !featureRegistry.drawers.has(storedDrawer)) closeDrawer();

export async function startFeatures(): Promise<void> {
  await Promise.all(listFeatureHooks('start').map(async (start) => start()));
}
