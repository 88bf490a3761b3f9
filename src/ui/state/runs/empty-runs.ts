// A control such as the nodes stepper makes a new run with each press. This file deletes the run that such a control replaces, if the user
// has only watched it. A copy stays in memory, so that Undo and the browser's Back button can return to it.
import type { EventNumber } from '../../../base/index.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import type { RunViewModel } from '../../../runtime/host/protocol.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { findCopy, listWorkOn } from '../documents/copies.ts';
import { discardRun, recordScratchRun } from './discard-run.ts';
import { findLastPosition } from './last-position.ts';
import { replaceRun, type NewRunSettings, type OpenRunResult } from './open-run.ts';

interface DiscardedRun {
  readonly name: string;
  readonly text: string;
  /** The displayed event. */
  readonly event: EventNumber;
  readonly settings: NewRunSettings;
}

const discardedRuns = new Map<string, DiscardedRun>();

/** Returns null if the run came from a file, a link, a lesson or a tool. */
function findSettingsOf({ id, storyId, title }: RunViewModel): NewRunSettings | null {
  const copy = findCopy(id);
  if (copy !== null) return copy.maker === 'default-control' ? 'default' : copy.maker === 'inherited-control' ? 'inherited' : null;
  // The story of a first visit has no record, so only its title shows whether the user has renamed it.
  return storyId !== undefined && BUILT_IN_SCENARIOS.some((scenario) => scenario.title === title) ? 'default' : null;
}

/**
 * Calls `open`, which opens another run in the engine, and then deletes the previous run if it is empty. Inherited settings may have been
 * chosen by the user, so a run with such settings gives way only to a run that inherits them in turn.
 */
async function leaveRun(next: NewRunSettings, open: () => Promise<unknown>): Promise<void> {
  const { run } = useRunState.getState();
  // Saving a copy can take long, so it is skipped for a run that will stay.
  const mayBeEmpty = run?.storage.kind === 'indexeddb' && !run.readOnly && listWorkOn(run).length === 0;
  const settings = mayBeEmpty ? findSettingsOf(run) : null;
  if (run === null || settings === null || (settings === 'inherited' && next === 'default')) return void (await open());
  const { name, text } = await engine.request('save-run', { run: run.id });
  const event = useRunState.getState().frame?.event ?? 0;
  await open();
  if (await discardRun(run.id)) discardedRuns.set(run.id, { name, text, event, settings });
}

/** For the `request` of `replaceRun`. `open` makes the control's new run. */
export const generateRun = (settings: NewRunSettings, open: () => Promise<unknown>): Promise<void> =>
  leaveRun(settings, () => open().then(() => recordScratchRun(`${settings}-control`)));

export const wasDiscarded = (run: string): boolean => discardedRuns.has(run);

/** Returns to a run that a control has replaced, whether it is stored or was discarded. The control's run is deleted if it is empty. */
export function returnToRun(run: string): Promise<OpenRunResult> {
  const discarded = discardedRuns.get(run);
  return replaceRun('The previous run', async () => {
    if (discarded === undefined) return leaveRun('inherited', () => engine.request('open-run', { run, shown: findLastPosition(run) }));
    const { name, text, event, settings } = discarded;
    await leaveRun('inherited', async () => {
      await engine.request('open-trace', { name, text });
      recordScratchRun(`${settings}-control`);
      await engine.request('seek', { event });
    });
  });
}

/** Completes the notice of a control that has replaced `previous`: says whether that run was kept, and offers Undo. */
export function withUndo(previous: RunViewModel, notice: PageNotice): PageNotice {
  if (previous.storage.kind !== 'indexeddb') return notice;
  const text = wasDiscarded(previous.id) ? notice.text : `${notice.text} The previous run stays in My runs.`;
  return { ...notice, text, action: { label: 'Undo', run: () => void returnToRun(previous.id) } };
}
