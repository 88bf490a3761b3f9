import { describeNodeFrame, summarizeNode } from '../../../core/view/describe-stage.ts';
import type { NodeViewModel } from '../../../core/view/frame.ts';
import { drawNodeCard } from '../../../core/view/drawing/card-shapes.ts';
import type { ClusterDrawContext } from '../../../core/view/drawing/stage-context.ts';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { makeCardAnimationRefs, type ClusterRenderState } from './scene.ts';

interface NodeCardProps {
  readonly stage: ClusterDrawContext;
  readonly node: NodeViewModel;
  readonly selected: boolean;
  readonly highlightedCommand: string;
  /** Dims the card while a message between other nodes is hovered or selected. */
  readonly dimmed: boolean;
  /** Uses a short accessible name that stays stable during playback. */
  readonly brief: boolean;
  readonly scene: ClusterRenderState;
}

export function NodeCard({ stage, node, selected, highlightedCommand, dimmed, brief, scene }: NodeCardProps) {
  const box = stage.layout.nodes.get(node.id)!;
  return (
    <g
      className="stage-node"
      role="button"
      tabIndex={0}
      aria-pressed={selected}
      aria-label={brief ? summarizeNode(node) : describeNodeFrame(node)}
      data-card={node.id}
      data-status={node.status}
      data-role={node.role}
      data-aside={dimmed || undefined}
      transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
    >
      <SvgShapes shapes={drawNodeCard(stage, node, highlightedCommand)} animate={makeCardAnimationRefs(scene, node.id)} />
    </g>
  );
}
