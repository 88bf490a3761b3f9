import type { EventNumber } from '../../../base/index.ts';
import { positionOf } from '../../../core/history/step-position.ts';
import { requestOrShowError } from '../controls/actions.ts';
import { engine } from '../engine/engine-client.ts';
import { selectBoardView } from '../page/board-view.ts';
import { useUiState } from '../ui-state.ts';
import { showStep } from './step-playback.ts';

/** Shows the records on the board, at the first substep of the recovery in this event. A recovery can also have only its whole step. */
export async function showRecovery(event: EventNumber): Promise<void> {
  const after = event + 1;
  const steps = await requestOrShowError('Could not show that step', () => engine.request('steps-between', { from: after, to: after }));
  if (steps === null) return;
  useUiState.setState({ view: 'guided', selection: null });
  selectBoardView('records');
  await showStep(positionOf(steps.find(({ substep }) => substep !== undefined) ?? { event: after, index: 0 }));
}
