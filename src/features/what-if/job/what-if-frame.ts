import { earliestDifferenceTime } from '../model/difference.ts';
import { describeWhatIfFinding, describeRunDifference } from '../model/describe-findings.ts';
import { describeStepTrigger } from '../model/describe-trigger.ts';
import { describeStepAction, printTriggerCondition, type WhatIfScript } from '../model/what-if-script.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import type { TimelineMarkerCollector } from '../../../runtime/host/time-track.ts';
import type { ScriptActionDescription, ReplayedActionOutcome, WhatIfTimelineData, WhatIfViewModel } from './what-if-types.ts';
import { buildSeedTable, describeSeedRepetitions } from '../model/describe-repetitions.ts';

export const describeScriptActions = (script: WhatIfScript): readonly ScriptActionDescription[] =>
  script.map((s) => ({ act: describeStepAction(s), says: describeStepTrigger(s), when: printTriggerCondition(s), at: s.at }));

/** Builds the view data for a what-if comparison. Both runs are identical up to event `from`. */
export function toWhatIfViewModel(
  answer: WhatIfResult,
  from: number,
  tracks: readonly [TimelineMarkerCollector, TimelineMarkerCollector],
): WhatIfViewModel {
  const { story, sides, until, difference, verdict, repetitions, caveats } = answer;
  const side = (i: 0 | 1): WhatIfTimelineData => {
    const { timeline } = sides[i];
    const { marks, leaderSpans } = tracks[i].frameOf(timeline.current);
    return { marks, leaderSpans, endsAt: timeline.stopped() === null ? until : timeline.live.at };
  };
  return {
    acts: story.map((_, i) => toReplayedAction(answer, i, from)),
    sides: [side(0), side(1)],
    until,
    difference:
      difference === null ? null : { at: earliestDifferenceTime(difference), each: difference.at, says: describeRunDifference(difference) },
    verdict: [
      ...verdict.map((finding) => describeWhatIfFinding(finding, story)),
      ...(repetitions === null ? [] : [describeSeedRepetitions(repetitions)]),
    ],
    seedTable: buildSeedTable(repetitions),
    caveats,
  };
}

function toReplayedAction({ story, leftOut, retold }: WhatIfResult, i: number, from: number): ReplayedActionOutcome {
  const { event, at } = story[i]!;
  if (event < from) return { at, not: '' };
  const not = leftOut.includes(i)
    ? 'Skipped, because it would undo the changed setting.'
    : ([...retold.skipped, retold.ends].find((n) => n?.step === i)?.why ?? '');
  return { at: retold.done.find((d) => d.step === i)?.at ?? null, not };
}
