import { BOARD_VIEWS, type BoardView } from '../../../core/history/run-annotations.ts';
import { isOneValueRun, useRunState } from '../../state/run-state.ts';

const LABELS: Readonly<Record<BoardView, string>> = {
  both: 'Cluster and log',
  cluster: 'Cluster',
  log: 'Log',
  'space-time': 'Space–time diagram',
  chart: 'Chart',
};

/** Paxos for one value has no chart, and draws `both` in its place. */
const ONE_VALUE_LABELS = { both: 'Nodes and diagram', cluster: 'Nodes', log: 'Acceptors', 'space-time': 'Space–time diagram' } as const;

/** Returns the views that the open run has, with their labels. */
export function useBoardViews(): readonly { readonly value: BoardView; readonly label: string }[] {
  const labels: Partial<Record<BoardView, string>> = useRunState(isOneValueRun) ? ONE_VALUE_LABELS : LABELS;
  return BOARD_VIEWS.flatMap((value) => (labels[value] === undefined ? [] : { value, label: labels[value] }));
}
