// @vitest-environment happy-dom
// @module-tag soak
import 'fake-indexeddb/auto';
import { act, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findFinishingStop } from '../addons/classroom/lessons/model/lesson.ts';
import { findLessonById, moveInLesson, openLinkedLessonStop, resumeLesson, useLesson } from '../addons/classroom/lessons/state/player.ts';
import { listLessonPassages } from './palette/lesson-passages.ts';
import { initContentStore } from '../ui/state/content/content.ts';
import { findItem } from '../ui/state/content/item-access.ts';
import { useRunState } from '../ui/state/engine/run-state.ts';
import { closePage, renderPage } from './page-testing.tsx';

const lesson = { ...findLessonById('one-log')!, skipsSteps: true };
const lastStop = findFinishingStop(lesson);
const progress = () => findItem('progress', lesson.id);

async function openSearchResult(stop: number): Promise<void> {
  const passage = listLessonPassages(lesson).find(({ label }) => label.startsWith(`Step ${stop + 1}:`))!;
  act(() => passage.run!());
  await waitFor(() => expect(useLesson.getState()).toMatchObject({ stop, phase: 'there' }));
}

async function stepTo(stop: number): Promise<void> {
  for (let i = useLesson.getState().stop; i < stop; i++) await act(() => moveInLesson(lesson, 'next'));
}

beforeAll(async () => {
  await initContentStore(Promise.resolve(false));
  await renderPage('cluster 3 clients=0');
});
afterAll(closePage);

it('finishes a lesson only after the steps that a search result skipped', async () => {
  await openSearchResult(1);
  await stepTo(lastStop);
  // The browser's history reopens the step by its address.
  await act(() => openLinkedLessonStop(lesson, lastStop));
  await act(() => moveInLesson(lesson, 'next'));
  expect(progress()).toMatchObject({ stop: 0, done: false });
  expect(useRunState.getState().notices.at(-1)?.action?.label).toBe('Go to step 1');

  await act(() => resumeLesson(lesson));
  expect(useLesson.getState().stop).toBe(0);
  await stepTo(lastStop);
  await act(() => moveInLesson(lesson, 'next'));
  expect(progress()).toMatchObject({ stop: lastStop, done: true });
});
