// The progress in Build Paxos. A level is stored like a lesson.
import { useUiState, type UiState } from '../../../ui/state/ui-state.ts';
import { LADDER_ID, LEVELS } from '../model/ladder/levels.ts';
import { editUiState } from '../../../ui/state/edit-ui-state.ts';

const progressIdOf = (draftKey: string, levelId: string): string => `${draftKey}/${levelId}`;

export const isLevelPassed = (lessons: UiState['lessons'], draftKey: string, levelId: string): boolean =>
  lessons[progressIdOf(draftKey, levelId)]?.done === true;

export const countPassedLevels = (lessons: UiState['lessons']): number =>
  LEVELS.filter(({ id }) => isLevelPassed(lessons, LADDER_ID, id)).length;

function markDone(id: string): void {
  editUiState(({ lessons }) => {
    lessons[id] = { stop: 0, answers: {}, done: true };
  });
}

export function markLevelPassed(draftKey: string, levelId: string): void {
  markDone(progressIdOf(draftKey, levelId));
  if (countPassedLevels(useUiState.getState().lessons) === LEVELS.length) markDone(LADDER_ID);
}
