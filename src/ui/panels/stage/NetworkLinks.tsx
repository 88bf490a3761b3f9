// Draws the links between nodes. A link cut in both directions has a bar in the middle; a one-way cut has a bar and an arrow near the
// receiver.
import type { Address } from '../../../base/units.ts';
import { cutBarPosition } from '../../../core/view/flight-layout.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { CenteredBox, StageLayout } from '../../../core/view/stage-layout.ts';

export function NetworkLinks({ frame, layout, unit }: { readonly frame: Frame; readonly layout: StageLayout; readonly unit: number }) {
  const ids = frame.nodes.map((n) => n.id);
  const cut = new Set(frame.cuts.map(([a, b]) => `${a}>${b}`));
  const down = new Set(frame.nodes.filter((n) => n.status === 'crashed').map((n) => n.id));
  const pairs = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  return (
    <g className="stage-links" aria-hidden>
      {pairs.map(([a, b]) => (
        <Link
          key={`${a}-${b}`}
          name={`${a}-${b}`}
          from={layout.nodes.get(a)}
          to={layout.nodes.get(b)}
          unit={unit}
          cut={cutOf(cut, a, b)}
          down={down.has(a) || down.has(b)}
        />
      ))}
    </g>
  );
}

type Cut = 'none' | 'both' | 'there' | 'back';

function cutOf(cut: ReadonlySet<string>, a: Address, b: Address): Cut {
  const there = cut.has(`${a}>${b}`);
  const back = cut.has(`${b}>${a}`);
  return there && back ? 'both' : there ? 'there' : back ? 'back' : 'none';
}

interface LinkProps {
  /** Link ID for the context menu, such as `1-2`. */
  readonly name: string;
  readonly from: CenteredBox | undefined;
  readonly to: CenteredBox | undefined;
  readonly unit: number;
  readonly cut: Cut;
  readonly down: boolean;
}

function Link({ name, from, to, unit, cut, down }: LinkProps) {
  if (from === undefined || to === undefined) return null;
  return (
    <g data-cut={cut} data-down={down || undefined}>
      <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} />
      <path className="stage-link-hit" data-link={name} d={`M${from.x} ${from.y}L${to.x} ${to.y}`} />
      {cut !== 'none' && <CutBar from={cut === 'back' ? to : from} to={cut === 'back' ? from : to} unit={unit} oneWay={cut !== 'both'} />}
    </g>
  );
}

function CutBar({
  from,
  to,
  unit,
  oneWay,
}: {
  readonly from: CenteredBox;
  readonly to: CenteredBox;
  readonly unit: number;
  readonly oneWay: boolean;
}) {
  const { x, y } = cutBarPosition(from, to, oneWay);
  const angle = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const h = unit * 0.85;
  return (
    <g className="stage-cut" transform={`translate(${x} ${y}) rotate(${angle})`}>
      <line y1={-h} y2={h} />
      {oneWay && <path d={`M${-h * 1.5} ${-h * 0.55}L${-h * 0.55} 0L${-h * 1.5} ${h * 0.55}`} />}
    </g>
  );
}
