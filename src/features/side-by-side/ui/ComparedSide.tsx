// One run of a comparison: its name, and its board with the differences outlined.
import { Hammer } from 'lucide-react';
import { useId, useRef, type ReactNode } from 'react';
import { PLACE_NAMES, type Arrangement, type ComparisonFrame } from '../../../core/compare/comparison.ts';
import { isBrokenOnPurpose } from '../../../core/sim/config/unsafe-config.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import { SvgShapes } from '../../../ui/kit/SvgShapes.tsx';
import { BoardDescription } from '../../../ui/panels/guided/BoardDescription.tsx';
import { useBoardRenderer } from '../../../ui/panels/guided/use-board-renderer.ts';
import { useBoardSize } from '../../../ui/panels/guided/use-board-size.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { buildSideScene, outlineDifferences } from './draw-side.ts';
import '../../../ui/panels/guided/board.css';

export type ComparedView = 'both' | 'cluster' | 'log';

/** A side has half of the page, where the board would otherwise choose smaller text. */
const MIN_TEXT_PIXELS = 12;

interface ComparedSideProps {
  readonly comparison: ComparisonFrame;
  readonly side: 0 | 1;
  readonly name: string;
  readonly arrangement: Arrangement;
  readonly view: ComparedView;
  /** Shown beside the name. */
  readonly children: ReactNode;
}

export function ComparedSide({ comparison, side, name, arrangement, view, children }: ComparedSideProps) {
  const headingId = useId();
  const ref = useRef<HTMLDivElement>(null);
  const size = useBoardSize(ref);
  const renderer = useBoardRenderer();
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const frame = comparison.frames[side];
  const isBroken = isBrokenOnPurpose(frame.config);
  const scene = { ...buildSideScene(comparison, side, CSS_THEME_COLORS), hidesBallots };
  const area = size && { minFontSize: MIN_TEXT_PIXELS, ...size, isStacked: arrangement === 'beside' };
  const drawing = area && renderer.drawBoardView(scene, view, area);
  return (
    <section className="compared-side" aria-labelledby={headingId}>
      <header data-broken={isBroken || undefined}>
        {isBroken && <Hammer className="kit-icon" role="img" aria-label="Broken on purpose" />}
        <h3 id={headingId} title={name}>
          {/* The captions name a side by its place, which a screen reader cannot tell from the layout. */}
          <span className="unseen">{PLACE_NAMES[arrangement][side]}: </span>
          {name}
        </h3>
        {children}
      </header>
      <div ref={ref} className="board">
        {drawing !== null && (
          <svg className="board-picture notranslate" aria-hidden>
            <SvgShapes shapes={drawing.shapes} />
            <g className="compared-outlines">
              <SvgShapes shapes={outlineDifferences(drawing, comparison.outlines[side], area!.fontSize, CSS_THEME_COLORS)} />
            </g>
          </svg>
        )}
        <BoardDescription sentences={renderer.describeBoardView(scene, 'both')} />
      </div>
    </section>
  );
}
