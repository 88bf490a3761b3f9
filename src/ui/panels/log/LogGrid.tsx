// The log in All panels: the board's drawing of the disks, with selectable cells. It follows the end of the log until the user scrolls it.
import { useRef, type ReactNode } from 'react';
import { ArrowRightToLine, ChevronLeft, ChevronRight, Rows3 } from 'lucide-react';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import type { BoardArea, BoardScene } from '../../../core/view/board/board-scene.ts';
import { describeBoardLog } from '../../../core/view/board/describe-disks.ts';
import { drawBoardLog } from '../../../core/view/board/draw-log.ts';
import { formatProposalWindow } from '../../../core/view/describe-log.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { Chip } from '../../kit/Chip.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { TextList } from '../../kit/Lists.tsx';
import { Panel } from '../../kit/Panel.tsx';
import { SvgShapes } from '../../kit/SvgShapes.tsx';
import { selectItem } from '../../state/controls/actions.ts';
import { frameSource } from '../../state/engine/frame-source.ts';
import { useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { useShownViolation } from '../../state/engine/shown-violation.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { Board, highlightOf, usePlayhead } from '../guided/Board.tsx';
import { useBoardSize } from '../guided/use-board-size.ts';
import { findNodeWithGap, listLogGapSlots, nextLogGapSlot } from './log-gaps.ts';
import { firstSlotToReveal, logWindowOf, maxFirstSlot, type LogWindow } from './log-navigation.ts';
import { scrollLogBy, scrollLogTo } from './log-scrolling.ts';
import { RowTargets } from './RowTargets.tsx';
import { SlotGrid } from './SlotGrid.tsx';
import { SlotScrollbar } from './SlotScrollbar.tsx';
import './log.css';

/** At a higher speed, the cells would change too often to be read on every animation frame. */
const MAX_ANIMATED_SPEED = 0.5;

export function LogGrid({ heading }: { readonly heading?: ReactNode }) {
  if (!useIsHiddenByQuestion('global-view')) return <FullLog heading={heading} />;
  // The grid's marks, tools and descriptions all depend on the global view. The board's log can do without it.
  return (
    <Panel title="Log" heading={heading} className="log-question">
      <Board view="log" />
    </Panel>
  );
}

function useLogScene(): BoardScene | null {
  const frame = useRunState((s) => s.frame);
  const scrolledTo = useUiState((c) => c.logFirst);
  const selection = useUiState((c) => c.selection);
  const lessonHighlight = useUiState((c) => c.lessonHighlight);
  const violation = useShownViolation();
  if (frame === null) return null;
  const highlight = highlightOf({ lessonHighlight, selection });
  const followsHighlight = highlight === lessonHighlight && (highlight?.slots.length ?? 0) > 0;
  const firstLogSlot = scrolledTo ?? (followsHighlight ? undefined : 'end');
  return { frame, step: null, violation, timeMicros: frame.at, highlight, firstLogSlot, colors: CSS_THEME_COLORS };
}

function FullLog({ heading }: { readonly heading: ReactNode }) {
  const scene = useLogScene();
  const ref = useRef<HTMLDivElement>(null);
  const size = useBoardSize(ref);
  // The element's font size is the smallest that the page allows, which is larger in presenter mode.
  const area = size && { ...size, fontSize: size.fontSize * 1.25, minFontSize: Math.max(size.fontSize, size.minFontSize ?? 0) };
  const layout = scene && area && drawBoardLog(scene, area).log;
  return (
    <Panel
      title="Log"
      heading={heading}
      flush
      note={scene === null ? undefined : formatProposalWindow(scene.frame.log)}
      actions={layout && <LogActions frame={scene.frame} window={logWindowOf(layout)} />}
    >
      <div className="log">
        <div className="log-scroll">
          <div ref={ref} className="log-box" style={{ '--log-nodes': scene?.frame.nodes.length ?? 0 }}>
            {scene === null && <EmptyState icon={Rows3} title="No log yet" text="Entries appear when a leader proposes a command." />}
            {layout && (
              <>
                <LogPicture scene={scene} area={area} />
                <RowTargets layout={layout} followsEnd>
                  <SlotGrid frame={scene.frame} layout={layout} />
                </RowTargets>
              </>
            )}
          </div>
        </div>
        {layout && <SlotScrollbar layout={layout} />}
        {layout && <TextList className="unseen" aria-label="Log description" items={describeBoardLog(scene, layout.log)} />}
      </div>
    </Panel>
  );
}

/** Only the picture follows the playhead on every animation frame. */
function LogPicture({ scene, area }: { readonly scene: BoardScene; readonly area: BoardArea }) {
  const isTooFast = useRunState((s) => s.playing && s.tempo === null && s.speed > MAX_ANIMATED_SPEED);
  const playhead = usePlayhead(scene.frame, isTooFast ? null : frameSource);
  return (
    <svg className="log-picture notranslate" aria-hidden>
      <SvgShapes shapes={drawBoardLog({ ...scene, ...playhead }, area).shapes} />
    </svg>
  );
}

interface LogToolProps {
  readonly frame: Frame;
  readonly window: LogWindow;
}

function LogActions({ frame, window }: LogToolProps) {
  const t = termsOf(frame.config);
  const follows = useUiState((c) => c.logFirst === null);
  const page = Math.max(1, window.count - 1);
  return (
    <>
      <GapChip frame={frame} window={window} />
      <ToolButton
        icon={ChevronLeft}
        className="for-mouse"
        label={`Earlier ${t.entry.plural}`}
        tooltip={`Earlier ${t.entry.plural} (or use the mouse wheel or the arrow keys)`}
        disabled={window.first <= window.start}
        onClick={() => scrollLogBy(window, -page, true)}
      />
      <ToolButton
        icon={ChevronRight}
        className="for-mouse"
        label={`Later ${t.entry.plural}`}
        disabled={window.first >= maxFirstSlot(window)}
        onClick={() => scrollLogBy(window, page, true)}
      />
      <ToolButton
        icon={ArrowRightToLine}
        label="Follow the end of the log"
        tooltip={follows ? 'Stop following the end of the log' : 'Follow the end of the log'}
        pressed={follows}
        onClick={() => scrollLogTo(follows ? window.first : null)}
      />
    </>
  );
}

function GapChip({ frame, window }: LogToolProps) {
  const selected = useUiState((c) => (c.selection?.kind === 'slot' ? c.selection.slot : null));
  const gaps = listLogGapSlots(frame.log);
  if (gaps.length === 0) return null;
  const show = (): void => {
    const slot = nextLogGapSlot(gaps, selected);
    const from = firstSlotToReveal(window, slot);
    if (from !== window.first) scrollLogTo(from);
    selectItem({ kind: 'slot', slot, node: findNodeWithGap(frame.log, slot) ?? frame.leader?.node ?? null });
  };
  const gapCountLabel = gaps.length === 1 ? '1 gap' : `${gaps.length} gaps`;
  return (
    <Chip
      tone="warn"
      onClick={show}
      aria-label={`${gapCountLabel} in the log: select ${termsOf(frame.config).slot.singular} ${nextLogGapSlot(gaps, selected)}`}
    >
      {gapCountLabel}
    </Chip>
  );
}
