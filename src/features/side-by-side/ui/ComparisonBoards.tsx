// The parts of a comparison that both the page and the projector show: the outcome, the two boards and the caption.
import { TriangleAlert } from 'lucide-react';
import type { ReactNode } from 'react';
import { mapPair, type Arrangement, type ComparisonFrame, type Pair } from '../../../core/compare/comparison.ts';
import { findNameColors, type NameColors } from '../../../core/view/board/caption-colors.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import { FittedText } from '../../../ui/kit/FittedText.tsx';
import { useLayoutMode, usePhoneLayout } from '../../../ui/kit/layout-mode.ts';
import { ColoredText } from '../../../ui/panels/guided/ColoredText.tsx';
import type { ShownComparison } from '../state/shown-comparison.ts';
import { ComparedSide, type ComparedView } from './ComparedSide.tsx';
import './comparison.css';

export function useArrangement(): Arrangement {
  const [mode, shape] = [useLayoutMode(), usePhoneLayout()];
  return mode === 'tablet' || (mode === 'phone' && shape !== 'lying') ? 'stacked' : 'beside';
}

/** `children` follow the verdict's first sentence. */
export function ComparisonOutcome({ shown, children }: { readonly shown: ShownComparison; readonly children?: ReactNode }) {
  const { verdict: [outcome] = [], warnings = [] } = shown;
  return (
    <div className="comparison-outcome">
      {outcome !== undefined && (
        <p>
          <b>Outcome: </b>
          {outcome} {children}
        </p>
      )}
      {warnings.length > 0 && (
        <p className="comparison-warning">
          <TriangleAlert className="kit-icon" role="img" aria-label="Warning" />
          <span>{warnings.join(' ')}</span>
        </p>
      )}
    </div>
  );
}

interface ComparisonBoardsProps {
  readonly shown: ShownComparison;
  readonly view: ComparedView;
  /** Shown beside the names. */
  readonly buttons?: Pair<ReactNode>;
}

export function ComparisonBoards({ shown: { frame, names }, view, buttons }: ComparisonBoardsProps) {
  const arrangement = useArrangement();
  return (
    <div className="comparison-boards" data-arrangement={arrangement}>
      {([0, 1] as const).map((side) => (
        <ComparedSide key={side} comparison={frame} name={names[side]} {...{ side, arrangement, view }}>
          {buttons?.[side]}
        </ComparedSide>
      ))}
    </div>
  );
}

/** A caption speaks of both sides, so a name gets no color that is wrong for one of them, such as the red of a node that only one has lost. */
function findSharedColors({ frames }: ComparisonFrame): NameColors {
  const sides = mapPair(frames, (frame) => findNameColors(frame.board!.step?.claims ?? [], frame, CSS_THEME_COLORS));
  const suits = (own: string | undefined, color: string): boolean => (own === undefined ? color !== CSS_THEME_COLORS.bad : own === color);
  return new Map([...sides[0], ...sides[1]].filter(([name, color]) => sides.every((side) => suits(side.get(name), color))));
}

export function ComparisonCaption({ frame }: { readonly frame: ComparisonFrame }) {
  const { headline, detail } = frame.captions[useArrangement()];
  const colors = findSharedColors(frame);
  return (
    <section className="comparison-caption" aria-label="The difference">
      <FittedText>
        <h3>
          <ColoredText text={headline} colors={colors} />
        </h3>
        <p>
          <ColoredText text={detail} colors={colors} />
        </p>
      </FittedText>
    </section>
  );
}
