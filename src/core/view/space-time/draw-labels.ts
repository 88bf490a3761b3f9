// Draws the placed labels of the space-time diagram, on top of all lines and icons.
import { ballotColor, nodeColor } from '../drawing/colors.ts';
import { boxesOverlap, type TextBox } from '../drawing/text-box.ts';
import type { DrawingPen, PenTextStyle } from '../pen.ts';
import { drawSlotBox } from './draw-lanes.ts';
import { MAX_LABELED_FLIGHTS, PLAYHEAD_GAP, type DiagramLabel } from './labels.ts';
import { highlightAlpha, FUTURE_OVERLAY_ALPHA, type DiagramScene, type DiagramTimeAxis } from './scene.ts';

export function drawDiagramLabels(pen: DrawingPen, scene: DiagramScene, axis: DiagramTimeAxis): void {
  const size = scene.layout.unit;
  for (const label of findVisibleLabels(scene, axis)) {
    const { left, right, top, bottom } = label.box;
    const style = styleOf(scene, label);
    if (label.kind === 'slots') drawSlotBox(pen, scene, label.event, label.box, style.alpha ?? 1);
    pen.text((left + right) / 2, (top + bottom) / 2 + size * 0.3, label.text, { size, anchor: 'middle', ...style });
  }
}

/** Returns the labels to draw, with their boxes in the coordinates of the viewport. */
export function findVisibleLabels(scene: DiagramScene, axis: DiagramTimeAxis): DiagramLabel[] {
  const { labels, layout, highlight, heartbeats, data, now } = scene;
  const isCrowded =
    data.flights.filter((f) => f.shape !== 'heartbeat' && f.endsAt >= axis.from && f.sentAt <= axis.to).length > MAX_LABELED_FLIGHTS;
  const isShown = (label: DiagramLabel): boolean => {
    if (label.kind !== 'message') return label.kind !== 'held' || !(highlight.any || isCrowded);
    if (highlight.any) return highlight.flights.has(label.flight.id);
    return (label.isKey || !isCrowded) && (heartbeats || label.flight.shape !== 'heartbeat');
  };
  const [origin, playhead, gap] = [axis.x(0), axis.x(now), layout.unit * PLAYHEAD_GAP];
  const inView = labels
    .filter((label) => origin + label.box.right > layout.gutter && origin + label.box.left < layout.width && isShown(label))
    .map((label) => ({ ...label, box: shiftBox(label.box, origin) }));
  const crossesPlayhead = ({ kind, box }: DiagramLabel): boolean =>
    kind === 'message' && box.left < playhead + gap && box.right > playhead - gap;
  const visible = inView.filter((label) => !crossesPlayhead(label));
  // A label that crosses the playhead moves to the side on which its center lies, and is hidden if it has no room there.
  for (const label of inView.filter(crossesPlayhead)) {
    const { left, right } = label.box;
    const box = shiftBox(label.box, left + right < 2 * playhead ? playhead - gap - right : playhead + gap - left);
    if (!visible.some((other) => boxesOverlap(box, other.box, 2))) visible.push({ ...label, box });
  }
  return visible;
}

const shiftBox = (box: TextBox, dx: number): TextBox => ({ ...box, left: box.left + dx, right: box.right + dx });

function styleOf({ colors, highlight, selection, now }: DiagramScene, label: DiagramLabel): Omit<PenTextStyle, 'size'> {
  const halo = colors.surface;
  const isFuture = label.at > now;
  const alphaOf = (isHighlighted: boolean): number => highlightAlpha(highlight, isHighlighted) * (isFuture ? 1 - FUTURE_OVERLAY_ALPHA : 1);
  switch (label.kind) {
    case 'message': {
      // A future message has a muted color, because dimming would make its label unreadable.
      const fill = isFuture ? colors.ink3 : ballotColor(colors, label.flight.ballot);
      return { fill, weight: highlight.flights.has(label.flight.id) ? 600 : 500, halo };
    }
    case 'election':
      return {
        fill: nodeColor(colors, label.event.ballot!.node),
        weight: 600,
        halo,
        alpha: alphaOf(highlight.events.has(label.event.event)),
      };
    case 'ballot':
      return { fill: nodeColor(colors, label.node), weight: 600, halo, alpha: alphaOf(true) * (highlight.any ? 0.6 : 1) };
    case 'held':
      return { fill: colors.ink3, halo, alpha: alphaOf(true) };
    case 'slots': {
      const { event, learned = [] } = label.event;
      const alpha = alphaOf(highlight.events.has(event) || learned.some(({ slot }) => slot === selection.slot));
      return { fill: learned.some(({ applied }) => applied) ? colors.onNode : colors.ink, weight: 600, alpha };
    }
  }
}
