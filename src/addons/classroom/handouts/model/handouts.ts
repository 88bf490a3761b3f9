// Lesson export formats for printing and for other tools.
import type { Lesson } from '../../lessons/model/lesson.ts';
import type { HandoutId } from './handout-ids.ts';
import { generateMoodleXml } from './moodle.ts';
import { generateTeacherNotes } from './teacher-notes.ts';
import { generateWorksheetHtml } from './worksheet-html.ts';
import type { WorksheetOptions } from './worksheet.ts';

export interface HandoutFormat {
  readonly id: HandoutId;
  readonly title: string;
  readonly description: string;
  readonly mimeType: string;
  readonly extension: string;
  readonly isForStudents: boolean;
  /** Yields the file in chunks, at least one for each simulated lesson step, because simulation can be slow. */
  readonly make: (lessons: readonly Lesson[], options?: Partial<WorksheetOptions>) => Generator<string>;
}

export const HANDOUT_FORMATS: readonly HandoutFormat[] = [
  {
    id: 'moodle',
    title: 'Questions for Moodle',
    description: 'Every question with its feedback. Import the file into Moodle’s question bank as “Moodle XML format”.',
    mimeType: 'application/xml',
    extension: 'xml',
    isForStudents: true,
    make: (lessons) => generateMoodleXml(lessons),
  },
  {
    id: 'worksheet',
    title: 'Handout',
    description: 'The questions in order, with space for an explanation. The answer key is in the notes for the teacher.',
    mimeType: 'text/html',
    extension: 'html',
    isForStudents: true,
    make: (lessons, options) => generateWorksheetHtml(lessons, { onePerPage: false, ...options }),
  },
  {
    id: 'notes',
    title: 'Notes for the teacher',
    description: 'The learning goal, the duration, the handout’s answer key, and the answer and common mistakes for each step.',
    mimeType: 'text/html',
    extension: 'html',
    isForStudents: false,
    make: generateTeacherNotes,
  },
];
