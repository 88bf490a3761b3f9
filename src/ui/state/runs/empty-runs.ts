// A control such as the nodes stepper makes a new run with each press. This file deletes the run that such a control replaces, if the user
// has only watched it. A copy stays in memory, so that Undo and the browser's Back button can return to it.
import type { EventNumber } from '../../../base/index.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { readLocalJson, toRecordOrEmpty, writeLocalJson } from '../persistence/local-storage.ts';
import { discardRun } from './discard-run.ts';
import { findLastPosition } from './last-position.ts';
import { replaceRun, type NewRunSettings, type OpenRunResult } from './open-run.ts';
import { describeUnsavedChanges } from './unsaved-changes.ts';

/** The ID, title and `NewRunSettings` of the run that a control has made last. */
const GENERATED_RUN_KEY = 'synod.generated-run';

interface DiscardedRun {
  readonly name: string;
  readonly text: string;
  /** The displayed event. */
  readonly event: EventNumber;
  readonly settings: NewRunSettings;
}

const discardedRuns = new Map<string, DiscardedRun>();

/** Returns null if the run has any work of the user's, such as another title, or if it came from a file, a link or a lesson. */
function findSettingsOfEmptyRun(run: RunViewModel): NewRunSettings | null {
  const hasWork = describeUnsavedChanges(run, '') !== '' || run.lecture !== undefined || run.lectureEnd !== undefined;
  if (hasWork || run.readOnly || run.storage.kind !== 'indexeddb') return null;
  const { id, title, settings } = toRecordOrEmpty(readLocalJson(GENERATED_RUN_KEY));
  if (id === run.id) return title !== run.title ? null : settings === 'default' ? 'default' : 'inherited';
  // No control has made the story of a first visit.
  return run.storyId !== undefined && BUILT_IN_SCENARIOS.some((scenario) => scenario.title === run.title) ? 'default' : null;
}

/** Inherited settings may have been chosen by the user, so a run with such settings gives way only to a run that inherits them in turn. */
function mayDiscard(run: RunViewModel | null, next: NewRunSettings): boolean {
  const settings = run && findSettingsOfEmptyRun(run);
  return settings === 'default' || (settings === 'inherited' && next === 'inherited');
}

/** Calls `open`, which opens another run in the engine, and then deletes the previous run if it is empty. */
async function leaveRun(next: NewRunSettings, open: () => Promise<unknown>): Promise<void> {
  const before = useRunState.getState().run;
  if (!mayDiscard(before, next)) return void (await open());
  const { name, text } = await engine.request('save-run', { run: before!.id });
  // The page has now received the result of every earlier action.
  const { run, frame } = useRunState.getState();
  const settings = findSettingsOfEmptyRun(run!);
  await open();
  if (settings !== null && (await discardRun(run!.id))) discardedRuns.set(run!.id, { name, text, event: frame?.event ?? 0, settings });
}

function markAsGenerated(settings: NewRunSettings): void {
  const { id, title } = useRunState.getState().run!;
  writeLocalJson(GENERATED_RUN_KEY, { id, title, settings });
}

/** For the `request` of `replaceRun`. `open` makes the control's new run. */
export async function generateRun(settings: NewRunSettings, open: () => Promise<unknown>): Promise<void> {
  await leaveRun(settings, open);
  markAsGenerated(settings);
}

export const wasDiscarded = (run: string): boolean => discardedRuns.has(run);

/** Returns to a run that a control has replaced, whether it is stored or was discarded. The control's run is deleted if it is empty. */
export function returnToRun(run: string): Promise<OpenRunResult> {
  const discarded = discardedRuns.get(run);
  return replaceRun('The previous run', async () => {
    if (discarded === undefined) return leaveRun('inherited', () => engine.request('open-run', { run, shown: findLastPosition(run) }));
    const { name, text, event, settings } = discarded;
    await leaveRun('inherited', () => engine.request('open-trace', { name, text }).then(() => engine.request('seek', { event })));
    markAsGenerated(settings);
  });
}

/** Completes the notice of a control that has replaced `previous`: says whether that run was kept, and offers Undo. */
export function withUndo(previous: RunViewModel, notice: PageNotice): PageNotice {
  if (previous.storage.kind !== 'indexeddb') return notice;
  const text = wasDiscarded(previous.id) ? notice.text : `${notice.text} The previous run stays in My runs.`;
  return { ...notice, text, action: { label: 'Undo', run: () => void returnToRun(previous.id) } };
}
