// Opens the what-if dialog to replay the run's actions on the other protocol.
import { useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

export function openSideBySide(): void {
  const isRaft = useRunState.getState().frame?.config.protocol === 'raft';
  useChoices.setState((c) => {
    c.whatIf = `protocol=${isRaft ? 'multi-paxos' : 'raft'}`;
    c.dialog = 'what-if';
  });
}
