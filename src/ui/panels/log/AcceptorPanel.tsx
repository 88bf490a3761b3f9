// Takes the log's place in Paxos for one value: each acceptor's promise and vote.
import type { ReactNode } from 'react';
import { Panel } from '../../kit/Panel.tsx';
import { useHiddenConclusions } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { TrafficBoard } from '../cluster/TrafficBoard.tsx';

export function AcceptorPanel({ heading }: { readonly heading: ReactNode }) {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const speed = useRunState((s) => s.speed);
  const hidden = useHiddenConclusions();
  return (
    <Panel title="Acceptors" heading={heading} flush className="cluster-panel">
      <div className="cluster-body">{frame !== null && <TrafficBoard {...{ frame, playing, speed, hidden }} view="log" />}</div>
    </Panel>
  );
}
