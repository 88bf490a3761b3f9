// Opens and collects the parts of the open lecture. Loaded on demand.
import { errorMessageOf } from '../../../base/index.ts';
import type { Audience, PrivateContent } from '../../../core/documents/student-copy.ts';
import type { LectureFile } from '../../../core/trace/lecture-file.ts';
import { useRunState } from '../engine/run-state.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { listPrivateTraceContent, traceForAudience } from '../sharing/shared-copy.ts';
import { useOpenLecture, type LecturePart } from './open-lecture.ts';
import { useGivenResponses } from './responses.ts';

export const namePart = (index: number, { title }: Pick<LecturePart, 'title'>): string => `Part ${index + 1}, “${title}”`;

/** Makes a part the open run, at any position. */
export async function openPart(index: number): Promise<OpenRunResult> {
  const { lecture } = useOpenLecture.getState();
  if (lecture?.parts[index] === undefined) return { ok: false, error: `The lecture has no part ${index + 1}.` };
  if (lecture.parts[index].run === useRunState.getState().run?.id) return { ok: true };
  const opened = await lecture.openRun(index);
  if (opened.ok && useOpenLecture.getState().lecture === lecture) markOpenRunAsPart(index);
  return opened;
}

/** A stored lecture knows its runs. Any other source learns them here. */
export function markOpenRunAsPart(index: number): void {
  const { lecture } = useOpenLecture.getState();
  if (lecture?.parts[index] === undefined || lecture.storedId !== undefined) return;
  const [{ run: earlier }, { id: run }] = [lecture.parts[index], useRunState.getState().run!];
  // A part that is not stored opens as a new run each time.
  if (earlier !== null) useGivenResponses.setState((given) => ({ [run]: given[earlier] }));
  const parts = lecture.parts.with(index, { ...lecture.parts[index], run });
  useOpenLecture.setState({ lecture: { ...lecture, parts } });
}

/** Returns a copy of every part. Rejects with a message that names a part that cannot be read, so no export is ever incomplete. */
export async function collectLecture(
  audience: Audience,
  { isForLink = false, lecture = useOpenLecture.getState().lecture! } = {},
): Promise<LectureFile> {
  if (lecture.parts.length === 0) throw new Error('The lecture has no parts yet.');
  const parts: string[] = [];
  for (const [index, part] of lecture.parts.entries()) {
    try {
      parts.push(await lecture.readTrace(index, isForLink));
    } catch (cause) {
      throw new Error(`${namePart(index, part)}, cannot be read. ${errorMessageOf(cause)}`, { cause });
    }
  }
  return lectureForAudience(audience, { title: lecture.title, parts });
}

const lectureForAudience = async (audience: Audience, { title, parts }: LectureFile): Promise<LectureFile> => ({
  title,
  parts: await Promise.all(parts.map((trace) => traceForAudience({ audience }, trace, 'part'))),
});

/** Lists what the student copy of a teacher copy leaves out. */
export const listPrivateLectureContent = ({ parts }: LectureFile): PrivateContent[] => [
  ...new Set(parts.flatMap((trace) => listPrivateTraceContent(trace, 'part'))),
];
