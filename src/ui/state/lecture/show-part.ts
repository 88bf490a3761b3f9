// Moves through the parts of the open lecture. Loaded on demand.
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { findLastPosition } from '../runs/last-position.ts';
import { showNoticeUntilMove } from '../playback/play-from-start.ts';
import type { StepTarget } from '../playback/sequence-guide.ts';
import { moveInSequence } from '../playback/step-playback.ts';
import { continueIn, enqueueMove, moveBackward, moveForward, type Continuation, type RunEntry } from './continuation.ts';
import { openPart } from './lecture-parts.ts';
import { getOpenPart, useOpenLecture, type OpenPart } from './open-lecture.ts';
import { findStoredLecture } from './stored-lectures.ts';

export const formatPartNumber = ({ lecture, index }: OpenPart): string => `Part ${index + 1} of ${lecture.parts.length}`;

/** Resolves to false if the part did not open. */
export const showPart = (index: number, entry: RunEntry = 'start'): Promise<boolean> =>
  enqueueMove(() => continueIn({ open: () => openPart(index) }, entry));

/** Shows a lecture that the user has received: where an earlier visit has left it, or else at its start. */
export async function resumeLecture(): Promise<boolean> {
  const index = await findLeftPart();
  if (index === undefined) return showPart(0);
  if (!(await showPart(index, 'as left'))) return false;
  // The notice about a changed copy already says that it is not new.
  if (useRunState.getState().notices.some(({ id }) => id === 'lecture-copy')) return true;
  showNoticeUntilMove({
    id: 'continued-copy',
    title: 'You have opened this lecture before',
    text: 'It continues where you left it.',
    action: { label: 'Go to the start', run: () => void showPart(0) },
  });
  return true;
}

/** A teacher who opens the link of their own lecture sees its start, as students will. */
async function findLeftPart(): Promise<number | undefined> {
  const { storedId, parts } = useOpenLecture.getState().lecture!;
  if (findStoredLecture(storedId)?.file === undefined) return undefined;
  const ids = parts.map(({ run }) => run);
  // The runs are listed by their last use. One that has only been stored has no position.
  const runs = await engine.request('runs').catch(() => []);
  const left = runs.find(({ id }) => ids.includes(id) && findLastPosition(id) !== null);
  return left && ids.indexOf(left.id);
}

export function findAdjacentPart(direction: 1 | -1): Continuation | null {
  const current = getOpenPart();
  if (current === null) return null;
  const { lecture } = current;
  const index = current.index + direction;
  const title = lecture.parts[index]?.title;
  return title === undefined ? null : { label: formatPartNumber({ lecture, index }), title, open: () => openPart(index) };
}

/** What Next and Back do in a lecture that is not being presented. */
export const moveThroughParts = (to: StepTarget): Promise<boolean> =>
  enqueueMove(() =>
    to === 'next' ? moveForward(findAdjacentPart(1)) : to === 'previous' ? moveBackward(findAdjacentPart(-1)) : moveInSequence(to),
  );
