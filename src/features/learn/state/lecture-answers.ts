// Keeps a student's answers to the questions of a published lecture. A corrected question has another key, so it is asked again.
import * as v from 'valibot';
import { readLocalJson, writeLocalJson } from '../../../ui/state/local-storage.ts';
import { responseKeyOf, useBookmarkResponses } from '../../../ui/state/open-question.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { appBasePath } from '../../../ui/state/tab-state.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useOpenCourseItem } from './open-item.ts';

const answersSchema = v.fallback(v.record(v.string(), v.number()), {});

/** Returns null outside a course item, and in front of a class, where every question starts unanswered. */
function findStorageKey(): string | null {
  const [{ id }, { lecture, embed }] = [useOpenCourseItem.getState(), useUiState.getState()];
  return id === null || lecture !== 'off' || embed ? null : `synod.answers.${appBasePath()}${id}`;
}

function restoreAnswers(): void {
  const key = findStorageKey();
  if (key !== null) useBookmarkResponses.setState(v.parse(answersSchema, readLocalJson(key)));
}

function storeAnswers(): void {
  const key = findStorageKey();
  if (key === null) return;
  // Another tab may have answered other questions.
  const responses = { ...v.parse(answersSchema, readLocalJson(key)), ...useBookmarkResponses.getState() };
  const answered = (useRunState.getState().run?.bookmarks ?? []).map(responseKeyOf).filter((each) => typeof responses[each] === 'number');
  if (answered.length > 0) writeLocalJson(key, Object.fromEntries(answered.map((each) => [each, responses[each]])));
}

export function watchLectureAnswers(): void {
  restoreAnswers();
  useOpenCourseItem.subscribe(restoreAnswers);
  useBookmarkResponses.subscribe(storeAnswers);
}
