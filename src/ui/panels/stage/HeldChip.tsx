// Chip below a node's card with the messages that wait for its disk sync. Like the tags, it is drawn above in-flight messages.
import { HELD_SHOWN, heldAsks, heldShape, heldText } from '../../../core/view/card.ts';
import type { NodeFrame } from '../../../core/view/frame.ts';
import type { Box } from '../../../core/view/layout.ts';
import { ballotColour, shapeOutline } from '../../../core/view/palette.ts';

export interface HeldChipProps {
  readonly node: NodeFrame;
  readonly box: Box;
  readonly unit: number;
  readonly words: boolean;
  /** Distance below the card's bottom edge, in layout units. */
  readonly drop: number;
}

export function HeldChip({ node, box, unit, words, drop }: HeldChipProps) {
  const { held, heldCount } = node.disk;
  const signs = held.slice(0, HELD_SHOWN);
  const text = heldText(held, heldCount, words);
  const width = unit * (0.9 + signs.length * 1.15 + text.length * 0.56);
  const x = box.x + box.w / 2 - width - unit * 0.7;
  const y = box.y + box.h / 2 + unit * drop;
  return (
    <g className="stage-held" data-tag-of={node.id} transform={`translate(${x} ${y})`} style={{ fontSize: `${unit}px` }}>
      <path className="stage-held-stem" d={`M${unit} ${-unit * drop}V${-unit * 0.95}M${width - unit} ${-unit * drop}V${-unit * 0.95}`} />
      <rect y={-unit * 0.95} width={width} height={unit * 1.9} rx={unit * 0.95} />
      {signs.map((h, i) => (
        <path
          key={i}
          transform={`translate(${unit * (0.95 + i * 1.15)} 0)`}
          d={shapeOutline(heldShape(h), unit * 0.42)}
          data-kind={heldAsks(h) ? 'question' : 'answer'}
          style={{ color: ballotColour(h.ballot) }}
        />
      ))}
      <text x={unit * (0.5 + signs.length * 1.15)} y={unit * 0.35}>
        {text}
      </text>
    </g>
  );
}
