// The lectures of the releases, and one whose steps no longer exist.
import type { Bookmark } from '../../src/core/history/run-annotations.ts';
import { writeTrace } from '../../src/core/trace/trace-file.ts';
import { traceToLessonText } from '../../src/features/export/job/lesson.ts';
import { readTraceOrThrow } from '../../src/runtime/traces/open-source.ts';
import { makeRunCursor } from '../../src/runtime/traces/run-walker.ts';
import type { LecturePin } from './lectures.ts';
import { readRecordLines } from './releases.ts';

export interface StoredLecture extends Omit<LecturePin, 'steps'> {
  readonly bookmarks: readonly Omit<Bookmark, 'branch'>[];
}

/** Does not use the trace reader, because the tests must notice if it drops or changes a bookmark. */
function listBookmarks(trace: string): StoredLecture['bookmarks'] {
  const lines = trace
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Bookmark & { readonly type?: string });
  return lines.filter(({ type }) => type === 'bookmark').map(({ type: _type, branch: _branch, ...bookmark }) => bookmark);
}

export const RELEASED_LECTURES: readonly (StoredLecture & LecturePin)[] = readRecordLines<LecturePin>('lectures.jsonl').map((pin) => ({
  ...pin,
  name: `${pin.name} of ${pin.release}`,
  bookmarks: listBookmarks(pin.trace),
}));

/**
 * Returns a lecture with six stops. The first two are at an event without steps. The third is at an event's last step, and the next two
 * are beyond it. The last is beyond the steps of the run's last event. The second and the fourth have a question.
 */
export function makeStaleLecture(): StoredLecture {
  const name = 'a lecture with missing steps';
  const source = { name, text: RELEASED_LECTURES.find((lecture) => lecture.name === 'multi-paxos-failover.synod of 9b758cc')!.trace };
  const cursor = makeRunCursor(source);
  const steps = [...cursor.steps!(0, Infinity)];
  const next = steps.find(({ event }, i) => i > 1 && event > steps[i - 1]!.event + 1)!;
  const last = steps.findLast(({ event }) => event === next.event)!;
  const positions = [
    ...[1, 2].map((step) => ({ event: last.event - 1, step })),
    ...[0, 1, 3].map((offset) => ({ event: last.event, step: last.index + offset })),
    { event: cursor.end, step: 98 },
  ];
  const { run, digests } = readTraceOrThrow(source);
  const answers = [true, false].map((right) => ({ text: right ? 'Yes' : 'No', right }));
  const bookmarks = positions.map((position, i): Bookmark => ({
    ...position,
    branch: run.current,
    title: `Caption ${i}`,
    explanation: `Explanation ${i}.`,
    text: '',
    ...([1, 3].includes(i) && { question: { ask: `Question ${i}?`, answers, why: `Reason ${i}.` } }),
  }));
  const trace = writeTrace({ ...run, bookmarks }, digests);
  return {
    name,
    trace,
    lesson: traceToLessonText({ name, text: trace }),
    lessonEvents: positions.map(({ event }) => event),
    bookmarks: listBookmarks(trace),
  };
}
