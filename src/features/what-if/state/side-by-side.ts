// Opens the what-if dialog to replay the run's actions on the other protocol.
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

export function openProtocolWhatIf(): void {
  const isRaft = useRunState.getState().frame?.config.protocol === 'raft';
  useUiState.setState((c) => {
    c.whatIf = `protocol=${isRaft ? 'multi-paxos' : 'raft'}`;
    c.dialog = 'what-if';
  });
}
