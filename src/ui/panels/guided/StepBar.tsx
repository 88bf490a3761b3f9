// Back, Play and Next, and a marker for each nearby step and stop, grouped into episodes.
import { useEffect, useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import { Maximize2, SkipBack } from 'lucide-react';
import { verbatim } from '../../../base/index.ts';
import { sequenceUpToQuestion, type NearbySequence, type SequenceItem } from '../../../core/view/board/sequence.ts';
import { estimateTextWidth } from '../../../core/view/drawing/text-width.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { useElementMetrics } from '../../kit/observe-size.ts';
import { bookmarksOnBranchPath } from '../../state/bookmark-queries.ts';
import { isRunReady } from '../../state/commands.ts';
import { isUnanswered, useBookmarkResponses, useCurrentBookmark, useIsHiddenByQuestion } from '../../state/open-question.ts';
import { useRunState } from '../../state/run-state.ts';
import { useSequenceGuide } from '../../state/sequence-guide.ts';
import { showStep, stopStepPlayback, toggleStepPlayback, useStepPlayback } from '../../state/step-playback.ts';
import { setEmbedMode, useUiState } from '../../state/ui-state.ts';
import './step-bar.css';

const MARKER_WIDTH_REM = 6.5;
/** If fewer labeled markers fit, the bar shows dots, and names only the current step. */
const MIN_LABELED_MARKERS = 3;
const DOT_WIDTH_REM = 1.625;
const MAX_MARKERS = 11;
const LABEL_SIZE_REM = 0.8125;

export function StepBar() {
  const ready = useRunState(isRunReady);
  const frame = useRunState((s) => s.frame);
  const run = useRunState((s) => s.run);
  const { guide } = useSequenceGuide();
  const isRunning = useRunState((s) => s.playing);
  const isPlaying = useStepPlayback((s) => s.isPlaying) || isRunning;
  const embed = useUiState((c) => c.embed);
  const hidesStepsAhead = useIsHiddenByQuestion('explanation') || guide?.hidesStepsAhead === true;
  // The arrow keys must move by steps as soon as the bar is visible. A passive effect could run after a key press.
  useLayoutEffect(() => {
    useStepPlayback.setState({ hasControls: true });
    return () => useStepPlayback.setState({ hasControls: false });
  }, []);
  useEffect(() => stopStepPlayback, []);
  const responses = useBookmarkResponses();
  const isAsking = useCurrentBookmark()?.isOpen === true;
  const bookmarks = run === null || isRunning ? [] : bookmarksOnBranchPath(run);
  const sequence =
    guide?.sequence ?? sequenceUpToQuestion(frame ?? { event: 0 }, bookmarks, (bookmark) => isUnanswered(bookmark, responses));
  const isKnown = frame?.board !== undefined && !isRunning;
  const isAtStart = !(guide?.hasPrevious ?? (!isKnown || sequence.earlier.length > 0));
  const isAtEnd = !isAsking && !(guide?.hasNext ?? (!isKnown || sequence.later.length > 0));
  return (
    <div className="step-bar">
      <div className="step-buttons" role="group" aria-label="Playback" onKeyDown={ignoreHeldEnter}>
        <IconButton
          icon={SkipBack}
          label="Go to the start"
          keys="start"
          disabled={!ready}
          aria-disabled={isAtStart || undefined}
          onClick={() => void showStep({ event: 0, index: 0 })}
        />
        <Button keys="back" disabled={!ready} aria-disabled={isAtStart || undefined} onClick={() => void showStep('previous')}>
          Back
        </Button>
        <Button
          className="step-play"
          keys="play"
          aria-label={isPlaying ? 'Pause' : 'Play'}
          disabled={!ready}
          aria-disabled={isAtEnd || undefined}
          onClick={() => void toggleStepPlayback()}
        >
          {isPlaying ? 'Pause' : 'Play'}
        </Button>
        <Button
          className="step-next"
          variant="primary"
          keys="event"
          disabled={!ready}
          aria-disabled={isAtEnd || undefined}
          onClick={() => void showStep('next')}
        >
          {isAsking ? 'Reveal' : (guide?.nextLabel ?? 'Next')}
        </Button>
      </div>
      <StepMarkers sequence={hidesStepsAhead ? { ...sequence, later: [] } : sequence} />
      {embed && <IconButton icon={Maximize2} label="Open the full page" variant="quiet" onClick={() => setEmbedMode(false)} />}
    </div>
  );
}

/** Every click is queued, and a held Enter key would click faster than a slow engine replies. */
function ignoreHeldEnter(event: KeyboardEvent): void {
  if (event.key === 'Enter' && event.repeat) event.preventDefault();
}

const keyOf = ({ event, index }: SequenceItem): string => `${event} ${index}`;

const labelOf = ({ step, stop }: SequenceItem): string =>
  stop !== null ? verbatim(stop.title) : [step!.label, step!.command].filter(Boolean).join(' ');

/** Returns up to `count` markers. They stay in place while the current step moves among them, and scroll when it nears an end. */
export function chooseMarkers({ earlier, current, later }: NearbySequence, count: number, firstKey: string): SequenceItem[] {
  const all = [...earlier, ...(current === null ? [] : [current]), ...later];
  const at = earlier.length;
  const kept = all.findIndex((marker) => keyOf(marker) === firstKey);
  const first = Math.min(at, Math.max(kept < 0 ? at : kept, at + 2 - count));
  return all.slice(Math.max(0, Math.min(first, all.length - count))).slice(0, count);
}

/** Returns the width in rem that a marker needs for its label. */
const labeledWidthOf = (marker: SequenceItem): number =>
  Math.max(MARKER_WIDTH_REM, estimateTextWidth(labelOf(marker), LABEL_SIZE_REM) + 0.5);

const sumWidths = (markers: readonly SequenceItem[], widthOf: typeof labeledWidthOf): number =>
  markers.reduce((sum, marker) => sum + widthOf(marker), 0);

/** Returns as many markers as fit in `room`, and at least one. */
export function fitMarkers(sequence: NearbySequence, room: number, firstKey: string, widthOf = labeledWidthOf): SequenceItem[] {
  const choices = Array.from({ length: MAX_MARKERS }, (_, i) => chooseMarkers(sequence, i + 1, firstKey));
  return choices.findLast((markers) => sumWidths(markers, widthOf) <= room) ?? choices[0]!;
}

export interface EpisodeGroup {
  readonly episode: string;
  readonly markers: SequenceItem[];
}

/** Divides the markers into runs of one episode. A stop between two steps joins the episode before it. */
export function groupByEpisode(markers: readonly SequenceItem[]): EpisodeGroup[] {
  const groups: EpisodeGroup[] = [];
  for (const marker of markers) {
    const last = groups.at(-1);
    const episode = marker.step?.episode ?? last?.episode ?? markers.find(({ step }) => step !== null)?.step!.episode ?? '';
    if (last?.episode === episode) last.markers.push(marker);
    else groups.push({ episode, markers: [marker] });
  }
  return groups;
}

function StepMarkers({ sequence }: { readonly sequence: NearbySequence }) {
  const ref = useRef<HTMLOListElement>(null);
  const { width, rem } = useElementMetrics(ref);
  const [firstKey, setFirstKey] = useState('');
  const isCompact = width / rem < MIN_LABELED_MARKERS * MARKER_WIDTH_REM;
  const widthOf = isCompact ? () => DOT_WIDTH_REM : labeledWidthOf;
  const shown = fitMarkers(sequence, width / rem, firstKey, widthOf);
  if (shown.length > 1 && keyOf(shown[0]!) !== firstKey) setFirstKey(keyOf(shown[0]!));
  const { current } = sequence;
  const caption =
    current === null ? '' : [...new Set([current.stop === null && current.step!.episode, labelOf(current)])].filter(Boolean).join(': ');
  const groups = isCompact && shown.length > 0 ? [{ episode: caption, markers: shown }] : groupByEpisode(shown);
  return (
    <ol ref={ref} className="step-markers" aria-label="Steps" data-compact={isCompact || undefined}>
      {groups.map(({ episode, markers }) => (
        <li
          key={keyOf(markers[0]!)}
          style={{ flexGrow: sumWidths(markers, widthOf) }}
          data-current={markers.includes(current!) || undefined}
        >
          <span className="step-episode">{episode}</span>
          <ol>
            {markers.map((marker) => (
              <li
                key={keyOf(marker)}
                style={{ flexGrow: widthOf(marker) }}
                data-later={sequence.later.includes(marker) || undefined}
                data-stop={marker.stop !== null || undefined}
              >
                <button
                  type="button"
                  title={marker.stop === null ? marker.step!.headline : labelOf(marker)}
                  aria-current={marker === current ? 'step' : undefined}
                  onClick={() => void showStep({ event: marker.event, index: marker.index })}
                >
                  <span className={isCompact ? 'unseen' : undefined}>{labelOf(marker)}</span>
                </button>
              </li>
            ))}
          </ol>
        </li>
      ))}
    </ol>
  );
}
