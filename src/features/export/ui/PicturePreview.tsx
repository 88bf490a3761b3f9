// Previews an image from the same shapes as the exported file.
import { useId } from 'react';
import type { Mark, PathMark, TextMark } from '../../../core/view/picture/marks.ts';
import { FONT, MONO, type SvgFile } from '../../../core/view/picture/to-svg.ts';

interface Shown {
  readonly picture: SvgFile;
  /** CSS class that sets the preview's size. */
  readonly look?: string;
}

export function PicturePreview({ picture, look = 'export-preview' }: Shown) {
  const id = useId();
  return (
    <svg className={look} viewBox={`0 0 ${picture.width} ${picture.height}`} role="img" aria-labelledby={id} fontFamily={FONT}>
      <title id={id}>{picture.title}</title>
      <Marks marks={picture.marks} />
    </svg>
  );
}

// Shapes have no IDs, so they are keyed by index. Any change redraws the whole image.
const Marks = ({ marks }: { readonly marks: readonly Mark[] }) => marks.map((mark, i) => <OneMark key={i} mark={mark} />);

function OneMark({ mark }: { readonly mark: Mark }) {
  if (mark.kind === 'path') return <Path mark={mark} />;
  if (mark.kind === 'text') return <Words mark={mark} />;
  const { clip, scale = 1 } = mark;
  return (
    <g transform={`translate(${mark.x} ${mark.y}) scale(${scale})`} opacity={mark.opacity}>
      {clip === undefined ? (
        <Marks marks={mark.marks} />
      ) : (
        <svg x={clip.x} y={clip.y} width={clip.w} height={clip.h} viewBox={`${clip.x} ${clip.y} ${clip.w} ${clip.h}`}>
          <Marks marks={mark.marks} />
        </svg>
      )}
    </g>
  );
}

const Path = ({ mark }: { readonly mark: PathMark }) => (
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

const Words = ({ mark }: { readonly mark: TextMark }) => (
  <text
    x={mark.x}
    y={mark.y}
    fontSize={mark.size}
    fontWeight={mark.weight ?? 400}
    fontFamily={mark.mono === true ? MONO : undefined}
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
