// The board: a large drawing of the cluster, the log, the space-time diagram or the load. Nodes and named messages open their menus.
import { Network } from 'lucide-react';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Micros } from '../../../base/units.ts';
import type { BoardView } from '../../../core/history/run-annotations.ts';
import type { BoardArea, BoardHighlight, BoardScene } from '../../../core/view/board/board-scene.ts';
import type { BoardDrawing } from '../../../core/view/board/draw-board.ts';
import { sceneDuringMotion } from '../../../core/view/board/motion.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { useHasPainted } from '../../kit/use-has-painted.ts';
import { KeepLast } from '../../kit/KeepLast.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { useReducedMotion } from '../../kit/reduced-motion.ts';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { frameSource, type FrameSource } from '../../state/engine/frame-source.ts';
import { useHiddenConclusions } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { finishMotion, useStepMotion, type PlayingMotion } from '../../state/playback/step-motion.ts';
import { useUiState, type UiState } from '../../state/ui-state.ts';
import { useWhyQuestion, type OpenQuestion } from '../../state/controls/why-question.ts';
import { describeOpeningProgress } from '../start/describe-status.ts';
import { BoardDescription } from './BoardDescription.tsx';
import { placeSwitch, reserveCardControls } from './card-controls-room.ts';
import { useBoardControls } from './use-board-controls.ts';
import { useBoardRenderer } from './use-board-renderer.ts';
import { useBoardSize } from './use-board-size.ts';
import { usePlayedMoves } from './use-played-moves.ts';
import { useStreamTime } from './use-stream-time.ts';
import './board.css';
import { withoutAnswers } from '../../../core/view/board/without-answers.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { secondStageComponent } from '../load-second-stage.ts';

const BoardTargets = secondStageComponent((stage) => stage.BoardTargets);
const LogTargets = secondStageComponent((stage) => stage.LogTargets);
const DiskTargets = secondStageComponent((stage) => stage.DiskTargets);
const DiskViewSwitch = secondStageComponent((stage) => stage.DiskViewSwitch);
const RecordControls = secondStageComponent((stage) => stage.RecordControls);

/** How a board with two parts is divided. */
export interface BoardSplit {
  /** Where the cluster is, relative to the other part. */
  readonly side: 'beside' | 'above';
  /** The cluster's width or height, in pixels. */
  readonly clusterSize: number;
}

export interface BoardProps {
  /** The view to draw, such as the cluster or the log. Defaults to the view of the current frame. */
  readonly view?: BoardView;
  /** Draws the plain state even if the frame is at a step. */
  readonly ignoresStep?: boolean;
  /** Offers "Why?" on cells, nodes and clients. The explanation card must be shown too. */
  readonly canAsk?: boolean;
  /** Offers the switch between the slots and the records. */
  readonly hasSwitch?: boolean;
  /** Receives null if the board has one part. */
  readonly onSplit?: (split: BoardSplit | null) => void;
}

export function Board(props: BoardProps) {
  const frame = useRunState((s) => s.frame);
  const ref = useRef<HTMLDivElement>(null);
  // The size is known before the first frame arrives, so that frame is drawn in one render.
  const measured = useBoardSize(ref);
  const { hasSwitch = false } = props;
  const size = useMemo(() => measured && { ...measured, controls: reserveCardControls(measured, hasSwitch) }, [measured, hasSwitch]);
  const view = props.view ?? frame?.board?.view ?? 'both';
  return (
    <div
      ref={ref}
      className="board"
      {...(frame && { role: 'group', 'aria-label': 'Board', 'data-view': view })}
      data-board={modeOf(frame?.config).board}
      onPointerDown={finishMotion}
    >
      {frame === null ? <BoardPlaceholder /> : <BoardPicture {...props} frame={frame} view={view} size={size} />}
    </div>
  );
}

export function BoardPlaceholder() {
  const opening = useRunState((s) => s.opening);
  const stopped = useRunState((s) => s.engine === 'stopped');
  const title = stopped ? 'The engine is not running' : 'The cluster is starting';
  return <EmptyState icon={Network} title={title} {...(opening && { text: describeOpeningProgress(opening) })} />;
}

interface BoardPictureProps extends BoardProps {
  readonly frame: Frame;
  readonly view: BoardView;
  readonly size: BoardArea | null;
}

function BoardPicture(props: BoardPictureProps) {
  const { frame: published, view, size, ignoresStep = false } = props;
  const hidden = useHiddenConclusions();
  const canAsk = props.canAsk === true && hidden === null && published.board !== undefined;
  const asked = useWhyQuestion(({ open }) => (canAsk && open?.isVisitingCause === false ? open : null));
  const motion = useStepMotion((s) => (asked === null ? s.motion : null));
  const lessonHighlight = useUiState((c) => c.lessonHighlight);
  const selection = useUiState((c) => c.selection);
  const firstLogSlot = useUiState((c) => c.logFirst ?? undefined);
  const selectedRecord = useUiState((c) => c.selectedRecord ?? undefined);
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const isPlaying = useRunState((s) => s.playing);
  const renderer = useBoardRenderer();
  const isTooFast = useRunState((s) => s.playing && s.speed > 1);
  const showsRatesOnly = useReducedMotion() || isTooFast;
  // After a delivery by hand, the focus moves to the next waiting message, which must be there by then.
  const isHeld = useIsStarting(motion) && motion!.origin.flights.every(({ waits }) => waits === undefined);
  const hasPainted = useHasPainted();
  const conceal = (scene: BoardScene): BoardScene => (hidden === null ? scene : withoutAnswers(scene, hidden));
  const options = {
    ...useBoardControls(),
    hidesBallots,
    showsRatesOnly,
    canAsk,
    firstLogSlot,
    selectedRecord,
    highlight: highlightOf({ lessonHighlight, selection }),
    colors: CSS_THEME_COLORS,
  };
  const sceneAt = ({ frame, timeMicros }: Playhead): BoardScene => {
    const scene = { ...options, frame, timeMicros, step: ignoresStep ? null : (frame.board?.recentStep ?? null) };
    return asked === null ? scene : withAnswer(scene, asked);
  };
  const draw = (shown: BoardScene): BoardDrawing =>
    size === null ? { shapes: [], cluster: null } : renderer.drawBoardView(conceal(shown), view, size);
  return (
    <>
      <MovingPicture {...{ published, sceneAt, draw, motion, canAsk, isHeld, view, size }} onSplit={props.onSplit} />
      <KeepLast>
        {hasPainted && !isHeld && (
          <BoardDescription
            sentences={
              isPlaying ? null : renderer.describeBoardView(conceal(sceneAt({ frame: published, timeMicros: published.at })), view)
            }
          />
        )}
      </KeepLast>
    </>
  );
}

/** True during a motion's first animation frame. The board keeps its old buttons and description then, so that they do not delay the picture. */
function useIsStarting(motion: PlayingMotion | null): boolean {
  const [started, setStarted] = useState(motion);
  useEffect(() => {
    if (motion === null) return undefined;
    let request = requestAnimationFrame(() => (request = requestAnimationFrame(() => setStarted(motion))));
    return () => cancelAnimationFrame(request);
  }, [motion]);
  return motion !== null && motion !== started;
}

/** The split follows from the drawing, because each view divides the board in its own way. */
function useSplitReport(drawing: BoardDrawing | null, { view, size, onSplit }: MovingPictureProps): void {
  const { width, height } = drawing?.cluster?.layout ?? size ?? {};
  // A view with a cluster lacks it only while its code loads.
  const isDrawn = drawing !== null && (drawing.cluster !== null || view === 'log' || view === 'space-time');
  useLayoutEffect(() => {
    if (!isDrawn || size === null) return;
    if (width! < size.width) onSplit?.({ side: 'beside', clusterSize: width! });
    else onSplit?.(height! < size.height ? { side: 'above', clusterSize: height! } : null);
  }, [isDrawn, width, height, size, onSplit]);
}

interface MovingPictureProps extends Pick<BoardPictureProps, 'view' | 'size'> {
  readonly onSplit: BoardProps['onSplit'];
  readonly published: Frame;
  readonly sceneAt: (playhead: Playhead) => BoardScene;
  readonly draw: (scene: BoardScene) => BoardDrawing;
  readonly motion: PlayingMotion | null;
  readonly canAsk: boolean;
  readonly isHeld: boolean;
}

/** The part of the board that follows the playhead on every animation frame. */
function MovingPicture(props: MovingPictureProps) {
  const { published, sceneAt, draw, motion, canAsk, isHeld, size } = props;
  const isTooFast = useRunState((s) => s.playing && s.speed > 1);
  const isPlaying = useRunState((s) => s.playing);
  const atPlayhead = sceneAt(usePlayhead(published, isTooFast ? null : frameSource));
  const { frame, showsRatesOnly = false } = atPlayhead;
  const moves = usePlayedMoves();
  const scene = { ...atPlayhead, moves, streamTime: useStreamTime(isPlaying && !showsRatesOnly && frame.board?.load !== undefined) };
  const drawing = isHeld ? null : draw(scene);
  useSplitReport(drawing, props);
  const corner = size?.controls?.switchWidth ? (drawing?.switchCorner ?? drawing?.records ?? drawing?.log) : undefined;
  return (
    <>
      <svg className="board-picture notranslate" data-moving={motion !== null || undefined} aria-hidden>
        <MotionShapes motion={motion} destination={scene} resting={drawing} draw={draw} />
      </svg>
      <KeepLast>
        {drawing !== null && (
          <>
            {drawing.cluster && <BoardTargets frame={frame} cluster={drawing.cluster} canAsk={canAsk} />}
            {corner && <DiskViewSwitch style={placeSwitch(corner, size!)} />}
            {drawing.records && <RecordControls layout={drawing.records} frame={frame} area={size!} />}
            {drawing.log && <LogTargets layout={drawing.log} frame={frame} canAsk={canAsk} />}
            {drawing.disks && <DiskTargets disks={drawing.disks} />}
          </>
        )}
      </KeepLast>
    </>
  );
}

/** Draws the answer instead of the step. The log keeps its columns, so that the cell stays under the pointer. */
function withAnswer(scene: BoardScene, { question, answer: { state } }: OpenQuestion): BoardScene {
  const clients = question.kind === 'client' ? [question.client] : [];
  const highlight = { nodes: state.nodes, slots: question.kind === 'slot' ? [question.slot] : (state.slots ?? []), clients };
  return { ...scene, step: state, highlight };
}

export function highlightOf({ lessonHighlight, selection }: Pick<UiState, 'lessonHighlight' | 'selection'>): BoardHighlight | null {
  if (selection?.kind === 'node') return { nodes: [selection.node], slots: [], clients: [] };
  return selection?.kind === 'slot' ? { nodes: [], slots: [selection.slot], clients: [] } : lessonHighlight;
}

/** A motion's first picture is this far along, because its start is already on screen. */
const FRAME_MS = 16;

interface MotionShapesProps {
  readonly motion: PlayingMotion | null;
  readonly destination: BoardScene;
  /** The drawing of the destination, if there is one yet. */
  readonly resting: BoardDrawing | null;
  readonly draw: (scene: BoardScene) => BoardDrawing;
}

/**
 * Redraws only the picture on each animation frame. The board's buttons and description are already those of the destination. It stays
 * mounted between motions, because creating the picture's elements again would delay every step.
 */
function MotionShapes({ motion, destination, resting, draw }: MotionShapesProps) {
  const [tickAt, setTickAt] = useState(0);
  useEffect(() => {
    if (motion === null) return undefined;
    let request = requestAnimationFrame(function tick() {
      const now = performance.now();
      setTickAt(now);
      const seconds = (now - motion.startedAtMs) / 1000;
      if (seconds < motion.totalSeconds) request = requestAnimationFrame(tick);
      else if (useStepMotion.getState().motion === motion) finishMotion();
    });
    return () => cancelAnimationFrame(request);
  }, [motion]);
  const scene =
    motion === null ? destination : sceneDuringMotion(motion, destination, Math.max(FRAME_MS, tickAt - motion.startedAtMs) / 1000);
  return <SvgShapes shapes={(scene === destination && resting !== null ? resting : draw(scene)).shapes} />;
}

interface Playhead {
  readonly frame: Frame;
  readonly timeMicros: Micros;
}

/** Follows the source's playhead on every animation frame, so that messages and timers move smoothly. Without a source, stays at `published`. */
export function usePlayhead(published: Frame, source: FrameSource | null): Playhead {
  const [painted, setPainted] = useState<Playhead | null>(null);
  useLayoutEffect(
    () =>
      source?.onPaint((frame, timeMicros) =>
        setPainted((old) => (old?.frame === frame && old.timeMicros === timeMicros ? old : { frame, timeMicros })),
      ),
    [source],
  );
  return source !== null && painted !== null ? painted : { frame: published, timeMicros: published.at };
}
