import { describeClientFrame } from '../../../core/view/describe-stage.ts';
import { isUnrelatedToHoveredMessage } from '../../../core/view/flight-layout.ts';
import type { MessageViewModel } from '../../../core/view/frame.ts';
import { drawClientCard, drawClientOverflow, visibleClients } from '../../../core/view/drawing/client-shapes.ts';
import type { ClusterDrawContext } from '../../../core/view/drawing/stage-context.ts';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { makeCardAnimationRefs, type ClusterRenderState } from './scene.ts';

interface StageClientsProps {
  readonly stage: ClusterDrawContext;
  readonly selected: number | null;
  readonly highlightedCommand: string;
  /** The hovered or selected message. */
  readonly activeFlight: MessageViewModel | null;
  /** Keeps accessible names stable during playback by omitting times. */
  readonly brief: boolean;
  readonly scene: ClusterRenderState;
}

export function StageClients({ stage, selected, highlightedCommand, activeFlight, brief, scene }: StageClientsProps) {
  return (
    <g role="group" aria-label="Clients">
      {visibleClients(stage).map((group, i) => {
        const { client, shown } = group;
        const box = stage.layout.clients[i]!;
        return (
          <g
            key={client}
            className="stage-client"
            role="button"
            tabIndex={0}
            aria-pressed={selected === client}
            aria-label={describeClientFrame(shown, brief ? null : stage.t)}
            data-client={client}
            data-lit={highlightedCommand === `${shown.name}#${shown.sequence}` || undefined}
            data-aside={isUnrelatedToHoveredMessage(activeFlight, client) || undefined}
            transform={`translate(${box.x - box.w / 2} ${box.y - box.h / 2})`}
          >
            <SvgShapes shapes={drawClientCard(stage, group, box)} animate={makeCardAnimationRefs(scene, shown.session)} />
          </g>
        );
      })}
      <SvgShapes shapes={drawClientOverflow(stage)} />
    </g>
  );
}
