// The background of the cluster. Dragging a line across it previews a partition, and releasing the pointer applies it.
import { useEffect, useState, type PointerEvent, type ReactNode } from 'react';
import { formatNodeList } from '../../../base/index.ts';
import type { BoardCluster } from '../../../core/view/board/draw-cluster.ts';
import { splitNodesByLine, type Segment } from '../../../core/view/board/partition-line.ts';
import type { Point } from '../../../core/view/drawing/shapes.ts';
import { sendSimInput } from '../../state/controls/actions.ts';
import { useLockReason } from '../../state/controls/locks.ts';
import './partition-surface.css';

/** A shorter drag is an imprecise click. */
const MIN_LINE_PIXELS = 30;
const HALO_PIXELS = 6;

interface PartitionSurfaceProps {
  readonly cluster: BoardCluster;
  /** SVG elements on which a line can also start. */
  readonly children?: ReactNode;
}

function pointOf({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const { left, top } = currentTarget.getBoundingClientRect();
  return { x: clientX - left, y: clientY - top };
}

const isLongEnough = ([from, to]: Segment): boolean => Math.hypot(to.x - from.x, to.y - from.y) >= MIN_LINE_PIXELS;

export function PartitionSurface({ cluster: { cards, layout }, children }: PartitionSurfaceProps) {
  const isEnabled = useLockReason('partitions') === undefined && cards.has(2);
  const [line, setLine] = useState<Segment | null>(null);
  const isDrawing = line !== null;
  useEffect(() => {
    if (!isDrawing) return undefined;
    const cancelOnEscape = ({ key }: KeyboardEvent): void => {
      if (key === 'Escape') setLine(null);
    };
    window.addEventListener('keydown', cancelOnEscape, true);
    return () => window.removeEventListener('keydown', cancelOnEscape, true);
  }, [isDrawing]);

  const start = (event: PointerEvent): void => {
    if (!isEnabled || event.button !== 0 || !event.isPrimary) return;
    (event.target as Element).setPointerCapture(event.pointerId);
    setLine([pointOf(event), pointOf(event)]);
  };
  const finish = (event: PointerEvent): void => {
    if (line === null) return;
    const drawn: Segment = [line[0], pointOf(event)];
    const groups = isLongEnough(drawn) ? splitNodesByLine(cards, drawn) : null;
    setLine(null);
    if (groups !== null) void sendSimInput({ kind: 'partition', groups });
  };
  const isVisible = line !== null && isLongEnough(line);
  const groups = isVisible ? splitNodesByLine(cards, line) : null;
  return (
    <div
      className="partition-surface"
      style={{ width: layout.width, height: layout.height }}
      data-enabled={isEnabled || undefined}
      title={isEnabled ? 'Drag a line between the nodes to partition them.' : undefined}
      aria-hidden
    >
      <svg
        onPointerDown={start}
        onPointerMove={(event) => line !== null && setLine([line[0], pointOf(event)])}
        onPointerUp={finish}
        onPointerCancel={() => setLine(null)}
      >
        {children}
        {groups?.[0]!.map((node) => {
          const { x, y, w } = cards.get(node)!;
          return <circle key={node} cx={x} cy={y} r={w / 2 + HALO_PIXELS} />;
        })}
        {isVisible && <line x1={line[0].x} y1={line[0].y} x2={line[1].x} y2={line[1].y} />}
      </svg>
      {isVisible && <p>{groups === null ? 'Draw the line between the nodes' : `Release to cut off ${formatNodeList(groups[0]!)}`}</p>}
    </div>
  );
}
