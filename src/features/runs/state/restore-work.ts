// Brings the work of any site into this one. Each step can be repeated, so a second call completes an interrupted one and doubles nothing.
import { errorMessageOf } from '../../../base/index.ts';
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import type { JobResult } from '../../../runtime/jobs/job.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { contentItemsOfKind } from '../../../ui/state/content/content-items.ts';
import { contentStore, syncMigratedContent } from '../../../ui/state/content/content.ts';
import { findCopy, listCopies } from '../../../ui/state/documents/copies.ts';
import { enqueueDocumentTask } from '../../../ui/state/documents/open-document.ts';
import { completeUpdate, recordUpdate } from '../../../ui/state/documents/update-run.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { listFeatureHooks } from '../../../ui/state/feature-registry.ts';
import { refreshPartTitles } from '../../../ui/state/lecture/follow-stored-lecture.ts';
import { setLastPosition } from '../../../ui/state/runs/last-position.ts';
import { announceRunChange } from '../../../ui/state/runs/other-tabs.ts';
import { endRunScope, keepDialogDuring } from '../../../ui/state/runs/run-scope.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import type { Prerequisite } from '../job/align-versions.ts';
import type { RestorePlan, RunMatch } from '../job/plan-restore.ts';
import { getBrowserId } from './browser-id.ts';
import { restoreCopy } from './copy-rules.ts';
import { restoreItems } from './item-rules.ts';
import { RestoreDraft, type ItemEdit } from './restore-draft.ts';
import { describeStorageJobError } from './run-storage.ts';
import { listPositions, type SiteWork } from './site-work.ts';

export interface RestoredWork {
  /** Maps the ID of each restored run, lecture and lesson to its ID on this site. */
  readonly storedIds: ReadonlyMap<string, string>;
  /** The runs that were restored, even if this site had them. */
  readonly runs: readonly RunMatch[];
  readonly edits: readonly ItemEdit[];
  /** Messages for the user about what is still missing. */
  readonly problems: readonly string[];
  /** False if a step has failed, so that another attempt may add more. A damaged record is no such failure. */
  readonly isComplete: boolean;
}

interface RestoreOptions {
  /** Brings each run back under its own ID, and with its record unchanged. */
  readonly isUndo?: boolean;
  /** Called if the disk is full. The failed writes are then tried once more. */
  readonly freeSpace?: () => Promise<void>;
}

const NO_PLAN: RestorePlan = { prerequisites: [], matches: [], writes: [], problems: [] };
const ITEMS_NOT_STORED = 'The browser’s storage for this site is full or blocked.';

/**
 * A copy from another site arrives without its `item`, because that site may have had another course. Never rejects, and must not be
 * called from a task of `enqueueDocumentTask`.
 */
export const restoreWork = (work: SiteWork, options: RestoreOptions = {}): Promise<RestoredWork> =>
  enqueueDocumentTask(() =>
    restore(work, options).catch((error: unknown) => ({
      storedIds: new Map(),
      runs: [],
      edits: [],
      problems: [describeStorageJobError(error)],
      isComplete: false,
    })),
  );

async function restore(work: SiteWork, { isUndo = false, freeSpace }: RestoreOptions): Promise<RestoredWork> {
  async function storeItems(edits: readonly ItemEdit[]): Promise<boolean> {
    if (await contentStore.editAll(edits)) return true;
    if (!contentStore.isDiskFull || freeSpace === undefined) return false;
    await freeSpace();
    return contentStore.sync();
  }
  const [loadCarrier] = work.items.some(([key]) => key.startsWith('lesson/')) ? listFeatureHooks('loadLessonCarrier') : [];
  const carryLessonWork = await loadCarrier?.();
  if (!(await syncMigratedContent()) && !(await contentStore.sync())) throw new Error(ITEMS_NOT_STORED);
  const storedRuns = await engine.request('runs').catch(() => []);
  const ids = storedRuns.map(({ id }) => id);
  const shown = useRunState.getState().run?.session;
  const plan = work.runs.length === 0 ? NO_PLAN : await makePlan(work, ids, isUndo);
  const makeDraft = (): RestoreDraft => new RestoreDraft(work, plan.matches, new Set(ids), carryLessonWork);

  // The record of a new run precedes the run. That of a rewritten run follows it, because it describes the new content.
  const rewritten = new Set(plan.writes.filter(({ replaces }) => replaces !== null).map(({ facts }) => facts.id));
  const first = makeDraft();
  for (const match of plan.matches) if (!rewritten.has(match.id)) restoreCopy(match, first);
  restoreItems(first);
  const edits = first.listEdits();
  if (!(await storeItems(edits))) throw new Error(ITEMS_NOT_STORED);

  const failures = await writeRuns(plan, freeSpace);
  const runs = plan.matches.filter(({ id }) => !failures.some((failure) => failure.id === id));
  const second = makeDraft();
  for (const match of runs) if (rewritten.has(match.id)) restoreCopy(match, second);
  const laterEdits = second.listEdits();
  const isStored = await storeItems(laterEdits);
  await refreshPartTitles();
  // The open run has other events now, so the results that were computed for it are outdated.
  if (shown !== useRunState.getState().run?.session) await keepDialogDuring(() => Promise.resolve(endRunScope([])));
  const failed = new Set(failures.map(({ id }) => id));
  return {
    storedIds: new Map([...first.storedIds].filter(([, id]) => !failed.has(id) || rewritten.has(id))),
    runs,
    edits: [...edits, ...laterEdits],
    problems: [...new Set([...plan.problems, ...failures.map(({ problem }) => problem), ...(isStored ? [] : [ITEMS_NOT_STORED])])],
    isComplete: isStored && failures.length === 0 && plan.prerequisites.length === 0,
  };
}

/** A run whose update fails is left out. */
async function makePlan(work: SiteWork, storedRuns: readonly string[], isUndo: boolean): Promise<RestorePlan> {
  const { site, browser, savedAt } = work;
  const copies = Object.fromEntries(contentItemsOfKind(new Map(work.items), 'copy'));
  const theirs = { site, browser, savedAt, copies, positions: Object.fromEntries(work.positions) };
  const corrections = new Map<string, JobResult<'correctRun'>>();
  const errors = new Map<string, string>();
  for (;;) {
    // A run that plays would differ from the plan by the time of the write.
    if (!isUndo && useRunState.getState().run !== null) await engine.request('pause').catch(() => null);
    const [home, positions] = [currentSite(), Object.fromEntries(listPositions(storedRuns))];
    const ours = { site: home, browser: getBrowserId(), copies: Object.fromEntries(listCopies()), positions };
    const plan = await runJob('planRestore', { home, records: work.runs, theirs, ours, corrections, isUndo });
    const open = plan.prerequisites.filter(({ key }) => !errors.has(key));
    if (open.length === 0) {
      const skipped = plan.prerequisites.map(({ key, title }) => `“${formatRunTitle(title)}”: ${errors.get(key)!}`);
      return { ...plan, problems: [...plan.problems, ...skipped] };
    }
    for (const prerequisite of open) {
      const error = await meet(prerequisite, corrections).then(() => '', errorMessageOf);
      errors.set(prerequisite.key, `Its two versions could not be merged. ${error}`.trim());
    }
  }
}

async function meet(prerequisite: Prerequisite, corrections: Map<string, JobResult<'correctRun'>>): Promise<void> {
  if (prerequisite.type === 'correct') return void corrections.set(prerequisite.key, await runJob('correctRun', prerequisite.versions));
  const { id, version } = prerequisite;
  if (version !== null) {
    await engine.request('verify-trace', { name: 'The later version', text: version.trace });
    recordUpdate(id, version.document, version.trace, findCopy(id)?.item);
  }
  await completeUpdate(id);
}

/** Only the engine may write the open run, so it stops while that run gets other content or another position. */
async function writeRuns({ matches, writes }: RestorePlan, freeSpace: RestoreOptions['freeSpace']): Promise<JobResult<'writeRuns'>> {
  const { run } = useRunState.getState();
  const isAffected =
    writes.some(({ facts }) => facts.id === run?.id) || matches.some(({ id, position }) => id === run?.id && position !== undefined);
  const stopsEngine = isAffected && run?.storage.kind === 'indexeddb' && !run.readOnly;
  if (stopsEngine) engine.leave();
  let failures = await tryWrites(writes);
  if (failures.some(({ isDiskFull }) => isDiskFull) && freeSpace !== undefined) {
    const failed = new Set(failures.map(({ id }) => id));
    await freeSpace();
    failures = await tryWrites(writes.filter(({ facts }) => failed.has(facts.id)));
  }
  for (const { id, position } of matches)
    if (position !== undefined && !failures.some((failure) => failure.id === id)) setLastPosition(id, position);
  if (stopsEngine) await engine.restart().catch(() => undefined);
  announceRunChange();
  return failures;
}

async function tryWrites(writes: RestorePlan['writes']): Promise<JobResult<'writeRuns'>> {
  const failAll = (error: unknown): JobResult<'writeRuns'> =>
    writes.map(({ facts: { id } }) => ({ id, problem: describeStorageJobError(error), isDiskFull: false }));
  return writes.length === 0 ? [] : runJob('writeRuns', { home: currentSite(), writes }).catch(failAll);
}
