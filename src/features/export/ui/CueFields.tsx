import { useMemo } from 'react';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { MAX_VIDEO_FRAMES, makeLectureFreezeFrames } from '../model/video-timing.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { drawLectureSlide } from '../../../core/view/drawing/cue-slide.ts';
import { pluralize } from '../../../base/format.ts';
import { formatInteger } from '../../../base/units.ts';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { VideoSettingsFields } from './VideoFields.tsx';
import { ImagePreview } from './ImagePreview.tsx';

const SIZE = { width: 1280, height: 720 } as const;

interface CuesProps {
  readonly cues: readonly Bookmark[];
}

export function LectureSlideFields({ cues }: CuesProps) {
  const as = useExportState((s) => s.options.cuesAs);
  if (cues.length === 0)
    return (
      <p className="export-sentence">
        This run has no cues yet. Close this, go to a moment, and press B: it gets a sentence, and a question if you like.
      </p>
    );
  const slides = cues.flatMap(makeLectureFreezeFrames).length;
  return (
    <Segmented
      label="File"
      value={as}
      options={[
        { value: 'pdf', label: 'PDF' },
        { value: 'png', label: 'PNG' },
        { value: 'svg', label: 'SVG' },
      ]}
      sentence={`${pluralize(slides, 'slide')} from ${pluralize(cues.length, 'cue')}${as === 'pdf' ? '.' : ', numbered, in a ZIP.'}`}
      onChange={(next) => updateExportOptions({ cuesAs: next })}
    />
  );
}

export function VideoSourceField() {
  const from = useExportState((s) => s.options.filmFrom);
  return (
    <Segmented
      label="It shows"
      value={from}
      options={[
        { value: 'cues', label: 'the lecture, from cue to cue' },
        { value: 'events', label: 'what happens between two events' },
      ]}
      onChange={(next) => updateExportOptions({ filmFrom: next })}
    />
  );
}

export function LectureVideoFields({ speed, cues }: CuesProps & { readonly speed: number }) {
  return (
    <>
      <VideoSourceField />
      <VideoSettingsFields speed={speed} length={useDurationText(cues, speed)} />
    </>
  );
}

/** Describes the estimated duration of a video that pauses at each lecture step. */
function useDurationText(cues: readonly Bookmark[], speed: number): string {
  const { filmAs: as, fps } = useExportState((s) => s.options);
  const placed = useRunState((s) => s.run?.bookmarks ?? []);
  const times = cues.map((c) => placed.find((b) => b.branch === c.branch && b.event === c.event)?.at ?? 0);
  const readingSeconds = cues.flatMap(makeLectureFreezeFrames).reduce((sum, s) => sum + s.seconds, 0);
  const seconds = readingSeconds + ((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1_000_000 / speed;
  const maxSeconds = MAX_VIDEO_FRAMES[as] / fps[as];
  const length = `From ${pluralize(cues.length, 'cue')}: a film of about ${formatInteger(Math.round(seconds))} seconds.`;
  return seconds <= maxSeconds ? length : `${length} At most ${formatInteger(Math.floor(maxSeconds))} are made: choose a higher speed.`;
}

/** Previews the slide of the lecture step at the playhead, if there is one. */
export function LectureSlidePreview({ cues, frame, theme }: CuesProps & { readonly frame: Frame; readonly theme: 'light' | 'dark' }) {
  const cue = cues.find((c) => c.event === frame.event);
  const picture = useMemo(
    () => (cue === undefined ? null : drawLectureSlide(frame, makeLectureFreezeFrames(cue)[0]!.shown, { ...SIZE, theme })),
    [cue, frame, theme],
  );
  return picture === null ? null : <ImagePreview picture={picture} />;
}
