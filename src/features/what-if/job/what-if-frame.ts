// Converts what-if results to frames for the page.
import { timeOf } from '../model/difference.ts';
import { NOTHING_DIFFERS, sayClause, sayDifference } from '../model/say-verdict.ts';
import { sayWhen } from '../model/say-when.ts';
import { sayAct, whenText, type Story } from '../model/story.ts';
import type { Answer } from '../model/what-if.ts';
import type { Track } from '../../../runtime/host/track.ts';
import type { ActFrame, ActThereFrame, SideFrame, WhatIfFrame } from './what-if-protocol.ts';

export const storyFrame = (story: Story): readonly ActFrame[] =>
  story.map((s) => ({ act: sayAct(s), says: sayWhen(s), when: whenText(s), at: s.at }));

/** Builds the frame for a what-if comparison. Both runs are identical up to event `from`. */
export function whatIfFrame(answer: Answer, from: number, tracks: readonly [Track, Track]): WhatIfFrame {
  const { story, sides, until, difference, verdict } = answer;
  const side = (i: 0 | 1): SideFrame => {
    const { timeline } = sides[i];
    const { marks, leaderSpans } = tracks[i].frameOf(timeline.current);
    return { marks, leaderSpans, endsAt: timeline.stopped() === null ? until : timeline.live.at };
  };
  return {
    acts: story.map((_, i) => actThere(answer, i, from)),
    sides: [side(0), side(1)],
    until,
    difference: difference === null ? null : { at: timeOf(difference), each: difference.at, says: sayDifference(difference) },
    verdict: verdict.length === 0 ? [NOTHING_DIFFERS] : verdict.map((clause) => sayClause(clause, story)),
  };
}

function actThere({ story, leftOut, retold }: Answer, i: number, from: number): ActThereFrame {
  const { event, at } = story[i]!;
  if (event < from) return { at, not: '' };
  const not = leftOut.includes(i)
    ? 'Left out: it would take back what is different.'
    : ([...retold.skipped, retold.ends].find((n) => n?.step === i)?.why ?? '');
  return { at: retold.done.find((d) => d.step === i)?.at ?? null, not };
}
