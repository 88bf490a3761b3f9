// Applies the published version of a run or an assignment to a student's copy.
import { sameJson } from '../../../../base/index.ts';
import type { Bookmark } from '../../../../core/history/run-annotations.ts';
import type { Run } from '../../../../core/history/run.ts';
import { parseAssignment, printAssignment, type HomeworkAssignment } from '../../../../core/scenario/assignment.ts';
import { readTrace, writeTrace, type TraceFile } from '../../../../core/trace/trace-file.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { makeVariantFile } from '../../homework/job/assignment-jobs.ts';
import { containsPoint, mergeRun } from '../model/merge-run.ts';
import { asksTheSame, carryAnswers } from '../../../../core/documents/answers.ts';
import type { Copy, CopyStart } from '../../../../core/documents/copy.ts';
import { makeStart } from '../../../../core/documents/copy-start.ts';
import { fingerprintOf } from '../../../../core/documents/work.ts';

/** Three traces. `base` is the version from which the copy was made, or '' if that is unknown. */
export type Versions = Readonly<Record<'copy' | 'base' | 'published', string>> & { readonly answers?: Copy['answers'] };

type RunChange = 'goals' | 'question' | 'questions' | 'deadline' | 'points' | 'allowed';

export interface RunCorrection {
  /** `merged`: the trace has all of the student's work. `restarted`: the histories cannot be in one run. */
  readonly outcome: 'unchanged' | 'merged' | 'restarted';
  readonly trace: string;
  /** The changes that can affect the student's answers. */
  readonly changes: readonly RunChange[];
  readonly movedBookmarks?: number;
  /** Describes the published version as this student starts from it. */
  readonly start: CopyStart;
  readonly answers: Copy['answers'];
}

export const readCourseTrace = (text: string): TraceFile => readTraceOrThrow({ name: 'The course’s run', text });

export function findTask({ bookmarks }: Pick<Run, 'bookmarks'>): (HomeworkAssignment & { readonly bookmark: Bookmark }) | null {
  const bookmark = bookmarks.find(({ text }) => parseAssignment(text) !== null);
  return bookmark === undefined ? null : { ...parseAssignment(bookmark.text)!, bookmark };
}

/** Returns the trace from which this student starts, which is a variant if the assignment has them. */
export const startingTraceOf = (trace: string, student: string | undefined): string =>
  student === undefined || findTask(readCourseTrace(trace).run)?.variants === undefined ? trace : makeVariantFile({ trace, student });

/** Releases write different texts for the same run. */
const toCurrentText = (trace: string): string => writeTrace(readCourseTrace(trace).run, new Map());

export function correctRun(versions: Versions): RunCorrection {
  const copy = readCourseTrace(versions.copy);
  const startingTrace = startingTraceOf(versions.published, copy.run.header.student);
  const published = readCourseTrace(startingTrace);
  // A variant is compared with its own start, but a later correction needs the version that all students have.
  const start = { ...makeStart(readCourseTrace(versions.published).run), work: fingerprintOf(published.run) };
  const { answers = {} } = versions;
  if (versions.base !== '' && toCurrentText(versions.base) === toCurrentText(versions.published))
    return { outcome: 'unchanged', trace: versions.copy, changes: [], start, answers };
  const carryTo = ({ bookmarks }: Run): Copy['answers'] => carryAnswers(answers, copy.run.bookmarks, bookmarks);
  const base = versions.base === '' ? published.run : readCourseTrace(versions.base).run;
  const isAssignment = findTask(published.run) !== null;
  const changes = isAssignment ? listTaskChanges(copy.run, published.run) : listQuestionChanges(copy.run, published.run);
  const mergedLecture = isAssignment ? null : mergeRun(copy, base, published);
  const merged = isAssignment ? mergeAssignment(copy, published.run) : mergedLecture;
  if (merged !== null) {
    const trace = writeTrace(merged.run, merged.digests);
    const outcome = trace === writeTrace(copy.run, copy.digests) ? 'unchanged' : 'merged';
    // Together, the two versions can exceed a limit, such as the number of bookmarks.
    if (readTrace(trace).ok)
      return { outcome, trace, changes, movedBookmarks: mergedLecture?.movedBookmarks ?? 0, start, answers: carryTo(merged.run) };
  }
  const { author, notes } = copy.run;
  const trace = isAssignment ? writeTrace({ ...published.run, author, notes }, published.digests) : startingTrace;
  return { outcome: 'restarted', trace, changes, start, answers: carryTo(published.run) };
}

/** Returns null if the student's run could not be submitted for the published assignment. */
function mergeAssignment({ run, digests }: TraceFile, published: Run): TraceFile | null {
  const [before, after] = [findTask(run), findTask(published)!];
  if (before?.bookmark.event !== after.bookmark.event || !containsPoint(published, run, before.bookmark)) return null;
  if (before.variants === undefined && after.variants !== undefined) return null;
  const { solversUsed } = before;
  const text = solversUsed === undefined ? after.bookmark.text : printAssignment({ ...after, solversUsed });
  const bookmarks = run.bookmarks.map((each) => (each === before.bookmark ? { ...after.bookmark, branch: each.branch, text } : each));
  const title = run.title === before.bookmark.title ? published.title : run.title;
  return { run: { ...run, title, bookmarks, notation: published.notation ?? '' }, digests };
}

const FIELDS_BY_CHANGE = [
  ['question', ['question']],
  ['goals', ['goals']],
  ['deadline', ['by']],
  ['points', ['points', 'answerPoints']],
  ['allowed', ['allowed', 'solversOff']],
] as const;

function listTaskChanges(copy: Run, published: Run): readonly RunChange[] {
  const [before, after] = [findTask(copy), findTask(published)];
  return FIELDS_BY_CHANGE.filter(([, fields]) => fields.some((field) => !sameJson(before?.[field], after?.[field]))).map(
    ([change]) => change,
  );
}

function listQuestionChanges(copy: Run, published: Run): readonly RunChange[] {
  const isNew = (bookmark: Bookmark): boolean =>
    bookmark.question !== undefined && !copy.bookmarks.some((old) => asksTheSame(bookmark, old));
  return published.bookmarks.some(isNew) ? ['questions'] : [];
}
