// What a visitor can do after an opening story: three experiments, and the path through the lessons.
import type { Frame } from '../../../core/view/frame.ts';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { crashNode, restartNode } from '../../state/actions.ts';
import { DEFAULT_PROTOCOL } from '../../../core/sim/protocol-registry.ts';
import { protocolInfoOf } from '../../../core/sim/protocol-catalog.ts';

export function StoryEnding({ frame }: { readonly frame: Frame }) {
  const crashed = frame.nodes.find(({ status }) => status === 'crashed')!.id;
  const leader = frame.leader!.node;
  const isPaxos = (frame.config.protocol ?? DEFAULT_PROTOCOL) === DEFAULT_PROTOCOL;
  const other = protocolInfoOf({ protocol: isPaxos ? 'raft' : DEFAULT_PROTOCOL }).texts.title;
  return (
    <div className="story-ending" role="group" aria-label="What to try next">
      <Button needs="crashes" onClick={() => void restartNode(crashed)}>{`Restart n${crashed}: does it catch up?`}</Button>
      <Button needs="crashes" onClick={() => void crashNode(leader)}>{`Crash n${leader} too: is one node enough?`}</Button>
      <CommandButton command={isPaxos ? 'useRaft' : 'usePaxos'} label={`See the same story in ${other}`} />
      <CommandButton command="continuePath" label="Go on to the lessons" variant="primary" />
    </div>
  );
}
