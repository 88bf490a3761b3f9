// Stores what the teacher has decided about a gradebook with the other user content, in one item for each assignment and class.
import { groupBy, jsonChecksum } from '../../../../base/index.ts';
import { contentItemsOfKind, type ContentItem, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findGradeColumn, isNewColumn, listGradeColumns } from '../gradebook/fill-gradebook.ts';
import type { Gradebook, GradeColumn } from '../gradebook/read-gradebook.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { hasPlatformId, type StudentIdentity } from '../submissions/student-identity.ts';
import {
  EMPTY_SCOPE,
  gradingScopeOf,
  sharesSubmissions,
  sharesTask,
  mergeScopes,
  overlapsMostly,
  submissionChecksumOf,
} from './grading-scope.ts';
import { useGrading, type GradingState } from './grading.ts';

type GradebookDecisions = ContentItem<'gradebook'>;

const NO_DECISIONS: GradebookDecisions = { scope: EMPTY_SCOPE, students: [], matches: {}, column: null, maxGrade: null };

/** Returns a key for each student that does not depend on the order of the rows, unless two rows look alike. */
function listStudentKeys({ students, format }: Gradebook): readonly string[] {
  const counts = new Map<string, number>();
  return students.map(({ identifier, name }) => {
    // The names in a Moodle gradebook depend on the chosen name columns.
    const key = jsonChecksum([identifier, format === 'moodle-gradebook' && identifier !== '' ? '' : name]);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return `${key}-${counts.get(key)}`;
  });
}

interface MatchableFile extends Pick<StudentIdentity, 'owner'> {
  readonly file: SubmissionFile;
  readonly variantId: string;
}

/** A match follows an ID to a new upload. A name can be a namesake's, so without an ID the match holds for one file. */
export function matchKeyOf({ file, owner, variantId }: MatchableFile): string {
  const { student, studentId, studentKey, possibleLogins } = file;
  // Other values of `studentKey` and `owner` depend on the folder in which the teacher has saved the files.
  if (hasPlatformId(file)) return `id-${jsonChecksum(possibleLogins === undefined ? [student, studentId] : studentKey)}`;
  return studentKey === '' && variantId !== '' ? `id-${jsonChecksum(owner)}` : `file-${submissionChecksumOf(file)}`;
}

/** Returns the keys under which releases up to 0.6.0 may have stored a file's match. */
function listFormerMatchKeys(file: SubmissionFile, { matches, scope }: GradebookDecisions): readonly string[] {
  const { student, studentId, possibleLogins } = file;
  if (possibleLogins === undefined) return [studentId === '' ? submissionChecksumOf(file) : jsonChecksum([student, studentId])];
  // These releases guessed the login, so another student's file may have had the same key.
  const wasGraded = (login: string): boolean =>
    scope.submissions.includes(submissionChecksumOf({ ...file, student: login, studentId: login }));
  return possibleLogins.flatMap((login) => {
    const key = jsonChecksum([login, login]);
    return Object.hasOwn(matches, key) && wasGraded(login) ? [key] : [];
  });
}

type GradedClass = Pick<GradingState, 'assignment' | 'submissionFiles' | 'graded'>;

/** Returns the ID and the value of the item for this assignment and class. The item may not be stored yet. */
function findItem(grading: GradedClass, gradebook: Gradebook, items: ContentItemMap): readonly [string, GradebookDecisions] {
  const scope = gradingScopeOf(grading);
  const students = listStudentKeys(gradebook);
  const ofClass = contentItemsOfKind(items, 'gradebook').filter(([, item]) => overlapsMostly(item.students, students));
  return (
    ofClass.find(([, item]) => sharesTask(item.scope, scope)) ??
    ofClass.find(([, item]) => sharesSubmissions(item.scope, scope)) ?? [jsonChecksum([scope.tasks, students]), NO_DECISIONS]
  );
}

export const readGradebookDecisions = (grading: GradedClass, gradebook: Gradebook, items: ContentItemMap): GradebookDecisions =>
  findItem(grading, gradebook, items)[1];

/** Returns the gradebook with the teacher's matches. A match to a student who is not in this gradebook is left out. */
export function withStoredMatches(gradebook: Gradebook, decisions: GradebookDecisions, submissions: readonly MatchableFile[]): Gradebook {
  const { matches } = decisions;
  const indexes = new Map<string | null | undefined, number>(listStudentKeys(gradebook).map((key, index) => [key, index])).set(null, -1);
  const formerKeysByStudent = groupBy(
    Object.keys(matches).filter((key) => !key.includes('-')),
    (key) => matches[key],
  );
  const assigned = [...groupBy(submissions, ({ owner }) => owner)].flatMap(([owner, files]) => {
    const formerKeys = files.flatMap(({ file }) => listFormerMatchKeys(file, decisions));
    // Releases up to 0.6.0 matched all files with one name at once. Such a match holds only if all these files are one student's.
    const isUnambiguous = (key: string): boolean =>
      matches[key] === null || formerKeysByStudent.get(matches[key])?.every((other) => formerKeys.includes(other)) === true;
    const key = [...files.map(matchKeyOf), ...formerKeys.filter(isUnambiguous)].find((each) => indexes.has(matches[each]));
    return key === undefined ? [] : [[owner, indexes.get(matches[key])!] as const];
  });
  return { ...gradebook, assignedRows: new Map(assigned) };
}

function updateDecisions(change: (before: GradebookDecisions, students: readonly string[]) => Partial<GradebookDecisions>): void {
  const grading = useGrading.getState();
  const [id, before] = findItem(grading, grading.gradebook!, contentStore.items);
  const students = listStudentKeys(grading.gradebook!);
  contentStore.edit(`gradebook/${id}`, before === NO_DECISIONS ? null : before, {
    ...before,
    ...change(before, students),
    scope: mergeScopes(before.scope, gradingScopeOf(grading)),
    students: [...new Set([...before.students, ...students])],
  });
}

/** `keys` come from `matchKeyOf`. `index` refers to the gradebook's students, and is -1 for none of them. */
export function assignGradebookRow(keys: readonly string[], index: number): void {
  updateDecisions(({ matches }, students) => ({
    matches: { ...matches, ...Object.fromEntries(keys.map((key) => [key, students[index] ?? null])) },
  }));
}

const NEW_COLUMN_KEY = '';
const columnKeyOf = (gradebook: Gradebook, column: GradeColumn): string =>
  isNewColumn(gradebook, column) ? NEW_COLUMN_KEY : column.header;

/** A grade for full points belongs to one column. Null means that the file's maximum applies. */
export const chooseGradeColumn = (gradebook: Gradebook, column: GradeColumn, maxGrade: number | null): void =>
  updateDecisions(() => ({ column: columnKeyOf(gradebook, column), maxGrade }));

export const storedMaxGradeOf = (gradebook: Gradebook, column: GradeColumn, decisions: GradebookDecisions): number | null =>
  decisions.column === columnKeyOf(gradebook, column) ? decisions.maxGrade : null;

/** A new column exists after the first import, so a column with the assignment's title takes precedence over that decision. */
export function findDecidedColumn(gradebook: Gradebook, title: string, { column }: GradebookDecisions): GradeColumn | null {
  const [decided = null, twin] = listGradeColumns(gradebook, title).filter((each) => columnKeyOf(gradebook, each) === column);
  const named = findGradeColumn(gradebook, title);
  if (twin !== undefined) return named;
  return column === NEW_COLUMN_KEY ? (named ?? decided) : (decided ?? named);
}
