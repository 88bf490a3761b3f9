// Status tags on the top edge of a node's card, for its disk, membership, checkpoint, processor and lease.
import type { NodeFrame } from '../../../core/view/frame.ts';
import type { CenteredBox, CardDetail } from '../../../core/view/stage-layout.ts';
import { sceneElementRef, type StageScene } from './scene.ts';
import { TAG_GAP, TAG_HEIGHT, fitNodeTags, type NodeTag } from '../../../core/view/tags.ts';

export interface NodeTagsProps {
  readonly node: NodeFrame;
  readonly box: CenteredBox;
  /** Font size of the tags. */
  readonly unit: number;
  readonly detail: CardDetail;
  readonly scene: StageScene;
}

/** Offsets from the card's left and top edges, in layout units. */
const LEFT = 0.6;
const ABOVE = 1;

export function NodeTags({ node, box, unit, detail, scene }: NodeTagsProps) {
  const tags = fitNodeTags(node, detail, box.w / unit - 2 * LEFT);
  const lefts = tags.map((_, i) => tags.slice(0, i).reduce((x, t) => x + t.width + TAG_GAP, LEFT));
  const [left, top] = [box.x - box.w / 2, box.y - box.h / 2 - ABOVE * unit];
  return tags.map((t, i) => (
    <g
      key={t.key}
      className="stage-tag"
      style={{ fontSize: `${unit}px` }}
      data-tone={t.tone}
      data-tag-of={node.id}
      transform={`translate(${left + lefts[i]! * unit} ${top})`}
    >
      <title>{t.says}</title>
      <rect className="stage-tag-ground" width={t.width * unit} height={TAG_HEIGHT * unit} rx={(TAG_HEIGHT * unit) / 2} />
      {t.key === 'checkpoint' && <CheckpointProgress node={node.id} width={t.width * unit} unit={unit} scene={scene} />}
      <TagText tag={t} node={node.id} unit={unit} moves={t.moves === true} scene={scene} />
    </g>
  ));
}

/** Checkpoint serialization progress. The painter animates its width. */
function CheckpointProgress({
  node,
  width,
  unit,
  scene,
}: {
  readonly node: number;
  readonly width: number;
  readonly unit: number;
  readonly scene: StageScene;
}) {
  const inset = 0.6 * unit;
  return (
    <g transform={`translate(${inset} ${(TAG_HEIGHT - 0.26) * unit})`}>
      <rect
        ref={sceneElementRef(scene, 'checkpoints', node)}
        className="stage-tag-progress"
        width={width - 2 * inset}
        height={0.2 * unit}
        transform="scale(0 1)"
      />
    </g>
  );
}

interface TagTextProps {
  readonly tag: NodeTag;
  readonly node: number;
  readonly unit: number;
  /** Whether the painter updates the text instead of React. */
  readonly moves: boolean;
  readonly scene: StageScene;
}

function TagText({ tag, node, unit, moves, scene }: TagTextProps) {
  const x = (tag.width * unit) / 2;
  const y = TAG_HEIGHT * unit * 0.72;
  if (!moves)
    return (
      <text x={x} y={y}>
        {tag.text}
      </text>
    );
  return <text x={x} y={y} ref={sceneElementRef(scene, 'leases', node)} />;
}
