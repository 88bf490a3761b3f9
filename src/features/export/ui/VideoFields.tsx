// Video export options: format, speed, frame rate and size, with the resulting duration.
import { useEffect } from 'react';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { MAX_VIDEO_FRAMES, countVideoFrames, videoDurationSeconds, type VideoFormat } from '../model/video-timing.ts';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { formatInteger, type Micros } from '../../../base/units.ts';
import { formatSpeed, formatTimePerSecond } from '../../../ui/kit/format.ts';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { VIDEO_FRAME_RATES, VIDEO_SPEEDS, VIDEO_WIDTHS } from './formats.ts';
import { formatExportTimeRange } from './EventRangeFields.tsx';

interface VideoFieldsProps {
  readonly speed: number;
  readonly times: { readonly from: Micros; readonly to: Micros } | null;
}

export function VideoFields({ speed, times }: VideoFieldsProps) {
  const { videoAs: as, fps } = useExportState((s) => s.options);
  return <VideoSettingsFields speed={speed} length={describeLength(times, speed, fps[as], as)} />;
}

const FORMAT_HINTS: Readonly<Record<VideoFormat, string>> = {
  mp4: 'For slides, players and learning platforms.',
  webm: 'A small, sharp file for browsers and players.',
  gif: 'Loops and plays everywhere, but has 256 colors and a larger file.',
};

/** `length` is a sentence that describes the video's duration. `speed` is null for a video of steps, which sets its own pace. */
export function VideoSettingsFields({ speed, length }: { readonly speed: number | null; readonly length: string }) {
  const { videoAs: as, fps, width } = useExportState((s) => s.options);
  useEffect(() => void fallBackToWebm(), []);
  return (
    <>
      <div className="export-pair">
        <Segmented
          label="File"
          value={as}
          options={[
            { value: 'mp4', label: 'MP4' },
            { value: 'webm', label: 'WebM' },
            { value: 'gif', label: 'GIF' },
          ]}
          sentence={as === 'gif' ? FORMAT_HINTS.gif : (missingEncoderWarning() ?? FORMAT_HINTS[as])}
          onChange={(next) => updateExportOptions({ videoAs: next })}
        />
        {speed !== null && (
          <Select
            label="Speed"
            value={String(speed)}
            options={VIDEO_SPEEDS.map((s) => ({
              value: String(s),
              label: formatSpeed(s),
              sentence: `${formatTimePerSecond(s)} per second`,
            }))}
            sentence={length}
            onChange={(s) => updateExportOptions({ speed: Number(s) })}
          />
        )}
      </div>
      <div className="export-pair">
        <Segmented
          label="Frames per second"
          value={String(fps[as])}
          options={VIDEO_FRAME_RATES[as].map((n) => ({ value: String(n), label: String(n) }))}
          onChange={(n) => updateExportOptions({ fps: { ...fps, [as]: Number(n) } })}
        />
        <Segmented
          label="Width"
          note="pixels"
          value={String(width[as])}
          options={VIDEO_WIDTHS[as].map((n) => ({ value: String(n), label: String(n) }))}
          onChange={(n) => updateExportOptions({ width: { ...width, [as]: Number(n) } })}
        />
      </div>
    </>
  );
}

/** Describes the video's duration and frame count, with a warning if it exceeds the limit. */
function describeLength(times: VideoFieldsProps['times'], speed: number, fps: number, as: VideoFormat): string {
  if (times === null) return 'Calculating the duration.';
  const plan = { ...times, speed, fps };
  const frameCount = countVideoFrames(plan);
  const length = `${formatExportTimeRange(times)}: a video of ${videoDurationSeconds(plan).toFixed(1)} seconds, ${formatInteger(frameCount)} frames.`;
  return frameCount <= MAX_VIDEO_FRAMES[as]
    ? length
    : `${length} The limit is ${formatInteger(MAX_VIDEO_FRAMES[as])} frames. Choose fewer events or a higher speed.`;
}

/** Returns a warning if the browser has no video encoder, otherwise null. */
const missingEncoderWarning = (): string | null =>
  typeof VideoEncoder === 'undefined' ? 'This browser has no video encoder (WebCodecs). Choose GIF instead.' : null;

/** H.264 configuration for the smallest video size. */
const H264 = { codec: 'avc1.42001f', width: 1280, height: 720 } as const;

/** Switches to WebM if the browser cannot encode MP4. */
async function fallBackToWebm(): Promise<void> {
  if (typeof VideoEncoder === 'undefined' || useExportState.getState().options.videoAs !== 'mp4') return;
  const support = await VideoEncoder.isConfigSupported(H264).catch(() => null);
  if (support?.supported !== true && useExportState.getState().options.videoAs === 'mp4') updateExportOptions({ videoAs: 'webm' });
}
