// Says what to do when a run has no next step because it waits for the user, such as a run that starts from a table of logs.
import { isDirectedByHand } from '../../../core/sim/config/directed-run.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { requestElection, sendInputAndSettle } from '../../state/controls/actions.ts';
import { useInstructionPanel } from '../../state/feature-registry.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { suggestNextAction } from '../start/suggest.ts';

export function WaitingRunHint({ frame }: { readonly frame: Frame }) {
  const run = useRunState((s) => s.run);
  const hasPanel = useInstructionPanel() !== null;
  const canGoOn = useSequenceGuide(({ guide }) => guide?.hasNext !== undefined);
  const suggestion = run === null || canGoOn ? null : suggestNextAction(frame, run, true);
  if (suggestion === null) return null;
  const { act, label } = suggestion;
  const perform = act.kind === 'campaign' ? () => requestElection(act.node) : act.kind === 'deliver' ? () => sendInputAndSettle(act) : null;
  if (perform === null) return null;
  const hasPlayedScript = isDirectedByHand(frame.config) && modeOf(frame.config).hasLeader;
  const deliveryHint = hasPlayedScript
    ? 'Playback has ended. You can still deliver the remaining messages.'
    : 'Click a message to deliver it. Right-click or hold it for more.';
  return (
    <div className="explanation-hint">
      <p>{act.kind === 'campaign' ? 'No node acts until it gets a command, or you click it and start an election.' : deliveryHint}</p>
      {/* In an assignment or a lesson, the choice of node or message is the student's task. */}
      {!hasPanel && (
        <Button variant={hasPlayedScript ? 'plain' : 'primary'} onClick={() => void perform()}>
          {label}
        </Button>
      )}
    </div>
  );
}
