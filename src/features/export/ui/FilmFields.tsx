// Video export options: format, speed, frame rate and size, with the resulting duration.
import { useEffect } from 'react';
import type { Micros } from '../../../base/units.ts';
import { changeExport, useExporting } from '../state/exporting.ts';
import { FILM_PICTURES, picturesOf, secondsOf, type FilmKind } from '../model/film.ts';
import { Select } from '../../../ui/kit/Choose.tsx';
import { formatCount, formatSpeed } from '../../../ui/kit/format.ts';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { FILM_FPS, FILM_SPEEDS, FILM_WIDTHS } from './formats.ts';
import { timesText } from './RangeFields.tsx';

interface FilmFieldsProps {
  readonly speed: number;
  readonly times: { readonly from: Micros; readonly to: Micros } | null;
}

export function FilmFields({ speed, times }: FilmFieldsProps) {
  const { filmAs: as, fps } = useExporting((s) => s.ask);
  return <FilmLook speed={speed} length={lengthText(times, speed, fps[as], as)} />;
}

const KIND_SAYS: Readonly<Record<FilmKind, string>> = {
  mp4: 'For slides, players and learning platforms.',
  webm: 'For browsers and players: small and sharp.',
  gif: 'Plays everywhere, again and again; 256 colours, and larger.',
};

/** `length` is a sentence that describes the video's duration. */
export function FilmLook({ speed, length }: { readonly speed: number; readonly length: string }) {
  const { filmAs: as, fps, width } = useExporting((s) => s.ask);
  useEffect(() => void withoutMp4(), []);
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
          sentence={as === 'gif' ? KIND_SAYS.gif : (whyNoVideo() ?? KIND_SAYS[as])}
          onChange={(next) => changeExport({ filmAs: next })}
        />
        <Select
          label="Speed"
          value={String(speed)}
          options={FILM_SPEEDS.map((s) => ({ value: String(s), label: formatSpeed(s), sentence: `a second shows ${virtualText(s)}` }))}
          sentence={length}
          onChange={(s) => changeExport({ speed: Number(s) })}
        />
      </div>
      <div className="export-pair">
        <Segmented
          label="Pictures per second"
          value={String(fps[as])}
          options={FILM_FPS[as].map((n) => ({ value: String(n), label: String(n) }))}
          onChange={(n) => changeExport({ fps: { ...fps, [as]: Number(n) } })}
        />
        <Segmented
          label="Width"
          note="pixels"
          value={String(width[as])}
          options={FILM_WIDTHS[as].map((n) => ({ value: String(n), label: String(n) }))}
          onChange={(n) => changeExport({ width: { ...width, [as]: Number(n) } })}
        />
      </div>
    </>
  );
}

const virtualText = (speed: number): string => (speed >= 1 ? `${speed} s` : `${Math.round(speed * 1000)} ms`);

/** Describes the video's duration and frame count, with a warning if it exceeds the limit. */
function lengthText(times: FilmFieldsProps['times'], speed: number, fps: number, as: FilmKind): string {
  if (times === null) return 'How long it will be is being asked.';
  const plan = { ...times, speed, fps };
  const pictures = picturesOf(plan);
  const length = `${timesText(times)}: a film of ${secondsOf(plan).toFixed(1)} seconds, ${formatCount(pictures)} pictures.`;
  return pictures <= FILM_PICTURES[as]
    ? length
    : `${length} At most ${formatCount(FILM_PICTURES[as])} are made: choose fewer events, or a higher speed.`;
}

/** Returns a warning if the browser has no video encoder, otherwise null. */
const whyNoVideo = (): string | null =>
  typeof VideoEncoder === 'undefined' ? 'This browser has no video encoder (WebCodecs): GIF is made everywhere.' : null;

/** H.264 configuration for the smallest video size. */
const H264 = { codec: 'avc1.42001f', width: 1280, height: 720 } as const;

/** Switches to WebM if the browser cannot encode MP4. */
async function withoutMp4(): Promise<void> {
  if (typeof VideoEncoder === 'undefined' || useExporting.getState().ask.filmAs !== 'mp4') return;
  const can = await VideoEncoder.isConfigSupported(H264).catch(() => null);
  if (can?.supported !== true && useExporting.getState().ask.filmAs === 'mp4') changeExport({ filmAs: 'webm' });
}
