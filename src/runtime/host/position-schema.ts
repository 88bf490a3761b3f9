// The position at which a run reopens. The page checks what it has stored with the schema that the worker applies to a request.
import * as v from 'valibot';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

export const lastViewedPositionSchema = v.object({
  session: v.string(),
  branch: count,
  /** The playhead's virtual time. */
  at: count,
  /** The displayed event, its selected step, and the branch's last event at that time. Absent while the run plays at its end. */
  place: v.optional(v.object({ event: count, step: v.nullable(count), tip: count })),
});
