// The formats of the export dialog, in its order.
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';
import type { ExportFormatId } from '../state/export-state.ts';

interface FormatDescription {
  readonly id: ExportFormatId;
  readonly title: string;
  readonly sentence: string;
}

export const MAIN_FORMATS: readonly FormatDescription[] = [
  { id: 'page', title: 'Web page', sentence: 'One HTML file that contains Synod and this run, and works offline.' },
  { id: 'slides', title: 'Slides', sentence: 'One slide per step of the lecture, as a PDF or as images. Private notes are left out.' },
  { id: 'video', title: 'Video', sentence: 'The run as MP4, WebM or GIF. Private notes are left out.' },
  {
    id: 'picture',
    title: 'Picture',
    sentence: 'The current moment as a color slide: the cluster, the log, the space–time diagram or the load.',
  },
  {
    id: 'figure',
    title: 'Figure for print',
    sentence: 'A black-and-white figure for an exam or a paper, with text of at least 8 pt at text width.',
  },
  {
    id: 'lesson',
    title: 'Lesson',
    sentence:
      'A Markdown lesson with the selected steps. Its text includes the answers. Open it in Synod to take the lesson or to add questions.',
  },
];

/** The dialog has one entry for all of these, with a list. */
export const OTHER_FORMATS: readonly FormatDescription[] = [
  ...EXPORT_FORMATS,
  { id: 'messages', title: 'Picture for each message', sentence: 'A ZIP file with one captioned picture per message.' },
];

/** These formats report the requests of clients, which Paxos for one value does not have. */
export const CLIENT_FORMATS: readonly string[] = ['history', 'edn', 'csv'];
