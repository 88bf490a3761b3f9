// Renders shapes as SVG elements. Styles are presentation attributes, so any CSS rule, such as a hover style, overrides them.
import type { ReactNode, RefCallback } from 'react';
import type { AnimatedCardPart, ImageShape, ShapeStyle } from '../../core/view/drawing/shapes.ts';

/** Returns a ref for animating a shape outside React. Progress bars with a ref render at full width and are then scaled. */
type AnimationRefs = (part: AnimatedCardPart) => RefCallback<SVGElement>;

export const SvgShapes = ({ shapes, animate }: { readonly shapes: readonly ImageShape[]; readonly animate?: AnimationRefs }): ReactNode =>
  renderShapes(shapes, animate);

// Shapes have no IDs, so they are keyed by index.
const renderShapes = (shapes: readonly ImageShape[], animate?: AnimationRefs): ReactNode =>
  shapes.map((s, i) => renderShape(s, i, animate));

function renderShape(s: ImageShape, key: number, animate?: AnimationRefs): ReactNode {
  switch (s.kind) {
    case 'path':
      return <path key={key} d={s.d} {...styleAttributes(s)} />;
    case 'rect': {
      const ref = s.animated && animate?.(s.animated);
      const width = Math.max(0, s.w * (ref === undefined ? (s.progress ?? 1) : 1));
      return (
        <rect
          key={key}
          ref={ref}
          x={s.x}
          y={s.y}
          width={width}
          height={s.h}
          rx={s.r}
          transform={ref && 'scale(0 1)'}
          {...styleAttributes(s)}
        />
      );
    }
    case 'text':
      return (
        <text
          key={key}
          ref={s.animated && animate?.(s.animated)}
          className={s.className}
          x={s.x}
          y={s.y}
          fontSize={s.size}
          fontWeight={s.weight}
          fontFamily={s.mono === true ? 'var(--mono)' : undefined}
          textAnchor={s.anchor}
          fill={s.fill}
          {...(s.halo !== undefined && { stroke: s.halo, strokeWidth: s.size * 0.36, strokeLinejoin: 'round', paintOrder: 'stroke' })}
        >
          {s.text}
        </text>
      );
    case 'group': {
      const { clip } = s;
      const children = renderShapes(s.shapes, animate);
      const transform = `translate(${s.x} ${s.y})${s.scale === undefined ? '' : ` scale(${s.scale})`}`;
      return (
        <g key={key} className={s.className} transform={transform} opacity={s.opacity}>
          {s.description !== undefined && <title>{s.description}</title>}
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

function styleAttributes({ className, fill = 'none', fillOpacity, stroke, strokeOpacity, width, dash, round, opacity }: ShapeStyle) {
  const corner = round === true ? 'round' : undefined;
  return {
    className,
    fill,
    fillOpacity,
    stroke,
    strokeOpacity,
    strokeWidth: width,
    strokeDasharray: dash?.join(' '),
    strokeLinecap: corner,
    strokeLinejoin: corner,
    opacity,
  } as const;
}
