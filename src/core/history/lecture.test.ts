import { expect, it } from 'vitest';
import { findLecture, findRunStart, type LectureRun } from './lecture.ts';

const stop = (branch: number, event: number) => ({ branch, event, title: '', text: '' });

/** Branches 2 and 3 leave the lecture between its steps and before them. */
const RUN: LectureRun = {
  lecture: 'bookmarks',
  bookmarks: [stop(1, 10), stop(1, 30), { ...stop(1, 40), skipped: true }],
  branches: [
    { id: 1, parent: null, forkEvent: 0 },
    { id: 2, parent: 1, forkEvent: 20 },
    { id: 3, parent: 1, forkEvent: 5 },
  ],
  current: 1,
};

it.each([1, 2, 3])('finds the lecture of a file without a stored end from branch %i', (current) => {
  expect(findLecture({ ...RUN, current })).toEqual({
    branch: 1,
    stops: RUN.bookmarks.slice(0, 2),
    isSelection: true,
    end: { branch: 1, event: 30 },
  });
});

it('follows the stored end if two branches have selected steps, and otherwise the current branch', () => {
  const run = { ...RUN, bookmarks: [...RUN.bookmarks, stop(2, 25), stop(2, 26)], current: 2 };
  expect(findLecture({ ...run, lectureEnd: { branch: 1, event: 30 } }).branch).toBe(1);
  expect([1, 2].map((current) => findLecture({ ...run, current }).branch)).toEqual([1, 2]);
});

it('survives the removal of the branch that it ended on', () => {
  expect(findLecture({ ...RUN, lectureEnd: { branch: 9, event: 50 } }).end).toEqual({ branch: 1, event: 30 });
});

it('is the current branch while no step is selected', () => {
  expect(findLecture({ ...RUN, bookmarks: [], current: 3 })).toEqual({ branch: 3, stops: [], isSelection: false, end: undefined });
});

it('starts a run at its first selected step, or else where its scenario opens, or else at its first step', () => {
  const scenario = { branches: RUN.branches, current: 1, bookmarks: [], introduction: { event: 15 } };
  expect(findRunStart({ ...RUN, introduction: { event: 5 } })).toBe(RUN.bookmarks[0]);
  expect(findRunStart(scenario)).toEqual({ branch: 1, event: 15 });
  expect(findRunStart({ ...scenario, current: 2 })).toEqual({ branch: 1, event: 15 });
  expect(findRunStart({ ...scenario, introduction: undefined })).toEqual({ branch: 1, event: 0 });
});

it('does not start at an opening that the branch never reaches, or that lies after a bookmark', () => {
  const scenario = { branches: RUN.branches, current: 1, bookmarks: [], introduction: { event: 15 } };
  expect(findRunStart({ ...scenario, current: 3 })).toEqual({ branch: 1, event: 0 });
  expect(findRunStart({ ...scenario, bookmarks: [stop(1, 10)] })).toEqual(stop(1, 10));
});

it('keeps a lecture without a selection on its stored branch, up to its stored end', () => {
  const { lecture: _, ...edited } = { ...RUN, current: 2 };
  const stored = findLecture({ ...edited, lectureEnd: { branch: 1, event: 20 } });
  expect(stored).toEqual({ branch: 1, stops: [RUN.bookmarks[0]], isSelection: false, end: { branch: 1, event: 20 } });
  expect(findLecture({ ...edited, bookmarks: [], lectureEnd: { branch: 3 } })).toMatchObject({ branch: 3, end: undefined });
});
