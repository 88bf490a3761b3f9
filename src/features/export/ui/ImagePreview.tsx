// Previews an image from the same shapes as the exported file.
import { useId } from 'react';
import type { ImageShape, PathShape, TextShape } from '../../../core/view/picture/shapes.ts';
import { IMAGE_FONT_FAMILY, IMAGE_MONO_FONT_FAMILY, type VectorImage } from '../../../core/view/picture/to-svg.ts';

interface ImagePreviewProps {
  readonly picture: VectorImage;
  /** CSS class that sets the preview's size. */
  readonly className?: string;
}

export function ImagePreview({ picture, className = 'export-preview' }: ImagePreviewProps) {
  const id = useId();
  return (
    <svg
      className={className}
      viewBox={`0 0 ${picture.width} ${picture.height}`}
      role="img"
      aria-labelledby={id}
      fontFamily={IMAGE_FONT_FAMILY}
    >
      <title id={id}>{picture.title}</title>
      <Shapes marks={picture.marks} />
    </svg>
  );
}

// Shapes have no IDs, so they are keyed by index. Any change redraws the whole image.
const Shapes = ({ marks }: { readonly marks: readonly ImageShape[] }) => marks.map((mark, i) => <SvgShape key={i} mark={mark} />);

function SvgShape({ mark }: { readonly mark: ImageShape }) {
  if (mark.kind === 'path') return <Path mark={mark} />;
  if (mark.kind === 'text') return <SvgText mark={mark} />;
  const { clip, scale = 1 } = mark;
  return (
    <g transform={`translate(${mark.x} ${mark.y}) scale(${scale})`} opacity={mark.opacity}>
      {clip === undefined ? (
        <Shapes marks={mark.marks} />
      ) : (
        <svg x={clip.x} y={clip.y} width={clip.w} height={clip.h} viewBox={`${clip.x} ${clip.y} ${clip.w} ${clip.h}`}>
          <Shapes marks={mark.marks} />
        </svg>
      )}
    </g>
  );
}

const Path = ({ mark }: { readonly mark: PathShape }) => (
  <path
    d={mark.d}
    fill={mark.fill ?? 'none'}
    stroke={mark.stroke}
    strokeWidth={mark.width}
    strokeDasharray={mark.dash?.join(' ')}
    strokeLinecap={mark.round === true ? 'round' : undefined}
    strokeLinejoin={mark.round === true ? 'round' : undefined}
    opacity={mark.opacity}
  />
);

const SvgText = ({ mark }: { readonly mark: TextShape }) => (
  <text
    x={mark.x}
    y={mark.y}
    fontSize={mark.size}
    fontWeight={mark.weight ?? 400}
    fontFamily={mark.mono === true ? IMAGE_MONO_FONT_FAMILY : undefined}
    textAnchor={mark.anchor}
    fill={mark.fill}
    stroke={mark.halo}
    strokeWidth={mark.halo === undefined ? undefined : mark.size * 0.36}
    strokeLinejoin="round"
    paintOrder="stroke"
  >
    {mark.text}
  </text>
);
