// Stores what the teacher has decided about a gradebook with the other user content, in one item for each task and class.
// The decisions of another item apply only if the teacher copies them.
import { groupBy, jsonChecksum } from '../../../../base/index.ts';
import { contentItemsOfKind, type ContentItem, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { findGradeColumn, isNewColumn, listGradeColumns } from '../gradebook/fill-gradebook.ts';
import type { Gradebook, GradeColumn } from '../gradebook/read-gradebook.ts';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import { hasPlatformId, type StudentIdentity } from '../submissions/student-identity.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { submissionChecksumOf, taskKeyOf } from './grading-scope.ts';
import { useGrading, type GradingState } from './grading.ts';

type GradebookDecisions = ContentItem<'gradebook'>;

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

interface GradedClass extends Pick<GradingState, 'submissionFiles' | 'graded'> {
  readonly assignment: GradingCriteria;
  readonly gradebook: Gradebook;
}

/** Omits the submissions that cannot be graded, because they may belong to another assignment. */
const listAcceptedFiles = ({ submissionFiles, graded }: GradedClass): readonly string[] =>
  [...graded.values()].filter(({ grade }) => grade.verdict !== 'refused').map(({ id }) => submissionChecksumOf(submissionFiles[id]!));

/**
 * Returns the ID and the value of the item for this task and class. The item may not be stored yet. A gradebook has no ID, so its class
 * is known only if an item lists each of its students.
 */
function findItem({ assignment, gradebook }: GradedClass, items: ContentItemMap): readonly [string, GradebookDecisions] {
  const task = taskKeyOf(assignment);
  const students = listStudentKeys(gradebook).toSorted();
  const [closest] = contentItemsOfKind(items, 'gradebook')
    .filter(([, item]) => item.scope.tasks.includes(task) && countCommon(item.students, students) === students.length)
    .sort(([a, first], [b, second]) => first.students.length - second.students.length || (a < b ? -1 : 1));
  const scope = { tasks: [task], submissions: [] };
  return closest ?? [jsonChecksum([task, students]), { scope, students, matches: {}, column: null, maxGrade: null }];
}

function countCommon(stored: readonly string[], current: readonly string[]): number {
  const known = new Set(stored);
  return current.filter((each) => known.has(each)).length;
}

export const readGradebookDecisions = (grading: GradedClass, items: ContentItemMap): GradebookDecisions => findItem(grading, items)[1];

/** Maps the values of `matches` to the index of a student in the gradebook, or to -1 for nobody. */
const indexRows = (gradebook: Gradebook): ReadonlyMap<string | null | undefined, number> =>
  new Map<string | null, number>(listStudentKeys(gradebook).map((key, index) => [key, index])).set(null, -1);

/** Returns the gradebook with the teacher's matches. A match to a student who is not in this gradebook is left out. */
export function withStoredMatches(gradebook: Gradebook, { matches }: GradebookDecisions, submissions: readonly MatchableFile[]): Gradebook {
  const rows = indexRows(gradebook);
  const assigned = [...groupBy(submissions, ({ owner }) => owner)].flatMap(([owner, files]) => {
    const key = files.map(matchKeyOf).find((each) => rows.has(matches[each]));
    return key === undefined ? [] : [[owner, rows.get(matches[key])!] as const];
  });
  return { ...gradebook, assignedRows: new Map(assigned) };
}

function withAcceptedFiles(decisions: GradebookDecisions, grading: GradedClass): GradebookDecisions {
  const submissions = [...new Set([...decisions.scope.submissions, ...listAcceptedFiles(grading)])];
  return { ...decisions, scope: { ...decisions.scope, submissions } };
}

function updateDecisions(change: (before: GradebookDecisions, students: readonly string[]) => Partial<GradebookDecisions>): void {
  const { assignment, gradebook, submissionFiles, graded } = useGrading.getState();
  if (assignment === null || gradebook === null) return;
  const grading = { assignment, gradebook, submissionFiles, graded };
  const [id, before] = findItem(grading, contentStore.items);
  const after = withAcceptedFiles({ ...before, ...change(before, listStudentKeys(gradebook)) }, grading);
  contentStore.edit(`gradebook/${id}`, contentStore.items.get(`gradebook/${id}`) ?? null, after);
}

/** Decisions about some of these students, made for this task or for some of these files, that the teacher has not made again. */
export interface EarlierDecisions {
  readonly id: string;
  readonly isSameTask: boolean;
  readonly column: GradeColumn | null;
  readonly maxGrade: number | null;
  readonly matchedCount: number;
  /** The item to import if the teacher accepts them. */
  readonly entry: readonly [key: string, decisions: GradebookDecisions];
}

export function findEarlierDecisions(
  grading: GradedClass,
  submissions: readonly { readonly matchKey: string }[],
  items: ContentItemMap,
): readonly EarlierDecisions[] {
  const { assignment, gradebook } = grading;
  const [ownId, own] = findItem(grading, items);
  const [students, files, rows] = [listStudentKeys(gradebook), listAcceptedFiles(grading), indexRows(gradebook)];
  const undecided = submissions.map(({ matchKey }) => matchKey).filter((key) => !Object.hasOwn(own.matches, key));
  const columns = own.column === null ? listGradeColumns(gradebook, assignment.title) : [];
  return contentItemsOfKind(items, 'gradebook').flatMap(([id, earlier]) => {
    const isSameTask = earlier.scope.tasks.includes(taskKeyOf(assignment));
    const isRelated = (isSameTask || countCommon(earlier.scope.submissions, files) > 0) && countCommon(earlier.students, students) > 0;
    if (!isRelated) return [];
    const matched = undecided.filter((key) => rows.has(earlier.matches[key]));
    const column = columns.find((each) => columnKeyOf(gradebook, each) === earlier.column) ?? null;
    if (matched.length === 0 && column === null) return [];
    const chosen = column === null ? { column, maxGrade: null } : { column: earlier.column, maxGrade: earlier.maxGrade };
    const matches = Object.fromEntries(matched.map((key) => [key, earlier.matches[key] ?? null]));
    const entry = [`gradebook/${ownId}`, withAcceptedFiles({ ...own, ...chosen, matches }, grading)] as const;
    return [{ id, isSameTask, column, maxGrade: chosen.maxGrade, matchedCount: matched.length, entry }];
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
