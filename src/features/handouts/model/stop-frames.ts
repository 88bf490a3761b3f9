import type { Lesson } from '../../lessons/model/lesson.ts';
import { lastLessonStopPerRun } from '../../lessons/model/stop-scenario.ts';
import { visitLessonStops } from '../../lessons/model/visit-stops.ts';
import type { ScenarioInterpreter } from '../../../core/scenario/interpreter.ts';
import { describeEvent } from '../../../core/narration/describe.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { buildViewFrame } from '../../../core/view/project-frame.ts';

/** Number of log slots that fit in a handout image. */
const VISIBLE_SLOTS = 16;

/** Runs the lesson and yields the cluster's view data at each lesson step, in order. */
export function* generateLessonSnapshots(lesson: Lesson): Generator<Frame> {
  let first = 0;
  for (const last of lastLessonStopPerRun(lesson)) {
    for (const script of visitLessonStops(lesson, first, last)) yield frameOf(script);
    first = last + 1;
  }
}

function frameOf({ runner }: ScenarioInterpreter): Frame {
  const { world, last, checks, violation } = runner;
  const sentence = last === null ? 'Nothing has happened yet.' : describeEvent(last, world).text;
  return buildViewFrame(world, { firstSlot: null, slots: VISIBLE_SLOTS }, checks, sentence, { violation });
}
