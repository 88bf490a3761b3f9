// A node on the stage: its name, role, ballot, a few log slots and its disk.
import { termTranslatorFor } from '../../../core/sim/terms.ts';
import {
  CARD_DIMENSIONS,
  PAUSED_BAR_Y,
  PAUSED_BAR_HEIGHT,
  nodeRoleLabel,
  showsAppliedIndex,
  nodeStatusLine,
  TIMEOUT_BAR_HEIGHT,
} from '../../../core/view/node-card.ts';
import type { CellFrame, NodeFrame } from '../../../core/view/frame.ts';
import type { CenteredBox, CardDetail } from '../../../core/view/stage-layout.ts';
import { summarizeNode, describeNodeFrame } from '../../../core/view/describe-stage.ts';
import { DiskBar } from './DiskBar.tsx';
import { MiniLog } from './MiniLog.tsx';
import { sceneElementRef, type StageScene } from './scene.ts';
import './node-card.css';

export interface NodeCardProps {
  readonly node: NodeFrame;
  readonly cells: readonly CellFrame[];
  readonly box: CenteredBox;
  readonly unit: number;
  readonly detail: CardDetail;
  readonly selected: boolean;
  readonly highlightedCommand: string;
  /** Whether all links to other nodes are cut. */
  readonly cutOff: boolean;
  /** Whether the node believes it leads although a higher ballot has taken over. */
  readonly deposed: boolean;
  /** Dims the card while a message between other nodes is hovered or selected. */
  readonly dimmed: boolean;
  /** Keeps the accessible name stable during playback. */
  readonly brief: boolean;
  readonly scene: StageScene;
}

export function NodeCard(props: NodeCardProps) {
  const { node, box, unit, detail, selected, cutOff, scene } = props;
  const m = CARD_DIMENSIONS[detail];
  const inner = box.w - 2 * m.pad * unit;
  return (
    <g
      className="stage-node"
      role="button"
      tabIndex={0}
      aria-pressed={selected}
      aria-label={props.brief ? summarizeNode(node) : describeNodeFrame(node)}
      data-card={node.id}
      data-node={node.id}
      data-status={node.status}
      data-role={node.role}
      data-deposed={props.deposed || undefined}
      data-membership={node.unaware === true ? 'removed' : node.membership}
      data-selected={selected || undefined}
      data-aside={props.dimmed || undefined}
      transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
      style={{ fontSize: `${unit}px` }}
    >
      <CardBackground box={box} unit={unit} node={node} />
      <g className="stage-node-inside">
        <Heading node={node} box={box} unit={unit} detail={detail} />
        <g transform={`translate(${m.pad * unit} 0)`}>
          {m.cell > 0 && (
            <g transform={`translate(0 ${m.cells * unit})`}>
              <MiniLog cells={props.cells} width={inner} height={m.cell * unit} highlightedCommand={props.highlightedCommand} />
            </g>
          )}
          <g transform={`translate(0 ${m.bar * unit})`}>
            <DiskBar node={node} width={inner} height={m.barHeight * unit} scene={scene} />
          </g>
          {m.cell > 0 && node.status !== 'paused' && (
            <Status node={node} width={inner} y={m.status * unit} brief={detail === 'medium'} cutOff={cutOff} />
          )}
        </g>
      </g>
      {node.timeout !== null && <TimeoutBar node={node} box={box} unit={unit} scene={scene} />}
      {node.status === 'paused' && <PausedBar box={box} unit={unit} detail={detail} />}
    </g>
  );
}

function CardBackground({ box, unit, node }: { readonly box: CenteredBox; readonly unit: number; readonly node: NodeFrame }) {
  const r = unit * 0.95;
  return (
    <>
      <rect
        className="stage-node-halo"
        x={-unit * 0.45}
        y={-unit * 0.45}
        width={box.w + unit * 0.9}
        height={box.h + unit * 0.9}
        rx={r + unit * 0.4}
      />
      <rect className="stage-node-ground" width={box.w} height={box.h} rx={r} />
      {node.role === 'candidate' && node.status === 'up' && <rect className="stage-node-candidate" width={box.w} height={box.h} rx={r} />}
    </>
  );
}

function Heading({
  node,
  box,
  unit,
  detail,
}: {
  readonly node: NodeFrame;
  readonly box: CenteredBox;
  readonly unit: number;
  readonly detail: CardDetail;
}) {
  const m = CARD_DIMENSIONS[detail];
  const { big } = m;
  const leads = node.role === 'leader' && node.status !== 'crashed';
  const nameWidth = big * unit * 1.32;
  const badge = nameWidth + unit * 0.8;
  return (
    <>
      {leads && (
        <rect
          className="stage-node-badge"
          x={m.pad * unit - unit * 0.4}
          y={m.name * unit - big * unit * 1.02}
          width={badge}
          height={big * unit * 1.36}
          rx={unit * 0.42}
        />
      )}
      <text className="stage-node-name" x={m.pad * unit} y={m.name * unit} style={{ fontSize: `${big}em` }}>
        n{node.id}
      </text>
      {detail === 'full' && (
        <text className="stage-node-role" x={m.pad * unit + nameWidth + unit * (leads ? 0.75 : 0.4)} y={m.name * unit - unit * 0.04}>
          {nodeRoleLabel(node)}
        </text>
      )}
      <BallotChip node={node} right={box.w - m.pad * unit} top={m.chip * unit} unit={unit} />
    </>
  );
}

/** The ballot that the node leads, campaigns for or has promised, in its owner's color. */
function BallotChip({
  node,
  right,
  top,
  unit,
}: {
  readonly node: NodeFrame;
  readonly right: number;
  readonly top: number;
  readonly unit: number;
}) {
  if (node.ballot === null) return null;
  const width = unit * (node.ballot.text.length * 0.6 + 0.95);
  return (
    <g className="stage-ballot" data-node={node.ballot.node} transform={`translate(${right - width} ${top})`}>
      <rect width={width} height={unit * 1.72} rx={unit * 0.86} />
      <text x={width / 2} y={unit * 1.2}>
        {node.ballot.text}
      </text>
    </g>
  );
}

interface StatusProps {
  readonly node: NodeFrame;
  readonly width: number;
  readonly y: number;
  readonly brief: boolean;
  readonly cutOff: boolean;
}

function Status({ node, width, y, brief, cutOff }: StatusProps) {
  const [text, tone] = nodeStatusLine(node, cutOff, brief);
  const applied = showsAppliedIndex(node, tone, brief);
  return (
    <>
      {!(brief && applied) && (
        <text className="stage-node-status" data-tone={tone} y={y}>
          {text}
        </text>
      )}
      {applied && (
        <text className="stage-node-status" x={brief ? 0 : width} y={y} textAnchor={brief ? 'start' : 'end'}>
          applied {node.appliedIndex}
        </text>
      )}
    </>
  );
}

/** Election timeout of a follower or candidate, drawn as a shrinking bar on the bottom edge. */
function TimeoutBar({
  node,
  box,
  unit,
  scene,
}: {
  readonly node: NodeFrame;
  readonly box: CenteredBox;
  readonly unit: number;
  readonly scene: StageScene;
}) {
  const inset = unit * 1.05;
  const height = unit * TIMEOUT_BAR_HEIGHT;
  const width = box.w - 2 * inset;
  return (
    <g className="stage-timeout" transform={`translate(${inset} ${box.h - height / 2})`}>
      <title>{node.role === 'candidate' ? termTranslatorFor(node)(CANDIDATE_TIMEOUT) : FOLLOWER_TIMEOUT}</title>
      <rect className="stage-timeout-hit" y={-unit * 0.5} width={width} height={unit} />
      <rect
        ref={sceneElementRef(scene, 'timeouts', node.id)}
        className="stage-timeout-left"
        width={width}
        height={height}
        rx={height / 2}
      />
    </g>
  );
}

const FOLLOWER_TIMEOUT = 'Its time-out: when this has run down and it has heard of no leader, it starts an election.';
const CANDIDATE_TIMEOUT =
  'Its time-out: when this has run down and too few have promised, it starts another election, with a higher ballot.';

function PausedBar({ box, unit, detail }: { readonly box: CenteredBox; readonly unit: number; readonly detail: CardDetail }) {
  const height = unit * PAUSED_BAR_HEIGHT;
  return (
    <g className="stage-paused" transform={`translate(0 ${unit * PAUSED_BAR_Y[detail]})`}>
      <rect x={-unit * 0.5} y={-height / 2} width={box.w + unit} height={height} rx={unit * 0.4} />
      <text x={box.w / 2} y={unit * 0.36}>
        paused
      </text>
    </g>
  );
}
