// Encodes MP4 or WebM with WebCodecs and muxes the output with a library. Timestamps are in video time.
// This module is loaded lazily and imports the library by name. A dynamic import of the library would defeat tree shaking in the
// standalone page.
import { BufferTarget, canEncodeVideo, CanvasSource, Mp4OutputFormat, Output, WebMOutputFormat } from 'mediabunny';
import type { VideoExportJob, VideoFrameEncoder } from './export-types.ts';
import { UserFacingError } from '../../../runtime/host/rejected-error.ts';

/** MP4 uses only H.264, which presentation software and players support everywhere. */
const CODECS = { mp4: ['avc'], webm: ['vp9', 'vp8', 'av1'] } as const;
const UNSUPPORTED_MESSAGES = {
  mp4: 'This browser cannot write MP4 (it has no encoder for H.264). Export the video as WebM, or use another browser.',
  webm: 'This browser has no encoder for WebM (VP9, VP8 or AV1). Export the video as GIF, or use another browser.',
} as const;
/** Bits per pixel per second, suited to a mostly static drawing at 30 fps. */
const BITS_PER_PIXEL = 4;
const KEYFRAME_SECONDS = 2;

export async function makeVideoEncoder(canvas: OffscreenCanvas, job: VideoExportJob): Promise<VideoFrameEncoder> {
  const as = job.as === 'mp4' ? 'mp4' : 'webm';
  const bitrate = Math.round(canvas.width * canvas.height * BITS_PER_PIXEL);
  const supported = await Promise.all(
    CODECS[as].map((codec) => canEncodeVideo(codec, { width: canvas.width, height: canvas.height, bitrate }).catch(() => false)),
  );
  const codec = CODECS[as].find((_, i) => supported[i] === true);
  if (codec === undefined) throw new UserFacingError(UNSUPPORTED_MESSAGES[as]);
  const target = new BufferTarget();
  // Put the MP4 metadata before the video data so that the file can play while downloading.
  const format = as === 'mp4' ? new Mp4OutputFormat({ fastStart: 'in-memory' }) : new WebMOutputFormat();
  const output = new Output({ format, target });
  const source = new CanvasSource(canvas, { codec, bitrate, keyFrameInterval: KEYFRAME_SECONDS, latencyMode: 'quality' });
  output.addVideoTrack(source, { frameRate: job.fps });
  await output.start();
  // Both count frames at the job's frame rate.
  let length = 0;
  let lastPictureLength = 0;
  return {
    async add(seconds) {
      // A picture is encoded once, however long it lasts.
      lastPictureLength = Math.round(seconds * job.fps);
      if (lastPictureLength > 0) await source.add(length / job.fps, lastPictureLength / job.fps);
      length += lastPictureLength;
    },
    async end() {
      // Repeat the last picture at the end, because players stop as soon as the last frame starts.
      if (lastPictureLength > 1) await source.add((length - 1) / job.fps, 1 / job.fps);
      await output.finalize();
      return new Blob([target.buffer!], { type: `video/${as}` });
    },
  };
}
