// Pauses the clock while a menu, a disk or a request for consent is open, and when nobody watches, so that a forgotten tab uses no storage or battery.
import { isRoutineStep } from '../core/view/board/step.ts';
import type { EngineRequest } from '../runtime/host/protocol.ts';
import { useMenu } from '../ui/kit/Menu.tsx';
import { engine } from '../ui/state/engine/engine-client.ts';
import { dismissNotice, showNotice } from '../ui/state/page/notices.ts';
import { isPlayingForProgram, pausePlayback, startPlayback, togglePlay } from '../ui/state/playback/playback.ts';
import { DEFAULT_PLAYBACK_SPEED, useRunState } from '../ui/state/engine/run-state.ts';
import { useRepairPrompt } from '../ui/state/controls/scripts.ts';
import { useUiState } from '../ui/state/ui-state.ts';

/** How long the clock runs without input. A busy cluster has a limit too, because one without a quorum can produce steps forever. */
const UNATTENDED_MINUTES = { idle: 3, busy: 9 } as const;
const CHECK_INTERVAL_MS = 10_000;
const ACTION_REQUESTS: ReadonlySet<EngineRequest['type']> = new Set(['input', 'run-script', 'continue-story', 'speed']);

export function installAutoPause(): void {
  pauseForMenus();
  pauseForDialogs();
  pauseWhileHidden();
  pauseWithoutInput();
}

function resume(): void {
  if (!useRunState.getState().playing) void togglePlay();
}

/** An action that the user chooses in the menu starts the clock again, to show its consequences. */
function pauseForMenus(): void {
  let isInterrupted = false;
  useMenu.subscribe(({ open }, before) => {
    if (!open || before.open || !useRunState.getState().playing) return;
    isInterrupted = true;
    void pausePlayback();
  });
  for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, () => (isInterrupted &&= useMenu.getState().open), true);
  engine.requestListeners.add((type) => {
    if (!isInterrupted || !ACTION_REQUESTS.has(type)) return;
    isInterrupted = false;
    // The engine handles requests in order, so the action comes first.
    queueMicrotask(() => void startPlayback());
  });
}

/** Pauses playback while a dialog about the displayed state covers the board, and resumes it when the dialog closes. */
function pauseForDialogs(): void {
  let isInterrupted = false;
  const update = (isClosed: boolean, pauses: boolean): void => {
    if (isClosed && isInterrupted) void startPlayback();
    isInterrupted = pauses && useRunState.getState().playing;
    if (isInterrupted) void pausePlayback();
  };
  useUiState.subscribe(({ dialog }, before) => dialog !== before.dialog && update(dialog === null, dialog === 'disk'));
  useRepairPrompt.subscribe(
    ({ prompt }, before) => (prompt === null) !== (before.prompt === null) && update(prompt === null, prompt !== null),
  );
  // The repair prompt can open after Play was pressed, but before the worker reports that playback has started.
  useRunState.subscribe(({ playing }, before) => {
    if (playing && !before.playing && useRepairPrompt.getState().prompt !== null && !isPlayingForProgram()) update(false, true);
  });
}

/** A workload at a high speed is a deliberate long run, and so is one that the console started. Both continue unattended. */
function pausesWhenUnattended(): boolean {
  const { playing, speed, frame } = useRunState.getState();
  return playing && !isPlayingForProgram() && (speed <= DEFAULT_PLAYBACK_SPEED || frame?.config.clients === 0);
}

function pauseWhileHidden(): void {
  let isInterrupted = false;
  const update = (): void => {
    // The lecturer's window may be hidden behind the projector window.
    const isHidden = document.visibilityState === 'hidden' && useUiState.getState().lecture !== 'desk';
    if (isHidden && pausesWhenUnattended() && useRunState.getState().engine === 'ready') {
      isInterrupted = true;
      // A closing page is hidden too, and its engine has already stopped.
      engine.request('pause').catch(() => undefined);
    } else if (!isHidden && isInterrupted) {
      isInterrupted = false;
      resume();
    }
  };
  document.addEventListener('visibilitychange', update);
  // A link can open in a background tab.
  useRunState.subscribe(({ playing }, before) => playing && !before.playing && update());
}

function pauseWithoutInput(): void {
  let lastInput = Date.now();
  const recordInput = (): void => void (lastInput = Date.now());
  for (const type of ['pointerdown', 'pointermove', 'keydown', 'wheel'])
    window.addEventListener(type, recordInput, { capture: true, passive: true });
  const check = (): void => {
    const { live, frame } = useRunState.getState();
    const isIdle = frame?.config.clients !== 0 || frame.board?.later.every(isRoutineStep) !== false;
    const minutes = isIdle ? UNATTENDED_MINUTES.idle : UNATTENDED_MINUTES.busy;
    if (!live || !pausesWhenUnattended() || Date.now() - lastInput < minutes * 60_000) return;
    void pausePlayback();
    showNotice({
      id: 'unattended',
      title: 'Paused while you were away',
      text: 'A running cluster uses storage and battery.',
      action: { label: 'Keep playing', run: resume },
    });
  };
  let timer: ReturnType<typeof setInterval> | undefined;
  useRunState.subscribe(({ playing }, before) => {
    if (playing === before.playing) return;
    clearInterval(timer);
    if (!playing) return;
    recordInput();
    dismissNotice('unattended');
    timer = setInterval(check, CHECK_INTERVAL_MS);
  });
}
