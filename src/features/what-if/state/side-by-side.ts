// “What if…” with the other protocol: the story of the run shown, on Multi-Paxos and on Raft.
import { useChoices } from '../../../ui/state/choices.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

export function openSideBySide(): void {
  const isRaft = useRunState.getState().frame?.config.protocol === 'raft';
  useChoices.setState((c) => {
    c.whatIf = `protocol=${isRaft ? 'multi-paxos' : 'raft'}`;
    c.dialog = 'what-if';
  });
}
