// The what-if jobs replay a run's actions with different settings, and export them. They run in one long-lived worker, which holds the
// loaded actions.
import { titleToFileName, type Micros } from '../../../../base/index.ts';
import { mapPair, type Pair } from '../../../../core/compare/comparison.ts';
import { withoutStory } from '../../../../core/sim/story-id.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { writeTrace } from '../../../../core/trace/trace-file.ts';
import { UserFacingError, unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { prepareTraceExport } from '../../../../runtime/host/runs/export-trace.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { parseComparisonSpec } from '../model/comparison-spec.ts';
import { deriveWhatIfActions } from '../model/derive-actions.ts';
import { buildSeedTable } from '../model/seed-repetitions.ts';
import { wordVerdictClaim } from '../model/verdict-claims.ts';
import {
  describeWhatIfAction,
  describeActionTrigger,
  printTriggerCondition,
  whatIfActionsToScenario,
  type WhatIfActions,
} from '../model/what-if-actions.ts';
import { runWhatIf, type WhatIfResult, type WhatIfProgress } from '../model/what-if.ts';
import {
  buildActionSection,
  warnOfImpossibleActions,
  warnOfRemappedAction,
  type ComparisonReport,
  type ReportSection,
} from './comparison-report.ts';
import { readBranch, type BranchOfTrace } from './read-branch.ts';

export interface WhatIfActionDescription {
  readonly description: string;
  /** The action's timing, such as "When a node leads, 20 ms later". */
  readonly timing: string;
  /** The editable trigger condition, or '' if the action only waits for a time. */
  readonly when: string;
  readonly at: Micros;
}

interface TextFile {
  readonly name: string;
  readonly text: string;
}

export interface WhatIfReport extends ComparisonReport {
  /** The trace of the run with the change. */
  readonly otherRunFile: TextFile;
}

interface WhatIfRequest {
  /** The comparison in the syntax of the `what-if` URL parameter (see `parseComparisonSpec`). */
  readonly spec: string;
  /** The headings of the sides. */
  readonly names: Pair<string>;
}

interface LoadedRun {
  readonly title: string;
  readonly run: FlattenedRun;
  readonly actions: WhatIfActions;
}

const COLUMNS = ['Without the change', 'With the change'] as const;

let loaded: LoadedRun | null = null;

function requireLoadedRun(): LoadedRun {
  if (loaded === null) throw new UserFacingError('No run is loaded.');
  return loaded;
}

/** Loads a branch of a trace, and lists the actions that a comparison will replay. */
export async function loadWhatIfActions(
  source: BranchOfTrace,
  context: JobContext<WhatIfProgress>,
): Promise<readonly WhatIfActionDescription[]> {
  const { title, run } = readBranch(source);
  const actions = await context.drive(deriveWhatIfActions(run), (events) => context.report(() => ({ label: 'Replaying the run', events })));
  loaded = { title, run, actions };
  return actions.map((action) => ({
    description: describeWhatIfAction(action),
    timing: describeActionTrigger(action),
    when: printTriggerCondition(action),
    at: action.at,
  }));
}

export async function compareWhatIfRuns(
  { spec: specText, names }: WhatIfRequest,
  context: JobContext<WhatIfProgress>,
): Promise<WhatIfReport> {
  const { title, run, actions } = requireLoadedRun();
  const spec = unwrapOrReject(parseComparisonSpec(specText));
  const events = Math.min(run.events, spec.to ?? Infinity);
  const work = runWhatIf({
    ...spec,
    run: { ...run, events },
    actions: actions.filter(({ event }) => event < events),
    repeatsWithOtherSeeds: true,
  });
  const result = unwrapOrReject(await context.drive(work, (progress) => context.report(() => progress)));
  const name = `${title} – what if`;
  const other = prepareTraceExport(result.sides[1].timeline);
  return {
    title,
    runs: mapPair(result.sides, (side, i) => ({ name: names[i], run: side.run, until: result.until })),
    verdict: result.verdict.map((claim) => wordVerdictClaim(claim, result.vocabulary)),
    warnings: [...warnOfDroppedBugs(result), ...warnOfImpossibleActions(result, COLUMNS[1]), ...warnOfRemappedAction(result, COLUMNS[1])],
    sections: [...buildSeedSection(result), ...buildCaveatSection(result), ...buildActionSection(result, COLUMNS)],
    otherRunFile: { name, text: writeTrace({ ...other.run, title: name, header: withoutStory(other.run.header) }, other.digests) },
  };
}

const warnOfDroppedBugs = ({ droppedBugs, vocabulary }: WhatIfResult): readonly string[] =>
  droppedBugs.map((bug) => `The change also removes the bug “${bug}”, which Synod does not have for ${vocabulary.terms[1].title}.`);

function buildSeedSection({ repetitions }: WhatIfResult): readonly ReportSection[] {
  const table = buildSeedTable(repetitions);
  if (table === null) return [];
  return [{ title: table.title, table: { columns: ['Metric', ...COLUMNS, 'Result'], rows: table.rows }, sentences: [table.method] }];
}

const buildCaveatSection = ({ caveats }: WhatIfResult): readonly ReportSection[] =>
  caveats.length === 0 ? [] : [{ title: 'Implementation differences that can affect the result', sentences: caveats }];

/** Writes the original run's actions as a scenario. */
export function writeWhatIfScenario(_input: null): TextFile {
  const { title, run, actions } = requireLoadedRun();
  return { name: `${titleToFileName(title)}.txt`, text: unwrapOrReject(whatIfActionsToScenario(run, actions, title)) };
}
