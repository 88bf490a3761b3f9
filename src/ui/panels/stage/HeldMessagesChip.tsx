// Chip below a node's card with the messages that wait for its disk sync. Like the tags, it is drawn above in-flight messages.
import { MAX_HELD_MESSAGES_SHOWN, isHeldRequest, heldMessageShape, formatHeldMessages } from '../../../core/view/node-card.ts';
import type { NodeFrame } from '../../../core/view/frame.ts';
import type { CenteredBox } from '../../../core/view/stage-layout.ts';
import { ballotCssColor, flightShapePath } from '../../../core/view/palette.ts';

export interface HeldMessagesChipProps {
  readonly node: NodeFrame;
  readonly box: CenteredBox;
  readonly unit: number;
  readonly verbose: boolean;
  /** Distance below the card's bottom edge, in layout units. */
  readonly offset: number;
}

export function HeldMessagesChip({ node, box, unit, verbose, offset }: HeldMessagesChipProps) {
  const { held, heldCount } = node.disk;
  const signs = held.slice(0, MAX_HELD_MESSAGES_SHOWN);
  const text = formatHeldMessages(held, heldCount, verbose);
  const width = unit * (0.9 + signs.length * 1.15 + text.length * 0.56);
  const x = box.x + box.w / 2 - width - unit * 0.7;
  const y = box.y + box.h / 2 + unit * offset;
  return (
    <g className="stage-held" data-tag-of={node.id} transform={`translate(${x} ${y})`} style={{ fontSize: `${unit}px` }}>
      <path
        className="stage-held-stem"
        d={`M${unit} ${-unit * offset}V${-unit * 0.95}M${width - unit} ${-unit * offset}V${-unit * 0.95}`}
      />
      <rect y={-unit * 0.95} width={width} height={unit * 1.9} rx={unit * 0.95} />
      {signs.map((h, i) => (
        <path
          key={i}
          transform={`translate(${unit * (0.95 + i * 1.15)} 0)`}
          d={flightShapePath(heldMessageShape(h), unit * 0.42)}
          data-kind={isHeldRequest(h) ? 'question' : 'answer'}
          style={{ color: ballotCssColor(h.ballot) }}
        />
      ))}
      <text x={unit * (0.5 + signs.length * 1.15)} y={unit * 0.35}>
        {text}
      </text>
    </g>
  );
}
