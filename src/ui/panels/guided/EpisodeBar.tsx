// The bar of episodes. Each step has a cell that lasts until the next step. A click goes to the step, and a drag moves through time.
import { useLayoutEffect, useRef, useState, type MouseEvent, type PointerEvent, type ReactNode } from 'react';
import type { Micros } from '../../../base/index.ts';
import { captionOf, type NearbySequence, type SequenceItem } from '../../../core/view/board/sequence.ts';
import { useElementMetrics } from '../../kit/observe-size.ts';
import { seekTime } from '../../state/controls/actions.ts';
import { onPaint } from '../../state/engine/frame-source.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { finishMotion } from '../../state/playback/step-motion.ts';
import { showStep } from '../../state/playback/step-playback.ts';
import { coalesceCalls } from '../../state/page/throttle.ts';
import {
  episodeStartOf,
  fitEpisodes,
  foldFinishedStory,
  groupByEpisode,
  sharesOneTitle,
  withChapters,
  type Episode,
  type PlacedEpisode,
} from './episode-layout.ts';
import type { StoryChapter } from '../../../core/view/board/story-frame.ts';
import { runScript } from '../../state/controls/scripts.ts';
import { openChapterScenario } from '../../state/playback/chapter-scenarios.ts';
import { positionKeyOf, positionOf } from '../../../core/view/board/step.ts';

const DRAG_THRESHOLD_PX = 4;
/** A drag stays at the step in this first part of its cell. */
const SNAP_SHARE = 0.2;

interface EpisodeBarProps {
  readonly sequence: NearbySequence;
  readonly chapters: readonly StoryChapter[];
  /** False in a lesson, whose stops belong to several runs. */
  readonly isTimed: boolean;
  /** True if the steps ahead are unknown, so that the last cell ends at the playhead. */
  readonly isOpenEnded: boolean;
}

const labelOf = ({ step, stop }: SequenceItem): string =>
  stop !== null ? captionOf(step, stop) : [step!.label, step!.command].filter(Boolean).join(' ');

export function EpisodeBar({ sequence, chapters, isTimed, isOpenEnded }: EpisodeBarProps): ReactNode {
  const ref = useRef<HTMLOListElement>(null);
  const { width, rem } = useElementMetrics(ref);
  // The cells stay under the pointer during a drag.
  const [dragged, setDragged] = useState<readonly PlacedEpisode[] | null>(null);
  const pressedAt = useRef<number | null>(null);
  const lastTarget = useRef<SequenceItem | Micros | null>(null);
  const passed = [...sequence.earlier, ...(sequence.current === null ? [] : [sequence.current])];
  const current = passed.at(-1);
  const episodes = withChapters(groupByEpisode([...passed, ...sequence.later]), chapters);
  const shown = dragged ?? fitEpisodes(foldFinishedStory(episodes, current), current, width / rem);
  const items = shown.flatMap((episode) => episode.items);
  const at = items.findIndex((item) => current !== undefined && positionKeyOf(item) === positionKeyOf(current));
  const currentIndex = shown.findIndex((episode) => episode.items.includes(items[at]!));
  const drag = (event: PointerEvent<HTMLElement>): void => {
    if (pressedAt.current === null || event.buttons !== 1 || items.length === 0) return;
    if (dragged === null && Math.abs(event.clientX - pressedAt.current) < DRAG_THRESHOLD_PX) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    setDragged(shown);
    const target = findDragTarget(event, items, isTimed);
    if (target !== lastTarget.current) void dragTo(target);
    lastTarget.current = target;
  };
  const endDrag = (): void => {
    pressedAt.current = lastTarget.current = null;
    setDragged(null);
  };
  const renderCell = (item: SequenceItem, isButton: boolean): ReactNode => (
    <StepCell key={positionKeyOf(item)} item={item} isButton={isButton} offset={items.indexOf(item) - at}>
      {item === items[at] && <Needle from={item.step?.at} to={sequence.later[0]?.step?.at} isAtEnd={isOpenEnded} />}
    </StepCell>
  );
  return (
    <ol
      ref={ref}
      className="step-markers"
      aria-label="Steps"
      data-title={shown[currentIndex]?.title ?? ''}
      data-one-title={sharesOneTitle(shown, width / rem) || undefined}
      onPointerDown={({ clientX }) => (pressedAt.current = clientX)}
      onPointerMove={drag}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
    >
      {shown.map((episode) => (
        <li
          key={episode.items.length === 0 ? episode.title : positionKeyOf(episode.items[0]!)}
          style={{ flexGrow: episode.width }}
          title={episode.title}
          data-form={episode.form}
          data-passed={shown.indexOf(episode) < currentIndex || undefined}
          data-current={episode === shown[currentIndex] || undefined}
        >
          <span className={episode.form === 'sliver' ? 'unseen' : 'step-episode'}>{episode.title}</span>
          {episode.items.map((item) => renderCell(item, episode.form === 'full'))}
          {episode.form === 'compact' && <EpisodeButton episode={episode} isCurrent={episode === shown[currentIndex]} />}
        </li>
      ))}
    </ol>
  );
}

interface StepCellProps {
  readonly item: SequenceItem;
  /** False if the cell is too narrow to be a target. */
  readonly isButton: boolean;
  /** The number of cells from the current one to this one. */
  readonly offset: number;
  readonly children: ReactNode;
}

function StepCell({ item, isButton, offset, children }: StepCellProps): ReactNode {
  const common = { className: 'step-cell', 'data-passed': offset < 0 || undefined, 'data-stop': item.stop !== null || undefined };
  if (!isButton) return <span {...common}>{children}</span>;
  return (
    <button
      {...common}
      type="button"
      // The arrow keys reach the other steps.
      tabIndex={offset === 0 || item.stop !== null ? 0 : -1}
      aria-label={labelOf(item)}
      title={item.stop === null ? item.step!.headline : labelOf(item)}
      aria-current={offset === 0 ? 'step' : undefined}
      onClick={() => void showStep(positionOf(item))}
    >
      {children}
    </button>
  );
}

/** Goes to the start of the episode or, within the current episode, to the step under the pointer. */
function EpisodeButton({ episode, isCurrent }: { readonly episode: Episode; readonly isCurrent: boolean }): ReactNode {
  const start = episodeStartOf(episode);
  if (start === undefined) return <UpcomingChapterButton chapter={episode.chapter!} />;
  const go = ({ clientX, currentTarget }: MouseEvent): void => {
    const { left, width } = currentTarget.getBoundingClientRect();
    const pointed = isCurrent ? episode.items[Math.floor(((clientX - left) / width) * episode.items.length)] : undefined;
    void showStep(positionOf(pointed ?? start));
  };
  return <button type="button" aria-label={episode.title} aria-current={isCurrent ? 'step' : undefined} onClick={go} />;
}

/** Starts the chapter, even out of order. The action bar has the same actions for the keyboard. */
function UpcomingChapterButton({ chapter }: { readonly chapter: StoryChapter }): ReactNode {
  const { title, script, scenario } = chapter;
  if (scenario !== undefined)
    return <button type="button" aria-label={`Go to: ${title}`} onClick={() => void openChapterScenario(scenario)} />;
  if (script === undefined || script === 'election') return null;
  return <button type="button" tabIndex={-1} aria-label={`Skip to: ${title}`} onClick={() => void runScript(script, true)} />;
}

/** Returns the step under the pointer, or a time between two steps. */
function findDragTarget(event: PointerEvent<HTMLElement>, items: readonly SequenceItem[], isTimed: boolean): SequenceItem | Micros {
  const cells = [...event.currentTarget.querySelectorAll('.step-cell')].map((cell) => cell.getBoundingClientRect());
  const index = Math.max(
    0,
    cells.findLastIndex(({ left }) => left <= event.clientX),
  );
  const share = Math.min(0.99, (event.clientX - cells[index]!.left) / cells[index]!.width);
  const [from, to] = [items[index]!.step, items[index + 1]?.step];
  // A seek cannot go beyond the executed events.
  if (!isTimed || share < SNAP_SHARE || !from || !to || to.at === from.at || to.event > (useRunState.getState().run?.tipEvent ?? 0))
    return items[index]!;
  return from.at + share * (to.at - from.at);
}

const dragTo = coalesceCalls(async (target: SequenceItem | Micros) => {
  await (typeof target === 'number' ? seekTime(target) : showStep(positionOf(target)));
  finishMotion();
});

interface NeedleProps {
  readonly from: Micros | undefined;
  readonly to: Micros | undefined;
  readonly isAtEnd: boolean;
}

/** Marks the playhead within the cell of a step that lasts from `from` to `to`. */
function Needle({ from = Infinity, to = 0, isAtEnd }: NeedleProps): ReactNode {
  const ref = useRef<HTMLSpanElement>(null);
  useLayoutEffect(
    () =>
      onPaint((_, t) => {
        const share = to > from ? Math.min(1, Math.max(0, (t - from) / (to - from))) : isAtEnd ? 1 : 0;
        ref.current!.style.width = `${Math.round(100 * share)}%`;
      }),
    [from, to, isAtEnd],
  );
  return <span ref={ref} className="step-needle" />;
}
