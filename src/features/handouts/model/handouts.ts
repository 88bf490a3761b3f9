// Lesson export formats for printing and for other tools.
import type { Lesson } from '../../lessons/model/lesson.ts';
import type { generateLessonSnapshots } from './stop-frames.ts';
import { generateMoodleXml } from './moodle.ts';
import { generateTeacherNotes } from './teacher-notes.ts';
import { generateWorksheet } from './worksheet.ts';

export interface HandoutFormat {
  readonly id: 'moodle' | 'worksheet' | 'notes';
  readonly title: string;
  readonly sentence: string;
  readonly type: string;
  readonly extension: string;
  /**
   * Yields the file in chunks, one per lesson step, because simulation can be slow. Pass `frames` to simulate on another engine version.
   */
  readonly make: (lessons: readonly Lesson[], frames?: typeof generateLessonSnapshots) => Generator<string>;
}

export const HANDOUT_FORMATS: readonly HandoutFormat[] = [
  {
    id: 'moodle',
    title: 'Questions for Moodle',
    sentence: 'Every question with its picture, for the question bank of Moodle: Import, Moodle XML format.',
    type: 'application/xml',
    extension: 'xml',
    make: generateMoodleXml,
  },
  {
    id: 'worksheet',
    title: 'Worksheet',
    sentence: 'The questions for paper, each on a page of its own with its picture, and room for the reason.',
    type: 'text/html',
    extension: 'html',
    make: generateWorksheet,
  },
  {
    id: 'notes',
    title: 'Notes for the teacher',
    sentence: 'Aim, time, what to show at each stop, the right answers, and what students get wrong.',
    type: 'text/html',
    extension: 'html',
    make: generateTeacherNotes,
  },
];
