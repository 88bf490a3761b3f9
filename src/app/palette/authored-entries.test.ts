// @module-tag slow
import { afterEach, expect, it } from 'vitest';
import type { Course, CourseItem } from '../../addons/classroom/learn/model/course.ts';
import { setCopy } from '../../ui/state/documents/copies.ts';
import { useUserLessons } from '../../ui/state/content/user-lessons.ts';
import { listAuthoredEntries } from './authored-entries.ts';
import { searchPalette } from './search-palette.ts';

const lessonAbout = (title: string, text: string): string => `# ${title}

An introduction.

It mentions Lamport.

## The start

\`\`\`scenario
cluster 3
run until leader
\`\`\`

One server leads.

## The vote

${text}

### Question: Is the decree passed?

- [x] Certainly
  > A secret reason.
- [ ] Never
  > Count again.
`;

const LESSON: CourseItem = {
  id: 'week-2',
  kind: 'Lesson',
  title: 'Кворумы',
  description: 'An introduction.',
  text: lessonAbout('Кворумы', 'The priests meet on an island.'),
};
const COURSE: Course = {
  title: 'Distributed Systems',
  notation: '',
  items: [
    { id: 'slides.pdf', kind: 'PDF', title: 'Slides of week 2', url: 'media/slides.pdf', bytes: 1 },
    LESSON,
    { id: 'first', kind: 'Run', title: 'The first lecture', description: '', text: '' },
    { id: 'homework-1', kind: 'Assignment', title: 'A new leader', description: 'Crown the fifth server.', text: '' },
  ],
};

const find = (query: string, course: Course | null = COURSE): readonly string[] =>
  searchPalette(listAuthoredEntries(course), query).results.map(({ entry, location }) =>
    [entry.kind, entry.title, location].filter(Boolean).join(' · '),
  );

afterEach(() => useUserLessons.setState({ lessons: [] }));

it.each([
  ['кворумы', 'Lesson · Кворумы'],
  ['Lamport', 'Lesson · Кворумы'],
  ['priests', 'Lesson · Кворумы · Step 2: The vote'],
  ['decree', 'Lesson · Кворумы · Step 2: The vote'],
  ['the first lecture', 'Lecture · The first lecture'],
  ['crown', 'Assignment · A new leader'],
  ['homework 1', 'Assignment · A new leader'],
  ['slides', 'PDF · Slides of week 2'],
])('finds the course’s material for “%s”', (query, expected) => expect(find(query)[0]).toBe(expected));

it.each(['certainly', 'secret'])('does not find an answer by “%s”', (query) => expect(find(query)).toEqual([]));

it('lists the student’s copy of a published lesson once, also if the course cannot be loaded', () => {
  setCopy('own-1', { purpose: 'received', item: { id: LESSON.id, checksum: '' } });
  useUserLessons.setState({ lessons: [{ id: 'own-1', name: 'quorums', text: LESSON.text }] });
  expect([find('priests').length, find('priests', null).length]).toEqual([1, 1]);
});

it('finds the current text of the user’s lesson, and skips a lesson with errors', () => {
  const store = (text: string): void =>
    useUserLessons.setState({
      lessons: [
        { id: 'own-2', name: 'mine', text: lessonAbout('Mine', text) },
        { id: 'own-3', name: 'broken', text },
      ],
    });
  store('Olives are traded.');
  expect(find('olives', null)).toEqual(['Lesson · Mine · Step 2: The vote']);
  store('Goats are traded.');
  expect([find('olives', null), find('goats', null)]).toEqual([[], ['Lesson · Mine · Step 2: The vote']]);
});
