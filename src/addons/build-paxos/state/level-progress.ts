// The progress in Build Paxos. A level is stored like a lesson.
import { editItem, getItems } from '../../../ui/state/content/item-access.ts';
import type { ItemsById } from '../../../ui/state/content/item-index.ts';
import { LADDER_ID, LEVELS } from '../model/ladder/levels.ts';

const progressIdOf = (draftKey: string, levelId: string): string => `${draftKey}/${levelId}`;

export const isLevelPassed = (progress: ItemsById<'progress'>, draftKey: string, levelId: string): boolean =>
  progress[progressIdOf(draftKey, levelId)]?.done === true;

export const countPassedLevels = (progress: ItemsById<'progress'>): number =>
  LEVELS.filter(({ id }) => isLevelPassed(progress, LADDER_ID, id)).length;

const markDone = (id: string): void => editItem('progress', id, () => ({ stop: 0, answers: {}, done: true }));

export function markLevelPassed(draftKey: string, levelId: string): void {
  markDone(progressIdOf(draftKey, levelId));
  if (countPassedLevels(getItems('progress')) === LEVELS.length) markDone(LADDER_ID);
}
