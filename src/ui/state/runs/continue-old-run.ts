// Repeats the inputs of a read-only old run on the current engine, as a new run.
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { truncateText } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { isOldRun, useRunState } from '../engine/run-state.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { showNotice } from '../page/notices.ts';
import { afterTransitions, runTransition } from '../playback/transitions.ts';
import { useUiState } from '../ui-state.ts';
import { replaceRun } from './open-run.ts';
import { getPermissions } from '../page/permissions.ts';
import { findCopy, setCopy } from '../documents/copies.ts';

/** The second press of a double click waits for the first, and then finds an ordinary run. */
export const continueOldRun = (): Promise<void> => afterTransitions(() => runTransition(moveOpenRun));

const TITLE_SUFFIX = ' (continued)';

const titleOfContinuation = (title: string): string => truncateText(title, ANNOTATION_LIMITS.title - TITLE_SUFFIX.length) + TITLE_SUFFIX;

async function moveOpenRun(): Promise<void> {
  const state = useRunState.getState();
  if (!isOldRun(state)) return;
  const original = state.run!;
  const forLesson = useUiState.getState().lesson !== '';
  const isKept = getPermissions().mayReopenRun && !forLesson;
  const move = async (): Promise<void> => {
    const { says } = await engine.request('move-run');
    await engine.request('rename-run', { run: useRunState.getState().run!.id, title: titleOfContinuation(original.title) });
    handOverCopy(original.id, useRunState.getState().run!.id);
    for (const onOldRunContinued of listFeatureHooks('onOldRunContinued')) await onOldRunContinued(original);
    const text = [
      `It is named “${titleOfContinuation(original.title)}”.`,
      says,
      ...(isKept ? ['The read-only original stays in My runs.'] : []),
    ].join(' ');
    showNotice({ id: 'continued', tone: 'warning', title: 'You are now in an editable copy', text });
  };
  await replaceRun(`“${original.title}” on engine ${ENGINE_VERSION}`, move, { forLesson, confirm: !forLesson });
}

/** The original's file, link or course address continues the new run from now on. */
function handOverCopy(from: string, to: string): void {
  const copy = findCopy(from);
  if (copy === null) return;
  setCopy(to, copy);
  if (copy.purpose === 'received') setCopy(from, { purpose: 'earlier', start: copy.start, answers: copy.answers });
}
