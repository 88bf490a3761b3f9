// Advances the run until a scenario-language condition holds. An unmet or invalid condition is reported to the user.
import { errorMessageOf, spellNode, type NodeId } from '../../../base/index.ts';
import { violatedInvariantName } from '../../../core/view/labels.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';
import { crashNode } from '../controls/actions.ts';
import { engine, EngineLostError } from '../engine/engine-client.ts';
import { refuseDuringQuestion } from '../lecture/question-guard.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useRunState } from '../engine/run-state.ts';
import { offerAtEndOfOldRun } from '../runs/old-run.ts';

/** Evaluates a condition at the playhead, or returns the error message if the condition is invalid. */
export async function checkConditionAtPlayhead(condition: string): Promise<EngineReplies['holds'] & { readonly refusal: string }> {
  try {
    return { ...(await engine.request('holds', { condition })), refusal: '' };
  } catch (error) {
    return { holds: false, warnings: [], refusal: error instanceof EngineLostError ? '' : errorMessageOf(error) };
  }
}

/**
 * Advances until the condition holds: at the selected speed if `watch` is set, otherwise immediately. Returns whether the condition was
 * reached.
 */
export async function runUntilCondition(condition: string, watch: boolean): Promise<boolean> {
  if (refuseDuringQuestion()) return false;
  dismissNotice('until');
  const speed = watch ? useRunState.getState().speed : null;
  try {
    const { reached } = await engine.request('run-until', { condition, speed });
    if (!reached && !offerAtEndOfOldRun()) await notifyNotReached(condition);
    return reached;
  } catch (error) {
    if (!(error instanceof EngineLostError))
      showNotice({ id: 'until', tone: 'error', title: 'Could not continue the run', text: errorMessageOf(error) });
    return false;
  }
}

async function notifyNotReached(condition: string): Promise<void> {
  const { frame } = useRunState.getState();
  const reason =
    frame === null || frame.violation === null || frame.wentOn === true
      ? 'The run was interrupted, or the condition did not hold within 100,000 events.'
      : `The run paused first, because ${violatedInvariantName(frame)} is violated. Run it again to go on.`;
  const { formatConditionText } = await import('../../../core/scenario/condition-syntax.ts');
  showNotice({ id: 'until', title: `“${formatConditionText(condition)}” was not reached`, text: reason });
}

/** Rules D1–D3: advances to the node's next write and crashes the node before the write is synced. */
export async function crashAtNextWrite(node: NodeId): Promise<void> {
  if (await runUntilCondition(`write ${spellNode(node)}`, false)) await crashNode(node);
}
