// A node's disk as a bar: solid for synced records, hatched for unsynced ones. The painter animates the sync in progress over the hatched
// part.
import { diskBarSegments } from '../../../core/view/node-card.ts';
import type { NodeFrame } from '../../../core/view/frame.ts';
import { sceneElementRef, type StageScene } from './scene.ts';

export interface DiskBarProps {
  readonly node: NodeFrame;
  readonly width: number;
  readonly height: number;
  readonly scene: StageScene;
}

export function DiskBar({ node, width, height, scene }: DiskBarProps) {
  const { solid, written, covered } = diskBarSegments(node.disk);
  return (
    <g className="stage-disk">
      <rect className="stage-disk-ground" width={width} height={height} rx={height / 2} />
      {written > 0 && (
        <rect
          className="stage-disk-written"
          x={width * solid - height / 2}
          width={width * written + height / 2}
          height={height}
          rx={height / 2}
        />
      )}
      {covered > 0 && (
        <g transform={`translate(${width * solid - height / 2} 0)`}>
          <rect
            ref={sceneElementRef(scene, 'syncs', node.id)}
            className="stage-disk-sync"
            width={width * covered + height / 2}
            height={height}
            transform="scale(0 1)"
          />
        </g>
      )}
      <rect className="stage-disk-synced" width={width * solid} height={height} rx={height / 2} />
    </g>
  );
}
