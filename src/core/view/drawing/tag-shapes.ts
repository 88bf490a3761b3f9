// Draws the status tags on a node card's top edge and, below the card, the messages waiting for a disk sync. Both are layered above
// in-flight messages, so that a departing or arriving message does not cover them.
import { awaitingSyncOffset } from '../flight-layout.ts';
import type { NodeViewModel } from '../frame.ts';
import { checkpointProgress, formatMessagesAwaitingSync, heldMessageShape, isHeldRequest } from '../node-card.ts';
import { messageShapePath } from '../palette.ts';
import { findReadLease, fitNodeStatusTags, formatLeaseTag, STATUS_TAG_GAP, type NodeStatusTag } from '../tags.ts';
import { ballotColor } from './colors.ts';
import {
  makeGroupShape,
  lineShape,
  pathShape,
  progressBarShape,
  rectShape,
  textShape,
  type ImageShape,
  type ShapeStyle,
} from './shapes.ts';
import type { ClusterDrawContext } from './stage-context.ts';

/** Tag height and offset from the card's left edge, as multiples of the tag's font size. */
const TAG_HEIGHT = 1.45;
const TAGS_LEFT = 0.6;

export function drawNodeStatusTags(stage: ClusterDrawContext, node: NodeViewModel): ImageShape[] {
  const { nodes, unit, text, detail } = stage.layout;
  const box = nodes.get(node.id)!;
  // Status tags use the small font size, scaled up slightly on large node cards and down on small cards.
  const size = Math.max(Math.min(unit, text), unit * 0.82, 10);
  let x = box.x - box.w / 2 + TAGS_LEFT * size;
  return fitNodeStatusTags(node, detail, box.w / size - 2 * TAGS_LEFT).map((tag) => {
    const shape = makeGroupShape(x, box.y - box.h / 2 - size, drawTag(stage, node, tag, size), {
      description: tag.tooltip,
      className: 'stage-tag',
    });
    x += (tag.width + STATUS_TAG_GAP) * size;
    return shape;
  });
}

function drawTag({ t, c }: ClusterDrawContext, node: NodeViewModel, tag: NodeStatusTag, size: number): ImageShape[] {
  const [w, h] = [tag.width * size, TAG_HEIGHT * size];
  const color = { bad: c.bad, warn: c.warn, quiet: c.ink2 }[tag.tone];
  const shapes: ImageShape[] = [
    rectShape(0, 0, w, h, h / 2, { fill: tag.tone === 'bad' ? c.badSoft : c.raised, stroke: tag.tone === 'quiet' ? c.lineStrong : color }),
  ];
  if (tag.key === 'checkpoint') {
    const inset = size * 0.6;
    const progress = checkpointProgress(node, t);
    shapes.push(
      progressBarShape('checkpoint', progress, rectShape(inset, h - size * 0.26, w - 2 * inset, size * 0.2, 0, { fill: c.warn })),
    );
  }
  const lease = tag.moves === true ? findReadLease(node) : null;
  shapes.push(
    textShape(w / 2, h * 0.72, lease === null ? tag.text : formatLeaseTag(lease, t), size, color, {
      anchor: 'middle',
      ...(tag.tone === 'bad' && { weight: 600 }),
      ...(lease !== null && { animated: 'lease' }),
    }),
  );
  return shapes;
}

/** Maximum number of messages awaiting a disk sync that are drawn individually. */
const MAX_HELD_MESSAGES_SHOWN = 3;
/** Distance between the symbols of messages awaiting a disk sync, in layout units. */
const SYMBOL_PITCH = 1.15;

/** Draws the messages that wait for the node's disk sync. Returns no shapes if there are none. */
export function drawMessagesAwaitingSync({ layout, c }: ClusterDrawContext, node: NodeViewModel): ImageShape[] {
  const { held, heldCount } = node.disk;
  if (heldCount === 0) return [];
  const { unit } = layout;
  const box = layout.nodes.get(node.id)!;
  const drop = awaitingSyncOffset(box, layout) * unit;
  const shown = held.slice(0, MAX_HELD_MESSAGES_SHOWN);
  const label = formatMessagesAwaitingSync(held, heldCount, layout.detail === 'full');
  const width = unit * (0.9 + shown.length * SYMBOL_PITCH + label.length * 0.56);
  const r = unit * 0.95;
  const stem: ShapeStyle = { stroke: c.warn, width: 1.4, dash: [2, 2] };
  const symbols = shown.map((message, i) => {
    const color = ballotColor(c, message.ballot);
    const style = { fill: isHeldRequest(message) ? c.surface : color, stroke: color, width: 1.6 };
    return makeGroupShape(r + unit * i * SYMBOL_PITCH, 0, [pathShape(messageShapePath(heldMessageShape(message), unit * 0.42), style)]);
  });
  return [
    makeGroupShape(box.x + box.w / 2 - width - unit * 0.7, box.y + box.h / 2 + drop, [
      lineShape(unit, -drop, unit, -r, stem),
      lineShape(width - unit, -drop, width - unit, -r, stem),
      rectShape(0, -r, width, 2 * r, r, { ...stem, fill: c.raised, dash: [3.5, 2.5] }),
      ...symbols,
      textShape(unit * (0.5 + shown.length * SYMBOL_PITCH), unit * 0.35, label, unit, c.warn, { weight: 600 }),
    ]),
  ];
}
