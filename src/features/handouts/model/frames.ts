import type { Lesson } from '../../lessons/model/lesson.ts';
import { lastStops } from '../../lessons/model/script.ts';
import { visitStops } from '../../lessons/model/visit-stops.ts';
import type { Script } from '../../../core/scenario/script.ts';
import { describe } from '../../../core/narration/describe.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { projectFrame } from '../../../core/view/project-frame.ts';

/** Number of log slots that fit in a handout image. */
const SLOTS = 16;

/** Runs the lesson and yields one frame per stop, in order. */
export function* framesOf(lesson: Lesson): Generator<Frame> {
  let first = 0;
  for (const last of lastStops(lesson)) {
    for (const script of visitStops(lesson, first, last)) yield frameOf(script);
    first = last + 1;
  }
}

function frameOf({ runner }: Script): Frame {
  const { world, last, checks, violation } = runner;
  const sentence = last === null ? 'Nothing has happened yet.' : describe(last, world).text;
  return projectFrame(world, { firstSlot: null, slots: SLOTS }, checks, sentence, { violation });
}
