// The list of all features. Importing this module registers them.
import { bookmarksManifest } from '../features/bookmarks/feature.ts';
import { branchesManifest } from '../features/branches/feature.ts';
import { compareManifest } from '../addons/experiments/compare/feature.ts';
import { durabilityManifest } from '../addons/experiments/durability/feature.ts';
import { examManifest } from '../addons/classroom/exam/feature.ts';
import { exploreManifest } from '../addons/verification/explore/feature.ts';
import { exportManifest } from '../features/export/feature.ts';
import { handoutsManifest } from '../addons/classroom/handouts/feature.ts';
import { homeworkManifest } from '../addons/classroom/homework/feature.ts';
import { importLogManifest } from '../addons/experiments/import-log/feature.ts';
import { learnManifest } from '../addons/classroom/learn/feature.ts';
import { lectureManifest } from '../addons/classroom/lecture/feature.ts';
import { lessonsManifest } from '../addons/classroom/lessons/feature.ts';
import { logTableManifest } from '../addons/tables/feature.ts';
import { paletteManifest } from './palette/feature.ts';
import { practiceManifest } from '../addons/classroom/practice/feature.ts';
import { ruleEditorManifest } from '../addons/build-paxos/feature.ts';
import { storedRunsManifest } from '../features/runs/feature.ts';
import { randomSearchManifest } from '../addons/verification/search/feature.ts';
import { sideBySideManifest } from '../features/side-by-side/feature.ts';
import { sweepManifest } from '../addons/experiments/sweep/feature.ts';
import { userGuideManifest } from '../features/user-guide/feature.ts';
import { whatIfManifest } from '../addons/experiments/what-if/feature.ts';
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
  sideBySideManifest,
  branchesManifest,
  bookmarksManifest,
  storedRunsManifest,
  lectureManifest,
  randomSearchManifest,
  exploreManifest,
  sweepManifest,
  whatIfManifest,
  compareManifest,
  durabilityManifest,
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

export async function startFeatures(mayHaveStoredRuns = Promise.resolve(true)): Promise<void> {
  await Promise.all(listFeatureHooks('start').map(async (start) => start(mayHaveStoredRuns)));
}
