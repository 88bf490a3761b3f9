// User actions. Each sends an engine request and resolves when it completes. None of them rejects: an error is shown as a notice.
import { errorMessageOf, pluralize, type EventNumber, type Micros, type NodeId } from '../../../base/index.ts';
import type { ConfigFieldName, SimulationInput } from '../../../core/sim/types.ts';
import type { Operation, ReadMode } from '../../../consensus/index.ts';
import type { EngineRequest, StepGranularity } from '../../../runtime/host/protocol.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { refuseDuringQuestion } from '../lecture/question-guard.ts';
import { engine, EngineLostError } from '../engine/engine-client.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useRunState, type NoticeAction } from '../engine/run-state.ts';
import { runCommand } from './commands.ts';
import { coalesceCalls } from '../page/throttle.ts';
import { useUiState, type SelectedItem } from '../ui-state.ts';
import { offerAtEndOfOldRun, offerToContinueOldRun } from '../runs/old-run.ts';

/** Limits pending steps, so that holding down a key does not build a long queue. */
const MAX_STEPS_WAITING = 2;

/** Runs a request and shows any error as a notice titled `title`. Resolves with the reply, or null on failure. */
export async function requestOrShowError<T>(title: string, request: () => Promise<T>, tone: 'error' | 'info' = 'error'): Promise<T | null> {
  const id = `refused:${title}`;
  try {
    const reply = await request();
    dismissNotice(id);
    return reply;
  } catch (error) {
    // A worker crash is reported by a separate notice.
    if (!(error instanceof EngineLostError)) showNotice({ id, tone, title, text: errorMessageOf(error) });
    return null;
  }
}

/** Like `requestOrShowError`, for a request that moves the playhead. At the end of an old run, the offer to continue replaces the error. */
export function requestAdvance<T>(title: string, request: () => Promise<T>): Promise<T | null> {
  const orOffer = (error: unknown): null => {
    if (error instanceof EngineLostError || !offerAtEndOfOldRun()) throw error;
    return null;
  };
  return requestOrShowError(title, () => request().catch(orOffer), 'info');
}

const steps = { waiting: 0 };

export async function stepPlayhead(unit: StepGranularity, direction: 1 | -1): Promise<void> {
  if (steps.waiting >= MAX_STEPS_WAITING) return;
  steps.waiting++;
  try {
    if (direction === -1) stepHistory.length = 0;
    const from = await requestAdvance('Cannot step any further', () => engine.request('step', { unit, direction }));
    if (direction === 1 && from !== null) stepHistory.push(from);
    if (stepHistory.length > MAX_STEP_HISTORY) stepHistory.shift();
  } finally {
    steps.waiting--;
  }
}

/** Steps forward for the user, who must not pass an open question by accident. */
export async function stepForward(unit: StepGranularity): Promise<void> {
  if (!refuseDuringQuestion()) await stepPlayhead(unit, 1);
}

/** Moves the playhead back to where it was before the last step of any kind. With no recorded step, moves back one event. */
export async function stepBack(): Promise<void> {
  if (steps.waiting >= MAX_STEPS_WAITING) return;
  steps.waiting++;
  const back = await requestOrShowError('Cannot step any further', undoLastStep, 'info').finally(() => steps.waiting--);
  if (back === false) await stepPlayhead('event', -1);
}

const sendSeek = coalesceCalls((to: { event: EventNumber } | { at: Micros }) =>
  'event' in to ? engine.request('seek', to) : engine.request('seek-time', to),
);

export async function seekToEvent(event: EventNumber): Promise<void> {
  await requestOrShowError('Could not go to that event', () => sendSeek({ event }));
}
export async function seekTime(at: Micros): Promise<void> {
  await requestOrShowError('Could not go to that event', () => sendSeek({ at: Math.round(at) }));
}
/** Seeks to the tip of the branch, where playback creates new events. */
export async function seekToBranchTip(): Promise<void> {
  const run = useRunState.getState().run;
  if (run !== null) await seekToEvent(run.tipEvent);
}

/** Applies an input at the playhead. If the playhead is before the end of the branch, forks a branch and shows a notice. */
export const sendSimInput = (input: SimulationInput): Promise<void> =>
  'flight' in input && input.kind !== 'deliver' ? spliceInput(input) : sendSimInputs([input]);

/** Applies an input, and keeps the run's later inputs. An action on a message that has arrived goes back to just before its arrival. */
export async function spliceInput(input: SimulationInput): Promise<void> {
  if (!refuseAction()) await requestInput({ input, splices: true });
}

/** Applies an input. A paused run then continues through the fsync of the node that the input reaches. */
export async function sendInputAndSettle(input: SimulationInput): Promise<void> {
  if (!refuseAction()) await requestInput({ input, settles: true });
}

/** Applies several inputs as one action, so that one undo reverts them all. */
export async function sendSimInputs(batch: readonly SimulationInput[]): Promise<void> {
  if (refuseAction()) return;
  let joined = false;
  for (const input of batch) if (await requestInput({ input, ...(joined ? { joined } : {}) })) joined = true;
}

/** Applies the inputs as one action at one instant, even during playback. Returns whether they were applied. */
export async function sendSimultaneousInputs([input, ...followedBy]: readonly SimulationInput[]): Promise<boolean> {
  return input !== undefined && !refuseAction() && requestInput({ input, followedBy });
}

/** Applies an input exactly at the playhead, even before an assignment's start. The console object offers this. */
export async function sendExactInput(input: SimulationInput): Promise<void> {
  await requestInput({ input });
}

/**
 * Shows a notice and returns true if the run is an old run, if a question is open, or if an action would fork before the assignment's
 * start. Such a branch could not be handed in.
 */
export function refuseAction(): boolean {
  if (offerToContinueOldRun() || refuseDuringQuestion()) return true;
  const { run, frame } = useRunState.getState();
  const start = assignedBookmark(run);
  if (start === undefined || frame === null || frame.event >= start.event) return false;
  showNotice({
    id: 'before-assignment',
    title: 'The assignment starts later',
    text: 'These events set it up, so you cannot change them.',
    action: { label: 'Go to its start', run: () => void showBranchEvent(start.branch, start.event) },
  });
  return true;
}

/** Returns whether the input was applied. */
async function requestInput(fields: Omit<Extract<EngineRequest, { type: 'input' }>, 'type'>): Promise<boolean> {
  const reply = await requestOrShowError('The action was not applied', () => engine.request('input', fields));
  if (reply === null) return false;
  dismissNotice('waiting');
  if (reply.wentBack === true) showUndoNotice('The run went back', 'The message had arrived, so your action applies just before that.');
  else notifyForked(reply.keptBranch);
  return true;
}

export function notifyForked(keptBranch: number | undefined): void {
  const branches = useRunState.getState().run?.branches ?? [];
  const [kept, displayed] = [branches.find(({ id }) => id === keptBranch), branches.find(({ current }) => current)];
  // The Undo button of an earlier notice would now undo this action.
  if (kept === undefined || displayed === undefined) return dismissNotice('forked');
  const compare = { label: 'Compare', run: () => runCommand('compareBranches', kept.id) };
  showUndoNotice(`New branch created; “${kept.name}” is kept`, `You are now on “${displayed.name}”.`, [compare]);
}

function showUndoNotice(title: string, text: string, otherActions: readonly NoticeAction[] = []): void {
  showNotice({ id: 'forked', title, text, action: { label: 'Undo', run: () => void undoLastAction() }, otherActions });
}

export const crashNode = (node: NodeId): Promise<void> => sendSimInput({ kind: 'crash', node });
export const restartNode = (node: NodeId): Promise<void> => sendSimInput({ kind: 'restart', node });
export const requestElection = (node: NodeId): Promise<void> => sendSimInput({ kind: 'campaign', node });
export const takeCheckpoint = (node: NodeId): Promise<void> => sendSimInput({ kind: 'checkpoint', node });
/** Delivers an in-flight message now. If paused, also steps to its arrival. */
export async function deliverInFlightMessage(flight: number): Promise<void> {
  if (refuseAction()) return;
  await sendSimInput({ kind: 'deliver', flight });
  if (!useRunState.getState().playing) await stepPlayhead('message', 1);
}
export const sendCommand = (operation: Operation, to?: NodeId, mode?: ReadMode): Promise<void> =>
  sendSimInput({
    kind: 'command',
    operation,
    ...(to === undefined ? {} : { to }),
    ...(mode === undefined || mode === 'log' ? {} : { mode }),
  });
export const setConfigField = (field: ConfigFieldName, value: number | string | boolean): Promise<void> =>
  sendSimInput({ kind: 'set', field, value });
export const setNodeSyncLatency = (node: NodeId, micros: Micros | null): Promise<void> =>
  sendSimInput({ kind: 'set-node-sync', node, micros });
export const addNode = (): Promise<void> => sendSimInput({ kind: 'add-node' });

export async function undoLastAction(): Promise<void> {
  const reply = await requestOrShowError('Could not undo', () => engine.request('undo'));
  if (reply === null) return;
  // The Undo button in the notice of the new branch would now undo an earlier action.
  dismissNotice('forked');
  const text = reply.undone === null ? 'You have not taken any action on this branch.' : `${reply.undone}.`.replace(/\.\.$/, '.');
  showNotice({ id: 'undo', title: reply.undone === null ? 'Nothing to undo' : 'Undone', text });
}

export async function switchBranch(branch: number): Promise<void> {
  await requestOrShowError('Could not switch to the branch', () => engine.request('switch-branch', { branch }));
}
export async function renameBranch(branch: number, name: string): Promise<void> {
  await requestOrShowError('Could not rename the branch', () => engine.request('rename-branch', { branch, name }));
}
export async function removeBranch(branch: number): Promise<void> {
  const name = useRunState.getState().run?.branches.find((b) => b.id === branch)?.name ?? 'The branch';
  const reply = await requestOrShowError('Could not remove the branch', () => engine.request('remove-branch', { branch }));
  if (reply === null) return;
  // The Undo button of that notice may refer to an action on the removed branch.
  dismissNotice('forked');
  // The dialog has its own button.
  if (useUiState.getState().dialog === 'branches') return dismissNotice('removed');
  const subBranches = reply.removed > 1 ? `, with ${pluralize(reply.removed - 1, 'sub-branch', 'sub-branches')}` : '';
  showNotice({
    id: 'removed',
    title: `“${name}” was removed${subBranches}`,
    text: `You can also restore it in All branches, ${BRANCH_RESTORE_LIMIT}.`,
    action: { label: 'Restore', run: () => void restoreBranch() },
  });
}
export const BRANCH_RESTORE_LIMIT = 'until you delete another branch, open another run or reload the page';
export async function restoreBranch(): Promise<void> {
  dismissNotice('removed');
  await requestOrShowError('Could not restore the branch', () => engine.request('restore-branches'));
}
/** Restores a branch that has just been deleted, and otherwise undoes the last action. */
export const undoLastChange = (): Promise<void> =>
  useRunState.getState().run?.deletedBranch?.isLatest === true ? restoreBranch() : undoLastAction();
/** Switches to a branch and seeks to just after `event`. */
export async function showBranchEvent(branch: number, event: EventNumber): Promise<void> {
  await switchBranch(branch);
  await seekToEvent(event);
}

/** Item kinds drawn in the cluster diagram. On a phone, selecting such an item opens the inspector tab. */
const CLUSTER_ITEMS: readonly SelectedItem['kind'][] = ['node', 'flight', 'client'];

export function selectItem(selection: SelectedItem | null): void {
  const showsInspector = selection !== null && CLUSTER_ITEMS.includes(selection.kind);
  useUiState.setState(({ phoneTab }) => ({ selection: withSender(selection), phoneTab: showsInspector ? 'inspector' : phoneTab }));
}
/** Records the sending event, so that a selected message can be found after it is delivered or lost. */
function withSender(selection: SelectedItem | null): SelectedItem | null {
  if (selection?.kind !== 'flight' || selection.sentBy !== undefined) return selection;
  const sentBy = useRunState.getState().frame?.flights.find((f) => f.id === selection.flight)?.sentBy;
  return sentBy === undefined ? selection : { ...selection, sentBy };
}
/** Sets the selection without switching tabs, for views that show the details themselves. */
export function selectWithoutTabSwitch(selection: SelectedItem | null): void {
  useUiState.setState({ selection });
}
export function setHoveredCommand(command: string, flight: number | null = null): void {
  const now = useUiState.getState();
  if (now.hoverCommand === command && now.hoverFlight === flight) return;
  useUiState.setState({ hoverCommand: command, hoverFlight: flight });
}

const MAX_STEP_HISTORY = 500;
/** The playhead position before each step, so that one key press undoes a step of any kind. Any other movement clears it. */
const stepHistory: { readonly event: EventNumber; readonly at: Micros }[] = [];

const PLAYHEAD_REQUESTS: ReadonlySet<EngineRequest['type']> = new Set([
  'start',
  'play',
  'show-step',
  'run-script',
  'continue-story',
  'seek',
  'seek-time',
  'run-until',
  'input',
  'undo',
  'switch-branch',
  'remove-branch',
  'restore-branches',
  'add-branch',
  'open-run',
  'open-trace',
  'open-scenario',
  'open-config',
  'move-run',
  'rewrite-run',
]);

engine.requestListeners.add((type) => {
  if (PLAYHEAD_REQUESTS.has(type)) stepHistory.length = 0;
});

/** Seeks to the playhead position before the last step. Returns false if no step is recorded. */
async function undoLastStep(): Promise<boolean> {
  const to = stepHistory.pop();
  if (to === undefined) return false;
  const before = [...stepHistory];
  const seeking = engine.request('seek', { event: to.event, at: to.at });
  stepHistory.push(...before);
  await seeking;
  return true;
}
