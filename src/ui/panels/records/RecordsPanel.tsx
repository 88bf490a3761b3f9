// Takes the log's place in All panels: the records on each disk, without the cluster.
import { useMemo, useRef, type ReactNode } from 'react';
import type { BoardArea, BoardScene } from '../../../core/view/board/board-scene.ts';
import { withoutAnswers } from '../../../core/view/board/without-answers.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { describeRecords } from '../../../core/view/records/describe.ts';
import { drawBoardRecords } from '../../../core/view/records/draw.ts';
import { Panel } from '../../kit/Panel.tsx';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { useHiddenConclusions } from '../../state/lecture/open-question.ts';
import { useUiState } from '../../state/ui-state.ts';
import { highlightOf } from '../guided/Board.tsx';
import { BoardDescription } from '../guided/BoardDescription.tsx';
import { reserveCardControls } from '../guided/card-controls-room.ts';
import { useBoardSize } from '../guided/use-board-size.ts';
import { RecordControls } from './RecordControls.tsx';

export function RecordsPanel({ heading }: { readonly heading: ReactNode }) {
  const frame = useRunState((s) => s.frame);
  const ref = useRef<HTMLDivElement>(null);
  const size = useBoardSize(ref);
  const area = useMemo(() => size && { ...size, controls: reserveCardControls(size, false) }, [size]);
  return (
    <Panel title="Records" heading={heading} flush className="records-panel">
      <div className="log-scroll">
        <div ref={ref} className="board" style={{ '--log-nodes': frame?.nodes.length ?? 0 }}>
          {frame?.board?.records !== undefined && area !== null && <RecordsPicture frame={frame} area={area} />}
        </div>
      </div>
    </Panel>
  );
}

function RecordsPicture({ frame, area }: { readonly frame: Frame; readonly area: BoardArea }) {
  const hidden = useHiddenConclusions();
  const isPlaying = useRunState((s) => s.playing);
  const selection = useUiState((c) => c.selection);
  const lessonHighlight = useUiState((c) => c.lessonHighlight);
  const whole: BoardScene = {
    frame,
    step: frame.board?.step ?? null,
    timeMicros: frame.at,
    highlight: highlightOf({ lessonHighlight, selection }),
    selectedRecord: useUiState((c) => c.selectedRecord ?? undefined),
    colors: CSS_THEME_COLORS,
  };
  const scene = hidden === null ? whole : withoutAnswers(whole, hidden);
  const { shapes, records } = drawBoardRecords(scene, area);
  return (
    <>
      <svg className="board-picture notranslate" aria-hidden>
        <SvgShapes shapes={shapes} />
      </svg>
      <RecordControls layout={records} frame={frame} area={area} />
      <BoardDescription sentences={isPlaying ? null : describeRecords(scene)} />
    </>
  );
}
