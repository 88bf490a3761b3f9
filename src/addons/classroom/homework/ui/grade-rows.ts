// Builds the grade table: one row per submission, sorted by name, with its grade and any similar submissions.
import { indexBy } from '../../../../base/index.ts';
import type { GradingState } from '../state/grading.ts';
import { identifySubmissions } from '../state/class-submissions.ts';
import { buildRoster, type RosterEntry } from '../submissions/submission-roster.ts';
import type { GradedSubmission, GradingCriteria } from '../job/grading.ts';
import { scoreClass, type Mark, type Score } from '../gradebook/scores.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { describeGoal } from '../model/describe-goal.ts';
import { nameLettersKey } from '../model/student-id.ts';
import { answerIdsOf, listMarkKeys } from '../state/mark-keys.ts';
import { readMark, sheetIdOf, withStoredAnswerPoints, type MarkedAnswer } from '../state/marks.ts';
import { matchKeyOf, readGradebookDecisions, withStoredMatches } from '../state/gradebook-decisions.ts';
import type { ContentItemMap } from '../../../../ui/state/content/content-items.ts';

export interface GradeRow extends Pick<RosterEntry, 'id' | 'studentId' | 'path' | 'late' | 'refusal'>, MarkedAnswer {
  /** Student name from the learning platform, else the author in the file, else the file name. Namesakes get a suffix. */
  readonly name: string;
  /** Author recorded in the file if it differs from the student's name, otherwise ''. */
  readonly author: string;
  /** The student has another row, so the table also shows the path. */
  readonly sharesName: boolean;
  /** Paths of the student's files that are not graded. */
  readonly otherFiles: readonly string[];
  /** True for a challenge file that belongs to no known student, and so may be the teacher's assignment. */
  readonly mayBeAssignment: boolean;
  /** Null if the submission is not graded yet, or is unreadable (see `refusal`). */
  readonly graded: GradedSubmission | null;
  /** Null until the assignment is known. */
  readonly score: Score | null;
  readonly mark: Mark;
  /** The key under which the teacher's choice of a gradebook row is stored. */
  readonly matchKey: string;
  /** Students who submitted the same file. */
  readonly sameFile: readonly string[];
  /** Students whose files differ, but whose runs have identical actions at identical times. */
  readonly sameRun: readonly string[];
  /** Students whose runs start with identical actions and then diverge. */
  readonly sameStart: readonly string[];
  /** Students with the same written answer. */
  readonly sameAnswer: readonly string[];
}

type GradeRowSource = Pick<GradingState, 'submissionFiles' | 'graded' | 'assignmentIds'> &
  Partial<Pick<GradingState, 'assignment' | 'gradebook'>>;

/** Leaves out the files of the assignment, unless the goals come from the students' files instead. */
export function listIgnoredFiles({
  submissionFiles,
  assignmentIds,
  assignmentFile,
}: Pick<GradingState, 'submissionFiles' | 'assignmentIds' | 'assignmentFile'>): readonly RosterEntry[] {
  const { otherFiles } = buildRoster(submissionFiles, assignmentIds);
  return otherFiles.filter(({ id }) => assignmentFile === null || !assignmentIds.includes(id));
}

/** `items` holds the teacher's marks and matches. Lists of similar submissions are truncated to `maxNames`, because a class may share a solution. */
export function buildGradeRows(
  { submissionFiles, graded, assignmentIds, assignment = null, gradebook = null }: GradeRowSource,
  items: ContentItemMap = new Map(),
  maxNames = 5,
): readonly GradeRow[] {
  const { submissions, otherFiles } = buildRoster(submissionFiles, assignmentIds);
  const identified = identifySubmissions(submissions, { submissionFiles, graded });
  const answers = identified.map(answerIdsOf);
  const markKeys = listMarkKeys(assignment === null ? '' : sheetIdOf(assignment, items), answers, items);
  const named = identified.map((file, i) => ({
    ...file,
    markKey: markKeys[i]!,
    answerIds: answers[i]!,
    mark: readMark(items, markKeys[i]!),
    submitter: file.studentKey || file.id,
  }));
  const scoreInputs = named.map((file) => ({
    ...file,
    grade: file.graded?.grade ?? { author: '', verdict: 'refused' as const, acts: 0, goals: [], why: file.refusal },
    protocol: file.graded?.protocol,
    answer: file.graded?.answer ?? '',
  }));
  const decisions = assignment && gradebook && readGradebookDecisions({ assignment, gradebook, submissionFiles, graded }, items);
  const matched = decisions && withStoredMatches(gradebook, decisions, named);
  const criteria = assignment && withStoredAnswerPoints(assignment, items);
  const scores = criteria === null ? [] : scoreClass(scoreInputs, criteria, matched);
  const byName = indexBy(named, ({ name }) => [name]);
  const otherFilesByStudent = indexBy(otherFiles, ({ studentKey }) => [studentKey]);
  const sameFile = studentsBy(named, (g) => g.contentKey);
  const sameRun = studentsBy(named, (g) => g.actionsKey);
  const sameStart = studentsBy(named, (g) => g.firstActionsKey);
  const sameAnswer = studentsBy(named, (g) => normalizeAnswer(g.answer));
  return named
    .map((file, i): GradeRow => {
      const score = scores[i] ?? null;
      const { id, name, studentId, studentKey, path, late, graded: result, refusal } = file;
      const self: Students = new Map([[file.submitter, name]]);
      return {
        id,
        name,
        author: file.student !== '' && isDifferentName(file.student, file.author) ? file.author : '',
        studentId,
        path,
        sharesName: (byName.get(name)?.length ?? 0) > 1,
        otherFiles: (otherFilesByStudent.get(studentKey) ?? []).map((other) => other.path),
        mayBeAssignment: file.kind === 'challenge' && studentKey === '',
        late,
        graded: result !== null && score?.idCheck === 'rejected' ? { ...result, grade: score.grade } : result,
        refusal,
        score,
        markKey: file.markKey,
        answerIds: file.answerIds,
        mark: file.mark,
        matchKey: matchKeyOf(file),
        sameFile: namesExcept(sameFile(file), self, maxNames),
        sameRun: namesExcept(sameRun(file), sameFile(file), maxNames),
        sameStart: namesExcept(sameStart(file), sameRun(file), maxNames),
        sameAnswer: namesExcept(sameAnswer(file), self, maxNames),
      };
    })
    .sort((a, b) => COLLATOR.compare(a.name, b.name) || a.id - b.id);
}

const COLLATOR = new Intl.Collator(undefined, { numeric: true });

interface NamedSubmission {
  /** `studentKey`, or the file's ID if the uploader is unknown. Unlike the owner, it differs for a copy of a classmate's file. */
  readonly submitter: string | number;
  readonly name: string;
  readonly graded: GradedSubmission | null;
}

/** Student names, keyed by submitter. */
type Students = ReadonlyMap<NamedSubmission['submitter'], string>;

/** Groups submissions by `keyOf` and returns a function that lists the students in a given submission's group. */
function studentsBy(all: readonly NamedSubmission[], keyOf: (graded: GradedSubmission) => string): (file: NamedSubmission) => Students {
  const lookup = new Map<NamedSubmission, Students>();
  for (const group of indexBy(all, ({ graded }) => (graded === null ? [] : [keyOf(graded)])).values()) {
    const students = new Map(group.map(({ submitter, name }) => [submitter, name]));
    for (const file of group) lookup.set(file, students);
  }
  return (file) => lookup.get(file) ?? new Map();
}

/** `excluded` must be a subset of `students`, unless `students` is empty. */
function namesExcept(students: Students, excluded: Students, maxNames: number): readonly string[] {
  const count = students.size - excluded.size;
  const names: string[] = [];
  for (const [submitter, name] of students) {
    if (names.length >= Math.min(count, maxNames)) break;
    if (!excluded.has(submitter)) names.push(name);
  }
  return count > maxNames ? [...names, `and ${count - maxNames} more`] : names;
}

/** Returns the reason that a submission cannot be graded, or '' if there is none. */
export const gradingErrorOf = ({ graded, refusal }: GradeRow): string => (graded?.grade.verdict === 'refused' ? graded.grade.why : refusal);

/** Written answers shorter than this are not checked for copying, because they may match by chance. */
const MIN_COMPARED_ANSWER_LENGTH = 40;
const normalizeAnswer = (text: string): string => {
  const plain = text.toLowerCase().replace(/\s+/g, ' ').trim();
  return plain.length < MIN_COMPARED_ANSWER_LENGTH ? '' : plain;
};

/** Whether two names belong to different people. Names with the same letters, such as `lovelaceada` and `Ada Lovelace`, match. */
const isDifferentName = (name: string, author: string): boolean => author !== '' && nameLettersKey(name) !== nameLettersKey(author);

/** Describes the assignment's goals in the terms of the submissions' protocol (Multi-Paxos or Raft). */
export function describeGradingGoals(
  assignment: Pick<GradingCriteria, 'goals' | 'oneValue'>,
  rows: readonly GradeRow[],
): readonly string[] {
  const gradedRow = rows.find((r) => r.graded !== null && r.graded.grade.verdict !== 'refused');
  return assignment.goals.map((goal) => describeGoal(goal, termsOf({ ...assignment, protocol: gradedRow?.graded?.protocol })));
}
