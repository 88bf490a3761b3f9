// Positions in requests. The page checks a stored position with the schema that the worker applies to a request.
import * as v from 'valibot';
import { MAX_SUBSTEPS } from '../../core/history/step-position.ts';
import { LAST_STEP_INDEX } from '../../core/view/board/step.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

const substep = v.optional(v.pipe(count, v.maxValue(MAX_SUBSTEPS)));

export const stepPositionSchema = v.object({ event: count, index: v.pipe(count, v.maxValue(LAST_STEP_INDEX)), substep });

/** The position at which a run reopens. */
export const lastViewedPositionSchema = v.object({
  session: v.string(),
  branch: count,
  /** The playhead's virtual time. */
  at: count,
  /** The displayed event, its selected step, and the branch's last event at that time. Absent while the run plays at its end. */
  place: v.optional(v.object({ event: count, step: v.nullable(count), substep, tip: count })),
  /** The time at which the user went there, in ms since the Unix epoch. The page adds it, so that a restore keeps the later position. */
  movedAt: v.optional(count),
});
