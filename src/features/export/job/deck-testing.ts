// A lecture with parts for the tests of its slides.
import { toStopPosition } from '../../../core/history/step-position.ts';
import { makeLinearRun } from '../../../core/history/run.ts';
import { makeRunAnnotations, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { LectureFile } from '../../../core/trace/lecture-file.ts';
import { writeTrace } from '../../../core/trace/trace-writer.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';

export const PRIVATE_NOTE = 'PRIVATE: wait for hands';
export const ANSWER = 'A quorum has promised.';
export const QUESTION = {
  ask: 'Who leads next?',
  answers: ['Nobody', 'The candidate', 'The old leader'].map((text, i) => ({ text, right: i === 1 })),
  why: ANSWER,
};

const SCENARIO = 'timeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until acknowledged 1\ncrash n1\ntimeout n2\nrun until leader n2';

/** Returns the trace of a failover. Each of `stops` selects one of its last steps. */
export function writePart(title: string, stops: readonly Partial<Bookmark>[], notation = ''): string {
  const cursor = makeRunCursor({ name: title, text: `cluster 5 clients=0\n${SCENARIO}` });
  const { header, journal, events } = cursor.course;
  const steps = [...cursor.steps(0, events)].filter(({ substep }) => substep === undefined).slice(-stops.length);
  const bookmarks = stops.map((stop, i): Bookmark => {
    const caption = stop.title === undefined && { title: 'Step', generatedTitle: true as const };
    return { branch: 0, ...toStopPosition(steps[i]!), title: '', text: '', ...caption, ...stop };
  });
  const selection = { bookmarks, lecture: 'bookmarks' as const, lectureEnd: { branch: 0, event: bookmarks.at(-1)!.event } };
  const annotations = { ...makeRunAnnotations(title, notation), ...selection };
  return writeTrace(makeLinearRun(annotations, { ...header, scripted: journal.length }, journal, events), new Map([[0, []]]));
}

/** The teacher copy of a lecture. Its first part has a question between two steps, and its second part has other names for the nodes. */
export const makeLecture = (): LectureFile => ({
  title: 'Consensus, week 3',
  parts: [
    writePart('A failover', [{ title: 'Before the vote', text: PRIVATE_NOTE }, { question: QUESTION }, { title: 'After the vote' }]),
    writePart('Other names', [{}, {}], 'names=S1'),
  ],
});

/** Markup, quotes, a replacement pattern, an emoji, Hebrew and Chinese. */
export const AWKWARD_TEXT = `<b>&amp; "x" 'y' </a:t> $& 🎉 שלום 共识`;
