import type { BoardView } from '../../../core/history/run-annotations.ts';

export const BOARD_VIEW_LABELS: Readonly<Record<BoardView, string>> = {
  both: 'Cluster and log',
  cluster: 'Cluster',
  log: 'Log',
  'space-time': 'Space–time diagram',
  chart: 'Chart',
};
