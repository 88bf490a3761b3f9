import * as v from 'valibot';
import { expect, it } from 'vitest';
import { CourseSchema, findByCourseId, listCourseEntries, listCourseRows, type CourseItem } from './course.ts';

const item = (id: string, kind: CourseItem['kind'], title: string): CourseItem => ({ id, kind, title, description: '', text: '' });

it('lists a lecture and the lesson with its title in one row, and keeps both addresses', () => {
  const items = [
    item('gap-lesson', 'Lesson', 'A gap'),
    item('gap', 'Run', 'A gap'),
    item('gap-again', 'Run', 'A gap'),
    item('gap-task', 'Assignment', 'A gap'),
    item('reads', 'Lesson', 'Reads'),
  ];
  const rows = listCourseRows({ title: 'Course', notation: '', items });
  expect(rows.map(({ entry, lesson }) => [entry.id, lesson?.id])).toEqual([
    ['gap', 'gap-lesson'],
    ['gap-again', undefined],
    ['gap-task', undefined],
    ['reads', undefined],
  ]);
  expect(findByCourseId(items, 'gap-lesson')).toBe(items[0]);
});

it('reads the separate list of media that releases up to 0.6.0 published', () => {
  const picture = (id: string, position: number): object => ({ id, kind: 'Picture', title: id, url: `media/${id}`, bytes: 1, position });
  const course = v.parse(CourseSchema, {
    title: 'Course',
    notation: '',
    items: [item('week--one', 'Run', 'One'), item('week--two', 'Run', 'Two'), item('task', 'Assignment', 'Task')],
    lectures: [{ id: 'week', kind: 'Run', title: 'Week', description: '', parts: ['week--one', 'week--two'] }],
    media: [picture('a.svg', 0), picture('b.svg', 2), picture('c.svg', 4)],
  });
  expect(listCourseEntries(course).map(({ id }) => id)).toEqual(['a.svg', 'week', 'b.svg', 'task', 'c.svg']);
  expect(course.items.map(({ id }) => id)).toEqual(['a.svg', 'week--one', 'week--two', 'b.svg', 'task', 'c.svg']);
  expect(v.parse(CourseSchema, course)).toEqual(course);
});
