// Renders shapes as SVG elements.
import { memo, type SVGAttributes, type ReactNode } from 'react';
import { splitByColor, type ImageShape, type ShapeStyle } from '../../core/view/drawing/shapes.ts';

/** A group whose shapes are the same array as before is not rendered again. */
export const SvgShapes = memo(function SvgShapes({ shapes }: { readonly shapes: readonly ImageShape[] }) {
  return renderShapes(shapes);
});

/** Shapes have no IDs. Each is keyed by its position among those of its kind, so that one more shape does not replace all later elements. */
function renderShapes(shapes: readonly ImageShape[]): ReactNode {
  const counts = { path: 0, rect: 0, text: 0, group: 0 };
  return shapes.map((shape) => renderShape(shape, `${shape.kind} ${counts[shape.kind]++}`));
}

/** A browser prepares the font again for each new size. Rounding down keeps a fitted label inside its box. */
const roundFontSize = (size: number): number => Math.floor(size * 4) / 4;

function renderShape(s: ImageShape, key: string): ReactNode {
  switch (s.kind) {
    case 'path':
      return <path key={key} d={s.d} {...styleAttributes(s)} />;
    case 'rect':
      return <rect key={key} x={s.x} y={s.y} width={Math.max(0, s.w)} height={s.h} rx={s.r} {...styleAttributes(s)} />;
    case 'text':
      return (
        <text
          key={key}
          x={s.x}
          y={s.y}
          fontSize={roundFontSize(s.size)}
          fontWeight={s.weight}
          textAnchor={s.anchor}
          fill={s.fill}
          {...(s.halo !== undefined && { stroke: s.halo, strokeWidth: s.size * 0.36, strokeLinejoin: 'round', paintOrder: 'stroke' })}
        >
          {s.coloredRanges === undefined
            ? s.text
            : splitByColor(s).map(({ text, fill }, i) => (
                <tspan key={i} fill={fill}>
                  {text}
                </tspan>
              ))}
        </text>
      );
    case 'group': {
      const { clip } = s;
      const children = <SvgShapes shapes={s.shapes} />;
      const transform = `translate(${s.x} ${s.y})${s.scale === undefined ? '' : ` scale(${s.scale})`}`;
      return (
        <g key={key} transform={transform} opacity={s.opacity}>
          {clip === undefined ? (
            children
          ) : (
            <svg x={clip.x} y={clip.y} width={clip.w} height={clip.h} viewBox={`${clip.x} ${clip.y} ${clip.w} ${clip.h}`}>
              {children}
            </svg>
          )}
        </g>
      );
    }
  }
}

function styleAttributes({ fill = 'none', stroke, width, dash, round, opacity }: ShapeStyle): SVGAttributes<SVGElement> {
  const corner = round === true ? 'round' : undefined;
  return {
    fill,
    stroke,
    strokeWidth: width,
    strokeDasharray: dash?.join(' '),
    strokeLinecap: corner,
    strokeLinejoin: corner,
    opacity,
  } as const;
}
