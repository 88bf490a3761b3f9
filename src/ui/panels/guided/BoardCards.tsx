// The cards behind the board: one for the cluster, and one for the log, the charts or the diagram beside it. The rule covers the second.
import { useState, type CSSProperties, type ReactNode } from 'react';
import { useMode } from '../../state/engine/run-mode.ts';
import { useUiState } from '../../state/ui-state.ts';
import { Board, type BoardProps, type BoardSplit } from './Board.tsx';
import { usePermission } from '../../state/page/permissions.ts';
import './board-cards.css';

interface BoardCardsProps extends Pick<BoardProps, 'canAsk' | 'ignoresStep'> {
  /** The step's rule, or null if it is closed. */
  readonly rule: ReactNode;
  /** The controls on the cards. */
  readonly children?: ReactNode;
}

export function BoardCards({ rule, children, ...boardProps }: BoardCardsProps) {
  const [split, setSplit] = useState<BoardSplit | null>(null);
  // The nodes of Paxos for one value can fill the board, so they make room for the rule instead.
  const viewWithRule = useMode().board === 'roles' ? 'cluster' : 'both';
  const controlsRun = usePermission('controlsRun');
  // A lesson for beginners omits the ballots, of which the records consist.
  const hasSwitch = useUiState((c) => !c.hidesBallots) && controlsRun && rule === null;
  const style = split === null ? undefined : ({ '--cluster-size': `${split.clusterSize}px` } as CSSProperties);
  return (
    <div className="board-cards" data-split={split?.side} style={style}>
      <div className="board-pane">
        <Board {...boardProps} {...(rule !== null && { view: viewWithRule })} hasSwitch={hasSwitch} onSplit={setSplit} />
        {rule !== null && <div className="guided-rule">{rule}</div>}
      </div>
      {children}
    </div>
  );
}
