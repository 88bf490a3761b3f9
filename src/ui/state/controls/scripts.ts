// Starts the scripts behind the action buttons, and the chapters of the story.
import type { ScriptPreparation } from '../../../core/scripts/plan-script.ts';
import { create } from 'zustand';
import type { DirectedCommand } from '../../../core/scripts/single-action.ts';
import type { Repair } from '../../../core/scripts/user-faults.ts';
import type { EngineReplies, EngineRequest } from '../../../runtime/host/protocol.ts';
import type { ScriptId } from '../../../core/sim/script-mark.ts';
import { notifyForked, refuseAction, requestOrShowError } from './actions.ts';
import { isDoublePress } from './double-press.ts';
import { refuseDuringQuestion } from '../lecture/question-guard.ts';
import { engine } from '../engine/engine-client.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { scopeToRun } from '../runs/run-scope.ts';
import { useRunState } from '../engine/run-state.ts';
import { afterTransitions } from '../playback/transitions.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { findChapterScenario, openChapterScenario } from '../playback/chapter-scenarios.ts';
import { useUiState } from '../ui-state.ts';
import { nameChapter, type StoryFrame } from '../../../core/view/board/story-frame.ts';
import { offerToContinueOldRun } from '../runs/old-run.ts';

export type { ScriptId };

const FAILURE_TITLE = 'That is not possible here';

/** Every press sends a write. All other scripts cause faults. */
export async function runScript(script: ScriptId, asChapter = false): Promise<void> {
  if ((script === 'send' && !asChapter) || !isDoublePress(script)) await requestScript({ script, asChapter });
}

export const sendToNode = (command: DirectedCommand): Promise<void> => requestScript({ script: 'send', command });

type ScriptRequest = Omit<Extract<EngineRequest, { type: 'run-script' }>, 'type'>;

function requestScript(request: ScriptRequest): Promise<void> {
  return afterTransitions(async () => {
    if (refuseAction()) return;
    const reply = await requestOrShowError(FAILURE_TITLE, () => engine.request('run-script', request), 'info');
    if (reply !== null) showScriptReply(reply, (approved) => requestScript({ ...request, approved }));
  });
}

/** Asks whether a demonstration may undo faults or settings of the user's. */
export interface RepairPrompt {
  readonly repairs: Repair[];
  readonly approve: (repairs: Repair[]) => Promise<void>;
}

export const useRepairPrompt = create<{ readonly prompt: RepairPrompt | null }>()(() => ({ prompt: null }));

export const closeRepairPrompt = (): void => useRepairPrompt.setState({ prompt: null });
scopeToRun(closeRepairPrompt);

function showScriptReply({ unapproved, keptBranch, preparation }: EngineReplies['run-script'], approve: RepairPrompt['approve']): void {
  if (unapproved !== undefined) return useRepairPrompt.setState({ prompt: { repairs: unapproved, approve } });
  notifyForked(keptBranch);
  dismissNotice(`refused:${FAILURE_TITLE}`);
  if (preparation !== undefined) notifyPreparation(preparation);
}

/** `story` is the progress before the request. */
export function showChapterReply(reply: EngineReplies['continue-story'], story: StoryFrame | undefined): void {
  showScriptReply(reply, continueStory);
  // All panels has no line that announces a chapter, whose first action could be taken for a consequence of the user's own.
  if (reply.unapproved !== undefined || typeof story?.next !== 'number' || useUiState.getState().view === 'guided') return;
  showNotice({ id: 'chapter', title: 'The story continues', text: `This is ${nameChapter(story, story.next)}.` });
}

/** A notice stays until the action begins, so it must be true at every step of the preparation. */
const PREPARATION_NOTICES = {
  election: { title: 'An election comes first', text: 'Your action needs a leader.' },
  'waiting-crash': { title: 'An election comes first', text: 'The node that wins it then crashes.' },
  'crash-follower': { title: 'A follower crashes first', text: 'Only a node that is behind needs a transfer.' },
  'repeated-chapter': { title: 'The chapter starts again', text: 'Your experiment ended it before its result.' },
} as const;

let endPreparationNotice: (() => void) | undefined;
scopeToRun(() => endPreparationNotice?.());

/** The captions describe the preparation first, so a newcomer would think that the button did something else. */
function notifyPreparation({ kind, end }: ScriptPreparation): void {
  endPreparationNotice?.();
  if ((latestSimFrame()?.event ?? Infinity) > end) return;
  showNotice({ id: 'preparation', ...PREPARATION_NOTICES[kind] });
  const unsubscribe = useRunState.subscribe(({ frame }, before) => {
    if (frame === null || frame.event > end || frame.event < (before.frame?.event ?? 0)) endPreparationNotice?.();
  });
  endPreparationNotice = () => {
    unsubscribe();
    dismissNotice('preparation');
  };
}

export function continueStory(approved: Repair[] = []): Promise<void> {
  return afterTransitions(async () => {
    if (refuseDuringQuestion()) return;
    const scenario = findChapterScenario('next');
    if (scenario !== undefined) {
      // The second press of a double click finds the next chapter playing.
      if (latestSimFrame()?.board?.story?.status !== 'playing') await openChapterScenario(scenario);
      return;
    }
    if (offerToContinueOldRun()) return;
    const story = latestSimFrame()?.board?.story;
    const reply = await requestOrShowError('The story cannot continue here', () => engine.request('continue-story', { approved }), 'info');
    if (reply !== null) showChapterReply(reply, story);
  });
}

/** Opens the story of the current protocol as a new run with this many nodes. The fsync latency is kept. Returns whether the run was opened. */
export async function restartStory(nodes: number): Promise<boolean> {
  const scenario = findChapterScenario('current');
  if (scenario !== undefined) return openChapterScenario(scenario, { nodes });
  const { openStory } = await import('../runs/open-story.ts');
  const frame = latestSimFrame();
  return frame !== null && openStory(modeOf({ protocol: frame.config.protocol }), nodes);
}
