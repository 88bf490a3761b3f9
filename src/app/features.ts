// The list of all features. Importing this module registers them.
import { bookmarksManifest } from '../features/bookmarks/feature.ts';
import { branchesManifest } from '../features/branches/feature.ts';
import { compareManifest } from '../features/compare/feature.ts';
import { examManifest } from '../features/exam/feature.ts';
import { exploreManifest } from '../features/explore/feature.ts';
import { exportManifest } from '../features/export/feature.ts';
import { handoutsManifest } from '../features/handouts/feature.ts';
import { homeworkManifest } from '../features/homework/feature.ts';
import { importLogManifest } from '../features/import-log/feature.ts';
import { learnManifest } from '../features/learn/feature.ts';
import { lectureManifest } from '../features/lecture/feature.ts';
import { lessonsManifest } from '../features/lessons/feature.ts';
import { logTableManifest } from '../features/log-table/feature.ts';
import { paletteManifest } from '../features/palette/feature.ts';
import { practiceManifest } from '../features/practice/feature.ts';
import { ruleEditorManifest } from '../features/rule-editor/feature.ts';
import { storedRunsManifest } from '../features/runs/feature.ts';
import { randomSearchManifest } from '../features/search/feature.ts';
import { sweepManifest } from '../features/sweep/feature.ts';
import { userGuideManifest } from '../features/user-guide/feature.ts';
import { whatIfManifest } from '../features/what-if/feature.ts';
import { registerFeatures, findDrawer, listFeatureHooks } from '../ui/state/feature-registry.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import { shellManifest } from './shell/built-ins.ts';
import { CLUSTER_COMMANDS } from './commands/cluster-commands.ts';
import { PAGE_COMMANDS } from './commands/page-commands.ts';
import { PLAYBACK_COMMANDS } from './commands/time-commands.ts';
import { RUN_COMMANDS } from './commands/run-commands.ts';
import { TOOL_COMMANDS } from './commands/tool-commands.ts';
import { VIEW_COMMANDS } from './commands/view-commands.ts';

/** This order determines the order of the features' tabs and hooks, and of entries placed `before` the same entry. */
const FEATURES = [
  shellManifest,
  logTableManifest,
  learnManifest,
  lessonsManifest,
  homeworkManifest,
  ruleEditorManifest,
  practiceManifest,
  examManifest,
  handoutsManifest,
  branchesManifest,
  bookmarksManifest,
  storedRunsManifest,
  lectureManifest,
  randomSearchManifest,
  exploreManifest,
  sweepManifest,
  whatIfManifest,
  compareManifest,
  exportManifest,
  importLogManifest,
  paletteManifest,
  userGuideManifest,
] as const;

const BUILT_IN_COMMANDS = {
  ...PLAYBACK_COMMANDS,
  ...CLUSTER_COMMANDS,
  ...VIEW_COMMANDS,
  ...PAGE_COMMANDS,
  ...RUN_COMMANDS,
  ...TOOL_COMMANDS,
};

declare module '../ui/state/feature-registry.ts' {
  interface FeatureTypeRegistry {
    readonly builtInCommands: typeof BUILT_IN_COMMANDS;
    readonly manifest: (typeof FEATURES)[number];
  }
}

registerFeatures([{ commands: BUILT_IN_COMMANDS }, ...FEATURES]);

// The preferences are read before features are registered, so the stored drawer name is validated here.
const storedDrawer = useUiState.getState().drawer;
if (storedDrawer !== null) useUiState.setState({ drawer: findDrawer(storedDrawer) });

export async function startFeatures(): Promise<void> {
  await Promise.all(listFeatureHooks('start').map(async (start) => start()));
}
