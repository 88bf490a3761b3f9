// The stage draws the cluster as a ring of nodes with the messages between them. Its header names the leader, and a text alternative serves
// screen readers.
import { useMemo, useRef } from 'react';
import { Network } from 'lucide-react';
import { useRunState } from '../../state/run-state.ts';
import { latestFrame } from '../../state/frame-source.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { leaderSentence, sayDeposed, stageText } from '../../../core/view/stage-text.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { InTerms } from '../../kit/InTerms.tsx';
import { ContextMenu } from '../../kit/Menu.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { flowsReason } from './Flows.tsx';
import { Legend } from './Legend.tsx';
import { menuFor, targetOf } from './stage-menu.ts';
import { StagePicture } from './StagePicture.tsx';
import { sayOpening } from '../start/say-now.ts';
import { useStageSize } from './use-size.ts';
import './stage.css';
import './flights.css';

export function Stage() {
  const frame = useRunState((s) => s.frame);
  const reason = useRunState((s) => (s.frame === null ? '' : flowsReason(s.frame, s.playing, s.speed)));
  return (
    <Panel
      title="Cluster"
      note={frame === null ? undefined : <LeaderNote frame={frame} />}
      actions={reason === '' ? <Legend /> : <FlowNote reason={reason} />}
      flush
      className="stage"
    >
      {frame === null ? <Waiting /> : <StageBody frame={frame} />}
    </Panel>
  );
}

const FlowNote = ({ reason }: { readonly reason: string }) => (
  <p className="stage-flow-note" title={reason}>
    {reason}
  </p>
);

function LeaderNote({ frame }: { readonly frame: Frame }) {
  if (frame.leader === null) return <Candidates frame={frame} />;
  return (
    <span>
      n{frame.leader.node} <InTerms>leads ballot</InTerms>{' '}
      <b className="mono stage-note-ballot" data-node={frame.leader.ballot.node}>
        {frame.leader.ballot.text}
      </b>
      {sayDeposed(frame)}
    </span>
  );
}

/** A candidate's ballot is shown in its owner's color, like a leader's. */
function Candidates({ frame }: { readonly frame: Frame }) {
  const sentence = leaderSentence(frame);
  const ballot = frame.nodes.find((n) => n.role === 'candidate' && n.ballot !== null && sentence.includes(n.ballot.text))?.ballot;
  if (!ballot) return <span>{sentence}</span>;
  const [before, after] = sentence.split(ballot.text);
  return (
    <span>
      {before}
      <b className="mono stage-note-ballot" data-node={ballot.node}>
        {ballot.text}
      </b>
      {after}
    </span>
  );
}

function Waiting() {
  const opening = useRunState((s) => s.opening);
  const engine = useRunState((s) => s.engine);
  if (engine === 'stopped') return <EmptyState icon={Network} title="The engine is not running" />;
  const text = opening === null ? 'Its nodes read their disks.' : sayOpening(opening);
  return <EmptyState icon={Network} title="The cluster is starting" text={text} />;
}

/** The cluster drawing without the panel header, filling the available space. */
export function StageBody({ frame }: { readonly frame: Frame }) {
  const flows = useRunState((s) => flowsReason(frame, s.playing, s.speed) !== '');
  const ref = useRef<HTMLDivElement>(null);
  const size = useStageSize(ref);
  return (
    <ContextMenu itemsOf={(target) => menuFor(targetOf(target), latestFrame(), useRunState.getState().run?.readOnly === true)}>
      <div ref={ref} className="stage-body">
        {size !== null && size.width > 0 && size.height > 0 && <StagePicture frame={frame} size={size} flows={flows} />}
        <TextTwin frame={frame} />
      </div>
    </ContextMenu>
  );
}

function TextTwin({ frame }: { readonly frame: Frame }) {
  const sentences = useMemo(() => stageText(frame), [frame]);
  return (
    <ul className="unseen" aria-label="The stage in sentences">
      {sentences.map((s, i) => (
        <li key={i}>{s}</li>
      ))}
    </ul>
  );
}
