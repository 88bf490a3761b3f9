// Video export options: format, speed, frame rate and size, with the resulting duration.
import { useEffect, type ReactNode } from 'react';
import { updateExportOptions, useExportState } from '../state/export-state.ts';
import { MAX_VIDEO_FRAMES, countVideoFrames, videoDurationSeconds, type VideoFormat } from '../model/video-timing.ts';
import { Segmented, Select, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { formatTime, formatInteger, type Micros } from '../../../base/index.ts';
import { formatSpeed, formatTimePerSecond } from '../../../ui/kit/format.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { contentOf, toEventRange, type ExportSettings } from './export-job.ts';
import { ThemeAndLogFields } from './ImageFields.tsx';
import { BoardFields } from './LectureFields.tsx';
import { MoreOptions } from '../../../ui/kit/MoreOptions.tsx';

/** Video speeds, in virtual seconds per second. */
const VIDEO_SPEEDS = [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 100];

const VIDEO_FRAME_RATES = { mp4: [24, 30, 60], webm: [24, 30, 60], gif: [5, 10, 20] } as const;
/** Video widths in pixels, at 16:9. */
const VIDEO_WIDTHS = { mp4: [1280, 1920, 2560], webm: [1280, 1920, 2560], gif: [640, 800, 1280] } as const;

/** Returns the video speed that is closest to `target` on a logarithmic scale. */
export const nearestVideoSpeed = (target: number): number =>
  VIDEO_SPEEDS.reduce((best, speed) => (Math.abs(Math.log(speed / target)) < Math.abs(Math.log(best / target)) ? speed : best));

const FORMAT_HINTS: Readonly<Record<VideoFormat, string>> = {
  mp4: 'For slides, players and learning platforms.',
  webm: 'A small, sharp file for browsers and players.',
  gif: 'Loops and plays everywhere, but has 256 colors and a larger file.',
};

const NO_ENCODER_WARNING = 'This browser has no video encoder (WebCodecs). Choose GIF instead.';

/** `children` say which steps the video has. */
export function VideoFields({ settings, children }: { readonly settings: ExportSettings; readonly children: ReactNode }) {
  const { options, speed, theme, slots } = settings;
  const { from, to } = toEventRange(settings.steps);
  const { videoFormat: as, fps, width } = options;
  // A video of steps sets its own pace.
  const hasSpeed = contentOf(settings) === 'events';
  const times = useLatestReply(`${from} ${to} ${hasSpeed}`, async () =>
    hasSpeed ? { from: await timeOf(from, settings), to: await timeOf(to, settings) } : null,
  ).reply;
  useEffect(() => void fallBackToWebm(), []);
  return (
    <>
      {children}
      <Segmented
        label="File"
        value={as}
        options={{ mp4: 'MP4', webm: 'WebM', gif: 'GIF' }}
        sentence={as !== 'gif' && typeof VideoEncoder === 'undefined' ? NO_ENCODER_WARNING : FORMAT_HINTS[as]}
        onChange={(next) => updateExportOptions({ videoFormat: next })}
      />
      <MoreOptions startsOpen={hasSpeed || slots !== null}>
        <ToggleSwitch
          label="Fixed speed"
          checked={options.hasFixedSpeed}
          sentence="Plays the events without pausing at the steps."
          onChange={(hasFixedSpeed) => updateExportOptions({ hasFixedSpeed })}
        />
        {hasSpeed && (
          <Select
            label="Speed"
            value={String(speed)}
            options={VIDEO_SPEEDS.map((s) => ({
              value: String(s),
              label: formatSpeed(s),
              sentence: `${formatTimePerSecond(s)} per second`,
            }))}
            sentence={times === null ? 'Calculating the duration.' : describeLength(times, settings)}
            onChange={(s) => updateExportOptions({ speed: Number(s) })}
          />
        )}
        {hasSpeed ? <ThemeAndLogFields theme={theme} /> : <BoardFields settings={settings} />}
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
      </MoreOptions>
    </>
  );
}

/** Returns the virtual time after `event` events. */
async function timeOf(event: number, { exported }: ExportSettings): Promise<Micros> {
  return (await engine.request('frame-at', { branch: exported.extent.branch, position: { event, index: 0 }, view: 'log' })).at;
}

/** Describes the video's duration and frame count, with a warning if it exceeds the limit. */
function describeLength(times: { readonly from: Micros; readonly to: Micros }, settings: ExportSettings): string {
  const { options, speed } = settings;
  const as = options.videoFormat;
  const plan = { ...times, speed, fps: options.fps[as] };
  const frameCount = countVideoFrames(plan);
  const length = `${formatTime(times.from)} to ${formatTime(times.to)} ms: a video of ${videoDurationSeconds(plan).toFixed(1)} seconds, ${formatInteger(frameCount)} frames.`;
  return frameCount <= MAX_VIDEO_FRAMES[as]
    ? length
    : `${length} The limit is ${formatInteger(MAX_VIDEO_FRAMES[as])} frames. Choose fewer steps or a higher speed.`;
}

/** H.264 configuration for the smallest video size. */
const H264 = { codec: 'avc1.42001f', width: 1280, height: 720 } as const;

/** Switches to WebM if the browser cannot encode MP4. */
async function fallBackToWebm(): Promise<void> {
  if (typeof VideoEncoder === 'undefined' || useExportState.getState().options.videoFormat !== 'mp4') return;
  const support = await VideoEncoder.isConfigSupported(H264).catch(() => null);
  if (support?.supported !== true && useExportState.getState().options.videoFormat === 'mp4') updateExportOptions({ videoFormat: 'webm' });
}
