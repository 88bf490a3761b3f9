// Lectures that releases saved with a bookmark on every step, and one whose steps no longer exist.
import { readFileSync } from 'node:fs';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import { traceToLessonText } from './lesson.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import type { StepPosition } from '../../../core/view/board/step.ts';

export interface RecordedStep extends StepPosition {
  /** The kind of the step's first claim. Unlike the step's text, it stays the same in later versions. */
  readonly claim: string;
}

export interface StoredLecture {
  readonly name: string;
  readonly trace: string;
  readonly bookmarks: readonly Omit<Bookmark, 'branch'>[];
  /** The lecture, exported as a lesson. */
  readonly lesson: string;
  /** The event of each stop of the lesson. Release 0.3.0 exported a story with other events than those of its bookmarks. */
  readonly lessonEvents: readonly number[];
}

interface ReleasedLecture extends StoredLecture {
  readonly steps: readonly RecordedStep[];
}

/** Does not use the trace reader, because the tests must notice if it drops or changes a bookmark. */
function listBookmarks(trace: string): StoredLecture['bookmarks'] {
  const lines = trace
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Bookmark & { readonly type?: string });
  return lines.filter(({ type }) => type === 'bookmark').map(({ type: _type, branch: _branch, ...bookmark }) => bookmark);
}

export const RELEASED_LECTURES: readonly ReleasedLecture[] = readFileSync(
  'src/features/export/job/testdata/released-lectures.jsonl',
  'utf8',
)
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Omit<ReleasedLecture, 'bookmarks'>)
  .map((lecture) => ({ ...lecture, bookmarks: listBookmarks(lecture.trace) }));

/**
 * Returns a lecture with six stops. The first two are at an event without steps. The third is at an event's last step, and the next two
 * are beyond it. The last is beyond the steps of the run's last event. The second and the fourth have a question.
 */
export function makeStaleLecture(): StoredLecture {
  const name = 'a lecture with missing steps';
  const source = { name, text: RELEASED_LECTURES.find((lecture) => lecture.name === 'multi-paxos-failover of 0.5.0')!.trace };
  const cursor = makeRunCursor(source);
  const steps = [...cursor.steps(0, Infinity)].filter(({ substep }) => substep === undefined);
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
