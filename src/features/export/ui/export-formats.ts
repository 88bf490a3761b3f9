// The entries of the export dialog and their formats, in its order.
import { EXPORT_FORMATS } from '../../../core/trace/exports/formats.ts';
import type { ExportFormatId } from '../state/export-state.ts';

interface FormatDescription {
  readonly id: ExportFormatId;
  /** Names the format in its entry's list. The only format of an entry needs none. */
  readonly title?: string;
  readonly sentence: string;
}

export interface ExportEntry {
  readonly title: string;
  /** The label of the list, if the entry has several formats. */
  readonly listLabel?: string;
  /** The first is the default. */
  readonly formats: readonly FormatDescription[];
}

export const EXPORT_ENTRIES: readonly ExportEntry[] = [
  {
    title: 'Slides',
    listLabel: 'Content',
    formats: [
      { id: 'slides', title: 'Each step', sentence: 'One slide for each step of the lecture.' },
      { id: 'picture', title: 'The current moment', sentence: 'One picture of the current moment.' },
      { id: 'messages', title: 'Each message', sentence: 'One captioned picture for each message, in a ZIP file.' },
    ],
  },
  { title: 'Video', formats: [{ id: 'video', sentence: 'The steps as a video, without your private notes.' }] },
  { title: 'Figure for print', formats: [{ id: 'figure', sentence: 'A black-and-white figure for an exam or a paper.' }] },
  {
    title: 'Lesson',
    formats: [{ id: 'lesson', sentence: 'The lecture as a Markdown file that you can edit, and that Synod opens as a lesson.' }],
  },
  { title: 'For other tools', listLabel: 'Format', formats: EXPORT_FORMATS },
];

export const findExportEntry = (format: ExportFormatId): ExportEntry =>
  EXPORT_ENTRIES.find(({ formats }) => formats.some(({ id }) => id === format))!;

/** These formats follow the events of the displayed branch instead of the lecture. Mermaid has the range of the space-time figure. */
export const isEventFormat = (format: ExportFormatId): boolean =>
  format === 'messages' || EXPORT_FORMATS.some(({ id }) => id === format && id !== 'mermaid');

/** These formats report the requests of clients, which Paxos for one value does not have. */
export const CLIENT_FORMATS: readonly string[] = ['history', 'edn', 'csv'];
