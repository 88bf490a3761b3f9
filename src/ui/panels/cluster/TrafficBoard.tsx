// The board without steps: a run's state at the playhead, with all its messages. All panels shows it.
import { useMemo, useRef, type ReactNode } from 'react';
import { type BoardHighlight, type BoardScene, type BoardTraffic } from '../../../core/view/board/board-scene.ts';
import { useBoardRenderer } from '../guided/use-board-renderer.ts';
import type { BoardCluster } from '../../../core/view/board/draw-cluster.ts';
import { explainMessageCounts } from '../../../core/view/board/draw-flows.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { useReducedMotion } from '../../kit/reduced-motion.ts';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { frameSource } from '../../state/engine/frame-source.ts';
import { useBoardSize } from '../guided/use-board-size.ts';
import { usePlayhead } from '../guided/Board.tsx';
import { BoardDescription } from '../guided/BoardDescription.tsx';
import '../guided/board.css';
import { withoutAnswers } from '../../../core/view/board/without-answers.ts';
import type { Conclusion } from '../../../core/history/question-conclusions.ts';

interface TrafficBoardProps extends Pick<BoardTraffic, 'command'>, Pick<BoardScene, 'pointedFlight' | 'repairs'> {
  readonly frame: Frame;
  readonly playing: boolean;
  readonly speed: number;
  readonly view?: 'cluster' | 'log';
  readonly highlight?: BoardHighlight | null;
  /** What an open question hides. */
  readonly hidden?: readonly Conclusion[] | null;
  /** Renders the buttons over the cluster. */
  readonly targets?: (frame: Frame, cluster: BoardCluster) => ReactNode;
}

export function TrafficBoard(props: TrafficBoardProps) {
  const { frame: published, playing, speed, view = 'cluster', highlight = null } = props;
  const { pointedFlight = null, repairs, command = '', hidden = null } = props;
  const ref = useRef<HTMLDivElement>(null);
  const size = useBoardSize(ref);
  const showsCounts = explainMessageCounts(published, playing, speed) !== '';
  // Counts and cells that changed on every animation frame would be unreadable.
  const { frame, timeMicros } = usePlayhead(published, playing && (showsCounts || view === 'log') ? null : frameSource);
  const traffic = { showsCounts, command, isMotionReduced: useReducedMotion() };
  const renderer = useBoardRenderer();
  const scene = { frame, timeMicros, step: null, highlight, traffic, pointedFlight, repairs, colors: CSS_THEME_COLORS };
  const drawing = size && renderer.drawBoardView(hidden === null ? scene : withoutAnswers(scene, hidden), view, size);
  const sentences = useMemo(() => {
    if (playing) return null;
    const still = {
      frame: published,
      timeMicros: published.at,
      step: null,
      traffic: { showsCounts: false },
      colors: CSS_THEME_COLORS,
    };
    return renderer.describeBoardView(hidden === null ? still : withoutAnswers(still, hidden), view);
  }, [renderer, published, hidden, view, playing]);
  return (
    <div ref={ref} className="board board-traffic">
      <svg className="board-picture notranslate" aria-hidden>
        {drawing && <SvgShapes shapes={drawing.shapes} />}
      </svg>
      {drawing?.cluster && props.targets?.(frame, drawing.cluster)}
      <BoardDescription sentences={sentences} />
    </div>
  );
}
