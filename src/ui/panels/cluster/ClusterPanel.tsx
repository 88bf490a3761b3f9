// The Cluster panel of All panels: the board's cluster with all its messages. A click selects an item, and a right click opens its menu.
import type { PointerEvent } from 'react';
import { isClient } from '../../../base/index.ts';
import type { BoardHighlight } from '../../../core/view/board/board-scene.ts';
import { explainMessageCounts } from '../../../core/view/board/draw-flows.ts';
import { describeLeadership } from '../../../core/view/describe-cluster.ts';
import type { ClientViewModel, Frame } from '../../../core/view/frame.ts';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { ContextMenu } from '../../kit/Menu.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { selectItem, setHoveredCommand } from '../../state/controls/actions.ts';
import { latestSimFrame } from '../../state/engine/frame-source.ts';
import { useHiddenConclusions } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { BoardPlaceholder } from '../guided/Board.tsx';
import { BoardTargets } from '../guided/BoardTargets.tsx';
import { useBoardControls } from '../guided/use-board-controls.ts';
import { buildClusterContextMenu, findClusterClickTarget } from './cluster-menu.ts';
import { TrafficBoard } from './TrafficBoard.tsx';
import './cluster-panel.css';
import type { Conclusion } from '../../../core/history/question-conclusions.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

export function ClusterPanel() {
  const frame = useRunState((s) => s.frame);
  const reason = useRunState((s) => (s.frame === null ? '' : explainMessageCounts(s.frame, s.playing, s.speed)));
  const hidden = useHiddenConclusions();
  const actions = (
    <>
      <p className="cluster-counts-note" title={reason}>
        {reason}
      </p>
      <CommandButton command="legend" variant="quiet" size="sm" />
    </>
  );
  return (
    <Panel
      title="Cluster"
      note={
        frame === null || hidden?.includes(modeOf(frame.config).hasLeader ? 'quorums' : 'chosen') ? undefined : (
          <TranslatableText text={describeLeadership(frame)} />
        )
      }
      actions={actions}
      flush
      className="cluster-panel"
    >
      {frame === null ? <BoardPlaceholder /> : <ClusterBody frame={frame} hidden={hidden} />}
    </Panel>
  );
}

function ClusterBody({ frame, hidden }: { readonly frame: Frame; readonly hidden: readonly Conclusion[] | null }) {
  const playing = useRunState((s) => s.playing);
  const speed = useRunState((s) => s.speed);
  const lessonHighlight = useUiState((c) => (c.lessonHighlight?.panel === 'stage' ? c.lessonHighlight : null));
  const command = useUiState((c) => c.hoverCommand);
  const { repairs } = useBoardControls();
  const hovered = useUiState((c) => c.hoverFlight);
  const selected = useUiState((c) => (c.selection?.kind === 'flight' ? c.selection.flight : null));
  const pointed = frame.flights.find((f) => f.id === hovered) ?? frame.flights.find((f) => f.id === selected);
  const ends = pointed === undefined ? [] : [pointed.from, pointed.to];
  const senders = frame.clients.filter((c) => commandOf(c) === command).map((c) => c.id);
  const highlight: BoardHighlight = {
    nodes: lessonHighlight?.nodes ?? [],
    clients: [...(lessonHighlight?.clients ?? []), ...ends.filter(isClient), ...senders],
    slots: [],
  };
  return (
    <ContextMenu itemsOf={(target) => buildClusterContextMenu(findClusterClickTarget(target), latestSimFrame())}>
      <div
        className="cluster-body"
        role="presentation"
        onClick={(event) => (event.target as Element).closest('button') === null && selectItem(null)}
        onPointerMove={hoverTarget}
        onPointerOver={endStaleHover}
        onPointerLeave={() => setHoveredCommand('')}
      >
        <TrafficBoard
          {...{ frame, playing, speed, highlight, command, hidden, repairs }}
          pointedFlight={pointed?.id ?? null}
          targets={(shown, cluster) => <BoardTargets frame={shown} cluster={cluster} selectsOnClick />}
        />
      </div>
    </ContextMenu>
  );
}

const commandOf = ({ name, sequence }: ClientViewModel): string => `${name}#${sequence}`;

/** Lets all panels highlight the command of the message or client under the pointer. */
function hoverTarget(event: PointerEvent): void {
  const [target, frame] = [findClusterClickTarget(event.target), latestSimFrame()];
  const flight = frame?.flights.find((f) => target?.kind === 'flight' && f.id === target.flight);
  const client = frame?.clients.find((c) => target?.kind === 'client' && c.id === target.client && c.state !== 'idle');
  setHoveredCommand(flight?.command ?? (client === undefined ? '' : commandOf(client)), flight?.id ?? null);
}

/** A hover ends when its message moves on. A message that passes under a stationary pointer does not start one. */
function endStaleHover(event: PointerEvent): void {
  const target = findClusterClickTarget(event.target);
  if (target?.kind !== 'flight' || target.flight !== useUiState.getState().hoverFlight) setHoveredCommand('');
}
