// What a visitor can do at a summary: experiments that suit the cluster's state and, after the story, what to see next.
import { nodeName } from '../../../base/index.ts';
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { isBrokenOnPurpose } from '../../../core/sim/config/unsafe-config.ts';
import { modeOf, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { DEFAULT_PROTOCOL } from '../../../core/sim/protocol/protocol-registry.ts';
import { hasNetworkFault } from '../../../core/view/describe-cluster.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { findTransferAction } from '../../../core/view/transfer-suggestion.ts';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { crashNode, restartNode, sendSimInput, setNodeSyncLatency, takeCheckpoint } from '../../state/controls/actions.ts';
import { openBuiltInScenario } from '../../state/runs/open-run.ts';
import { useRunState, type Permissions } from '../../state/engine/run-state.ts';
import { runScript } from '../../state/controls/scripts.ts';
import { suggestNextAction } from '../start/suggest.ts';

interface Suggestion {
  readonly label: string;
  readonly needs: Permissions;
  readonly run: () => Promise<void>;
}

const MAX_SUGGESTIONS = 2;
const SLOW_SYNC_MICROS = 100_000;

async function writeWithSlowDisk(node: number): Promise<void> {
  await setNodeSyncLatency(node, SLOW_SYNC_MICROS);
  await runScript('send');
}

/** Applies while only the leader has a checkpoint. The restart that ends the sequence is a suggestion anyway. */
function listTransferSuggestions(frame: Frame): Suggestion[] {
  const [holder, other] = frame.nodes.filter(({ checkpoint }) => (checkpoint?.index ?? 0) > 0);
  const action = holder !== undefined && holder.id === frame.leader?.node && other === undefined ? findTransferAction(frame) : null;
  switch (action?.kind) {
    case 'crash':
      return [{ label: `Crash ${nodeName(action.node)}`, needs: 'crashes', run: () => crashNode(action.node) }];
    case 'write':
      return [{ label: `Write without ${nodeName(action.node)}`, needs: 'commands', run: () => runScript('send') }];
    case 'checkpoint':
      return [
        { label: `Take ${termsOf(frame.config).checkpoint.withArticle}`, needs: 'checkpoints', run: () => takeCheckpoint(holder!.id) },
      ];
    case 'restart':
    case undefined:
      return [];
  }
}

function listSuggestions(frame: Frame): Suggestion[] {
  const { nodes, config } = frame;
  const suggestions = listTransferSuggestions(frame);
  const crashed = nodes.find(({ status }) => status === 'crashed');
  if (crashed !== undefined)
    suggestions.push({ label: `Bring ${nodeName(crashed.id)} back`, needs: 'crashes', run: () => restartNode(crashed.id) });
  if (hasNetworkFault(frame)) suggestions.push({ label: 'Reconnect all', needs: 'partitions', run: () => sendSimInput({ kind: 'heal' }) });
  else if (nodes.length > 1) suggestions.push({ label: 'Cut off the leader', needs: 'partitions', run: () => runScript('partition') });
  const fast = nodes.findLast(
    ({ id, status }) => status === 'up' && (config.nodeSyncMicros[id - 1] ?? config.syncMicros) < SLOW_SYNC_MICROS,
  );
  if (fast !== undefined) suggestions.push({ label: 'Slow one disk', needs: 'commands', run: () => writeWithSlowDisk(fast.id) });
  suggestions.push({ label: 'Cut the power', needs: 'crashes', run: () => sendSimInput({ kind: 'power-failure', tears: true }) });
  return suggestions;
}

export function ThingsToTry({ frame }: { readonly frame: Frame }) {
  const run = useRunState((state) => state.run);
  const awaited = run && suggestNextAction(frame, run, true)?.act.kind;
  // The run waits for the user. `WaitingRunHint` offers that action, and leaves no room for more buttons.
  if (awaited === 'campaign' || awaited === 'deliver') return null;
  const isPaxos = frame.config.protocol === DEFAULT_PROTOCOL;
  const otherProtocol = termsOf({ protocol: isPaxos ? 'raft' : DEFAULT_PROTOCOL }).title;
  const { loadScenarioId } = modeOf(frame.config);
  const suggestions = isBrokenOnPurpose(frame.config) ? [] : listSuggestions(frame).slice(0, MAX_SUGGESTIONS);
  if (suggestions.length === 0 && frame.board?.story === undefined) return null;
  return (
    <div className="story-controls" data-watchable role="group" aria-label="What to try next">
      {suggestions.map(({ label, needs, run }) => (
        <Button key={label} needs={needs} onClick={() => void run()}>
          {label}
        </Button>
      ))}
      {frame.board?.story !== undefined && (
        <>
          {loadScenarioId !== undefined && (
            <Button onClick={() => void openBuiltInScenario(findBuiltInScenario(loadScenarioId)!)}>See it under load</Button>
          )}
          <CommandButton command={isPaxos ? 'useRaft' : 'usePaxos'} label={`See it in ${otherProtocol}`} />
          <CommandButton command="continuePath" label="Go on to the lessons" variant="primary" />
        </>
      )}
    </div>
  );
}
