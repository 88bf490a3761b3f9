// Moves through the parts of the open lecture. Loaded on demand.
import { engine } from '../engine/engine-client.ts';
import { findLastPosition } from '../runs/last-position.ts';
import type { StepTarget } from '../playback/sequence-guide.ts';
import { moveInSequence } from '../playback/step-playback.ts';
import { continueIn, enqueueMove, moveBackward, moveForward, type Continuation, type RunEntry } from './continuation.ts';
import { openPart } from './lecture-parts.ts';
import { getOpenPart, useOpenLecture, type OpenPart } from './open-lecture.ts';

export const formatPartNumber = ({ lecture, index }: OpenPart): string => `Part ${index + 1} of ${lecture.parts.length}`;

/** Resolves to false if the part did not open. */
export const showPart = (index: number, entry: RunEntry = 'start'): Promise<boolean> =>
  enqueueMove(() => continueIn({ open: () => openPart(index) }, entry));

/** Returns the index of the open lecture's part in which the user has left it. */
export async function findLeftPart(): Promise<number | undefined> {
  const { parts } = useOpenLecture.getState().lecture!;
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
