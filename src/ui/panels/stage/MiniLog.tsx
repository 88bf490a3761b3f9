// Shows the slots around the commit index as small cells, styled like the log grid but without text. Checkpointed slots merge into one
// folded shape.
import type { CellFrame } from '../../../core/view/frame.ts';

export interface MiniLogProps {
  readonly cells: readonly CellFrame[];
  readonly width: number;
  readonly height: number;
  readonly highlightedCommand: string;
}

const GAP_SHARE = 0.14;
/** Positions of the fold lines, as fractions of the shape's height. */
const FOLDS = [0.36, 0.64] as const;

export function MiniLog({ cells, width, height, highlightedCommand }: MiniLogProps) {
  const pitch = width / Math.max(1, cells.length);
  const w = pitch * (1 - GAP_SHARE);
  const radius = Math.min(w, height) * 0.24;
  const sign = Math.min(w, height) * 1.12;
  const folded = countCheckpointedCells(cells);
  return (
    <>
      {folded > 0 && <CheckpointShape width={(folded - 1) * pitch + w} height={height} radius={radius} />}
      {cells.slice(folded).map((c, i) => (
        <g
          key={i}
          className="stage-cell"
          data-state={c.state}
          data-node={c.ballot?.node}
          data-lit={(highlightedCommand !== '' && c.command === highlightedCommand) || undefined}
          transform={`translate(${(folded + i) * pitch} 0)`}
        >
          <rect width={w} height={height} rx={radius} />
          {c.noop && (
            <text x={w / 2} y={height / 2 + sign * 0.36} style={{ fontSize: `${sign}px` }}>
              ∅
            </text>
          )}
        </g>
      ))}
    </>
  );
}

/** Counts the leading cells that a checkpoint covers. */
export function countCheckpointedCells(cells: readonly CellFrame[]): number {
  const first = cells.findIndex((c) => c.state !== 'folded');
  return first < 0 ? cells.length : first;
}

function CheckpointShape({ width, height, radius }: { readonly width: number; readonly height: number; readonly radius: number }) {
  return (
    <g className="stage-folded">
      <rect width={width} height={height} rx={radius} />
      {FOLDS.map((y) => (
        <line key={y} x1={radius} x2={width - radius} y1={height * y} y2={height * y} />
      ))}
    </g>
  );
}
