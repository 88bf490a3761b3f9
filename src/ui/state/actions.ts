// User actions. Each sends an engine request and resolves when it completes. None of them rejects: an error is shown as a notice.
import type { EventNumber, Lsn, Micros, NodeId } from '../../base/units.ts';
import type { MembershipPolicy } from '../../protocols/paxos/algorithm/effects.ts';
import type { Operation } from '../../protocols/common/entry.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import type { FieldName } from '../../core/sim/config.ts';
import type { Input } from '../../core/sim/inputs.ts';
import type { StepUnit } from '../../runtime/host/protocol.ts';
import { alone } from './alone.ts';
import { engine, EngineLost } from './engine.ts';
import { setPanelOpen, useChoices, type Selection } from './choices.ts';
import { latestFrame } from './frame-source.ts';
import { makeLatest } from './latest.ts';
import { showNotice, useRunState } from './run-state.ts';
import { forgetTrail, leave, takeBack } from './trail.ts';

export const MIN_SPEED = 0.01;
export const MAX_SPEED = 100;
/** Limits pending steps, so that holding down a key does not build a long queue. */
const MAX_STEPS_WAITING = 2;

/** Runs a request and shows any error as a notice titled `title`. Resolves with the reply, or null on failure. */
export async function attempt<T>(title: string, request: () => Promise<T>, tone: 'error' | 'info' = 'error'): Promise<T | null> {
  try {
    return await request();
  } catch (error) {
    // A lost engine is reported by a separate notice.
    if (!(error instanceof EngineLost)) showNotice({ id: `refused:${title}`, tone, title, text: sentenceOf(error) });
    return null;
  }
}

export const sentenceOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

export async function play(speed = useRunState.getState().speed): Promise<void> {
  // A standalone page is a recording, so playback pauses at its end. Playing again continues from there.
  const until = useChoices.getState().lecture === 'off' ? {} : await untilNextCue();
  await attempt('It does not play', () => engine.request('play', { speed, toTip: alone !== null, ...until }), 'info');
}

/** Returns the option that pauses a lecture's playback at the next cue. */
async function untilNextCue(): Promise<{ readonly until?: EventNumber }> {
  const { bookmarkAfter } = await import('./bookmarks-on-way.ts');
  const { run } = useRunState.getState();
  const frame = latestFrame();
  const cue = run === null || frame === null ? undefined : bookmarkAfter(run, frame.event, 1);
  return cue === undefined ? {} : { until: cue.event };
}
export async function pause(): Promise<void> {
  await attempt('It does not pause', () => engine.request('pause'));
}
export const togglePlay = (): Promise<void> => (useRunState.getState().playing ? pause() : play());

const sendSpeed = makeLatest((speed: number) => engine.request('speed', { speed }));

export async function setSpeed(speed: number): Promise<void> {
  const within = Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed));
  useRunState.setState({ speed: within });
  await attempt('The speed stays as it was', () => sendSpeed(within));
}

const steps = { waiting: 0 };

export async function step(unit: StepUnit, direction: 1 | -1): Promise<void> {
  if (steps.waiting >= MAX_STEPS_WAITING) return;
  steps.waiting++;
  try {
    if (direction === -1) forgetTrail();
    const from = await attempt('It stays where it is', () => engine.request('step', { unit, direction }), 'info');
    if (direction === 1) leave(from);
  } finally {
    steps.waiting--;
  }
}

/** Reverts the last step, whatever its unit. If there is none, steps back one event. */
export async function stepBack(): Promise<void> {
  if (steps.waiting >= MAX_STEPS_WAITING) return;
  steps.waiting++;
  const back = await attempt('It stays where it is', takeBack, 'info').finally(() => steps.waiting--);
  if (back === false) await step('event', -1);
}

/** Steps to the next landmark event. */
export const hurry = (): Promise<void> => step('landmark', 1);

const sendSeek = makeLatest((to: { event: EventNumber } | { at: Micros }) =>
  'event' in to ? engine.request('seek', to) : engine.request('seek-time', to),
);

export async function seek(event: EventNumber): Promise<void> {
  await attempt('That moment cannot be shown', () => sendSeek({ event }));
}
export async function seekTime(at: Micros): Promise<void> {
  await attempt('That moment cannot be shown', () => sendSeek({ at: Math.round(at) }));
}
/** Seeks to the tip of the branch, where playback creates new events. */
export async function toTip(): Promise<void> {
  const run = useRunState.getState().run;
  if (run !== null) await seek(run.tipEvent);
}

/** Applies an input at the displayed state. In the past, this forks a branch and shows a notice. */
export const input = (act: Input): Promise<void> => inputs([act]);

/** Applies several inputs as one action, so that one undo reverts them all. */
export async function inputs(acts: readonly Input[]): Promise<void> {
  let joined = false;
  for (const act of acts) {
    const reply = await attempt('That was not done', () => engine.request('input', { input: act, ...(joined ? { joined } : {}) }));
    if (reply === null) continue;
    joined = true;
    if (reply.forked !== null) sayForked();
  }
}

function sayForked(): void {
  const old = useRunState.getState().run?.branches.find((b) => b.current);
  showNotice({
    id: 'forked',
    tone: 'info',
    title: 'A new branch begins here',
    text: `You acted in the past. What had happened after this moment is kept${old === undefined ? '' : ` as “${old.name}”`}, below the time track.`,
    action: { label: 'Undo', run: () => void undo() },
  });
}

export const crash = (node: NodeId): Promise<void> => input({ kind: 'crash', node });
export const restart = (node: NodeId): Promise<void> => input({ kind: 'restart', node });
export const pauseNode = (node: NodeId): Promise<void> => input({ kind: 'pause', node });
export const resumeNode = (node: NodeId): Promise<void> => input({ kind: 'resume', node });
export const isolate = (node: NodeId): Promise<void> => input({ kind: 'isolate', node });
export const campaign = (node: NodeId): Promise<void> => input({ kind: 'campaign', node });
export const partition = (groups: readonly (readonly NodeId[])[]): Promise<void> => input({ kind: 'partition', groups });
export const heal = (): Promise<void> => input({ kind: 'heal' });
export const dropFlight = (flight: number): Promise<void> => input({ kind: 'drop', flight });
/** Delays an in-flight message by 20 ms. */
export const delayFlight = (flight: number): Promise<void> => input({ kind: 'delay', flight, byMicros: 20_000 });
export const duplicateFlight = (flight: number): Promise<void> => input({ kind: 'duplicate', flight });
export const holdFlight = (flight: number): Promise<void> => input({ kind: 'hold', flight });
/** Delivers an in-flight message now. If paused, also steps to its arrival. */
export async function deliverFlight(flight: number): Promise<void> {
  await input({ kind: 'deliver', flight });
  if (!useRunState.getState().playing) await step('message', 1);
}
export const sendCommand = (operation: Operation, to?: NodeId, mode?: ReadMode): Promise<void> =>
  input({ kind: 'command', operation, ...(to === undefined ? {} : { to }), ...(mode === undefined || mode === 'log' ? {} : { mode }) });
/** Continues a run that was stopped by a violation. */
export const goOnAnyway = (): Promise<void> => input({ kind: 'go-on' });
export const setField = (field: FieldName, value: number | string | boolean): Promise<void> => input({ kind: 'set', field, value });
export const setNodeSync = (node: NodeId, micros: Micros | null): Promise<void> => input({ kind: 'set-node-sync', node, micros });
export const stall = (node: NodeId, micros: Micros): Promise<void> => input({ kind: 'stall', node, micros });
export const fillDisk = (node: NodeId): Promise<void> => input({ kind: 'fill-disk', node });
export const freeDisk = (node: NodeId): Promise<void> => input({ kind: 'free-disk', node });
export const batteryFailure = (node: NodeId): Promise<void> => input({ kind: 'battery-failure', node });
export const loseDisk = (node: NodeId): Promise<void> => input({ kind: 'lose-disk', node });
export const damageRecord = (node: NodeId, lsn: Lsn): Promise<void> => input({ kind: 'damage', node, lsn });
export const addNode = (): Promise<void> => input({ kind: 'add-node' });
export const reconfigure = (members: readonly NodeId[], policy: MembershipPolicy): Promise<void> =>
  input({ kind: 'reconfigure', members, policy });
export const cancelReconfigure = (): Promise<void> => input({ kind: 'cancel-reconfigure' });

/** Replaces a node whose disk cannot be trusted with a new node that has an empty disk (D8). */
export async function rejoin(damaged: NodeId, policy: MembershipPolicy): Promise<void> {
  const frame = useRunState.getState().frame;
  if (frame === null || frame.members === undefined) return;
  const fresh = Math.max(...frame.nodes.map((n) => n.id)) + 1;
  const members = [...frame.members.filter((m) => m !== damaged), fresh];
  await inputs([{ kind: 'add-node' }, { kind: 'reconfigure', members, policy }]);
}

export async function undo(): Promise<void> {
  const reply = await attempt('Nothing was undone', () => engine.request('undo'));
  if (reply === null) return;
  const text = reply.undone === null ? 'On this branch nothing has been done by hand.' : `${reply.undone}.`.replace(/\.\.$/, '.');
  showNotice({ id: 'undo', tone: 'info', title: reply.undone === null ? 'Nothing to undo' : 'Undone', text });
}

/**
 * Makes every node lose its memory and unsynced writes. For a stored run, the worker is killed and every node recovers from its stored
 * disk. An in-memory run would be lost with its worker, so the failure is only simulated.
 */
export async function powerFailure(): Promise<void> {
  if (useRunState.getState().run?.storage.kind !== 'indexeddb') return input({ kind: 'power-failure' });
  const done = await attempt('The cluster did not come back', async () => {
    await engine.restart({ powerFailure: true });
    return true;
  });
  if (done === null) return;
  showNotice({
    id: 'power-failure',
    tone: 'info',
    title: 'The power failed',
    text: 'The engine was killed. Every node has been restarted from the rows stored on this device, and from nothing else.',
    action: { label: 'Undo', run: () => void undo() },
  });
}

export async function switchBranch(branch: number): Promise<void> {
  await attempt('The branch was not opened', () => engine.request('switch-branch', { branch }));
}
export async function renameBranch(branch: number, name: string): Promise<void> {
  await attempt('The branch keeps its name', () => engine.request('rename-branch', { branch, name }));
}
export async function removeBranch(branch: number): Promise<void> {
  const name = useRunState.getState().run?.branches.find((b) => b.id === branch)?.name ?? 'The branch';
  const reply = await attempt('The branch was not removed', () => engine.request('remove-branch', { branch }));
  if (reply === null) return;
  const others = reply.removed - 1;
  const alsoGone = others === 0 ? '' : `, and ${others === 1 ? 'the one that leaves' : `the ${others} that leave`} from it`;
  showNotice({
    id: 'removed',
    tone: 'info',
    title: `“${name}” was removed`,
    text: `It is gone${alsoGone}. Until another branch is removed it can be had back: it is executed again.`,
    action: { label: 'Have it back', run: () => void restoreBranches() },
  });
}
export async function restoreBranches(): Promise<void> {
  await attempt('The branch is not there again', () => engine.request('restore-branches'));
}
/** Switches to a branch and seeks to just after `event`. */
export async function showOn(branch: number, event: EventNumber): Promise<void> {
  await switchBranch(branch);
  await seek(event);
}

/** Selection kinds that have no details on the stage. On a phone, selecting one opens the inspector tab. */
const ON_STAGE: readonly Selection['kind'][] = ['node', 'flight', 'client'];

export function select(selection: Selection | null): void {
  useChoices.setState((c) => {
    c.selection = withSender(selection);
    if (selection !== null && ON_STAGE.includes(selection.kind)) c.phoneTab = 'inspector';
  });
}
/** Records the sending event, so that a selected message can be found after it is delivered or lost. */
function withSender(selection: Selection | null): Selection | null {
  if (selection?.kind !== 'flight' || selection.sentBy !== undefined) return selection;
  const sentBy = useRunState.getState().frame?.flights.find((f) => f.id === selection.flight)?.sentBy;
  return sentBy === undefined ? selection : { ...selection, sentBy };
}
/** Sets the selection without switching tabs, for views that show the details themselves. */
export function selectHere(selection: Selection | null): void {
  useChoices.setState((c) => {
    c.selection = selection;
  });
}
/** Opens the inspector on a node's recovery from disk at `event`. */
export function showRecovery(node: NodeId, event: EventNumber): void {
  setPanelOpen('inspector', true);
  useChoices.setState((c) => {
    c.selection = { kind: 'recovery', node, event };
    c.phoneTab = 'inspector';
  });
}
export function hoverCommand(command: string, flight: number | null = null): void {
  const now = useChoices.getState();
  if (now.hoverCommand === command && now.hoverFlight === flight) return;
  useChoices.setState((c) => {
    c.hoverCommand = command;
    c.hoverFlight = flight;
  });
}

export { copyLink } from './share.ts';
export { openConfig, openScenario, openStanding, openTraceFile, save, type Opened } from './files.ts';
