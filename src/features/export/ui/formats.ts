// Export formats in dialog order, each with a one-sentence description.
import type { ExportFormatId } from '../state/export-state.ts';
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';

export interface ExportFormatOption {
  readonly id: ExportFormatId;
  readonly title: string;
  readonly sentence: string;
}

export interface ExportFormatGroup {
  readonly title: string;
  readonly formats: readonly ExportFormatOption[];
}

export const EXPORT_FORMAT_GROUPS: readonly ExportFormatGroup[] = [
  {
    title: 'To show',
    formats: [
      {
        id: 'picture',
        title: 'Picture',
        sentence: 'The moment shown, for a slide or a page: SVG for slides and drawing programs, PNG for everything else.',
      },
      {
        id: 'diagram',
        title: 'Space–time diagram',
        sentence: 'Who sent what to whom, and when: the stretch that the diagram shows, or a few round trips around the moment shown.',
      },
      {
        id: 'cues',
        title: 'Slides from the cues',
        sentence: 'A slide for each bookmark, with its sentence and its question, and one more with the answer: a PDF, or pictures.',
      },
      {
        id: 'slides',
        title: 'Picture for each message',
        sentence: 'A ZIP of numbered pictures with their sentences, for slides that go on message by message.',
      },
      {
        id: 'film',
        title: 'Film',
        sentence:
          'From cue to cue, with the questions, or between two events: MP4 for slides and players, WebM for browsers, GIF for chats.',
      },
      {
        id: 'page',
        title: 'Stand-alone page',
        sentence: 'One HTML file with the whole laboratory and this run in it: any browser opens it, without a network.',
      },
      {
        id: 'lesson',
        title: 'Lesson',
        sentence: 'A text in which each bookmark of this run is a stop. Open it here to take it, and to add questions.',
      },
    ],
  },
  { title: 'For other tools', formats: EXPORT_FORMATS.map(({ id, title, sentence }) => ({ id, title, sentence })) },
];

export const VISUAL_FORMATS: ReadonlySet<string> = new Set(['picture', 'diagram', 'cues', 'slides', 'film']);

/** Formats that must start at the first event, because the tools that read them need all earlier events. */
export const FULL_HISTORY_FORMATS: ReadonlySet<string> = new Set(EXPORT_FORMATS.flatMap((e) => ('startsAnywhere' in e ? [] : [e.id])));

export const ALL_EXPORT_FORMATS: readonly ExportFormatOption[] = EXPORT_FORMAT_GROUPS.flatMap((g) => g.formats);

/** Video speeds, in virtual seconds per second. */
export const VIDEO_SPEEDS = [0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 100] as const;

export const VIDEO_FRAME_RATES = { mp4: [24, 30, 60], webm: [24, 30, 60], gif: [5, 10, 20] } as const;
/** Video widths in pixels, at 16:9. */
export const VIDEO_WIDTHS = { mp4: [1280, 1920, 2560], webm: [1280, 1920, 2560], gif: [640, 800, 1280] } as const;

/** Returns the value closest to `target` on a logarithmic scale. */
export const nearestOnLogScale = (values: readonly number[], target: number): number =>
  values.reduce((best, v) => (Math.abs(Math.log(v / target)) < Math.abs(Math.log(best / target)) ? v : best));
