// User content other than runs, as items under keys such as `lesson/own-3`, and the rules that merge concurrent changes to an item.
import * as v from 'valibot';
import { sameJson, jsonChecksum } from '../../../base/index.ts';
import { CountSchema, LessonPosition } from '../persistence/preferences.ts';
import { CopySchema, mergeCopies } from '../../../core/documents/copy.ts';

/** Item schemas by kind. The kind is the part of a key before the first slash. */
const SCHEMAS = {
  /** Keyed by run, lecture or lesson. */
  copy: CopySchema,
  lesson: v.object({
    /** The ID declared in the lesson's text. It names the lesson's file, and does not identify the lesson. */
    name: v.string(),
    text: v.string(),
    /** Tells a lesson from its namesake: whether it came from an edit conflict, a backup, or a file or link. */
    copy: v.optional(v.picklist(['conflict', 'backup', 'file'])),
    /** Milliseconds since 1970. Orders the list of lessons. */
    created: v.optional(v.number()),
  }),
  /** A lecture with several parts. `parts` has the IDs of runs on `site`. */
  lecture: v.object({
    site: v.string(),
    title: v.string(),
    parts: v.array(v.string()),
    /** Milliseconds since 1970. Orders the list of lectures. */
    created: v.number(),
  }),
  /** Keyed by site: the name of the backup file that is being restored. */
  restoring: v.string(),
  /** Keyed by draft: the source of rule code. See `codeVersionKey` for a draft's other versions. */
  code: v.string(),
  /** Keyed by lesson: the furthest lesson stop reached, and the answer chosen at each stop. */
  progress: v.object({ stop: CountSchema, answers: v.record(v.string(), CountSchema), done: v.boolean() }),
  /** Keyed by lesson: the stored run in which the user left the lesson. */
  position: v.object({ run: v.string(), at: LessonPosition }),
  /** Keyed by quiz question ID, such as `phantom/0`: the latest answer's correctness and sequence number. */
  recall: v.object({ right: v.boolean(), at: CountSchema }),
  /** Keyed by rule: the numbers of right and wrong first attempts in exercises. */
  practice: v.object({ right: CountSchema, wrong: CountSchema }),
  /** Keyed by sheet and answer: a teacher's mark. The item keyed by the sheet alone describes the assignment, and holds the maximum mark. */
  mark: v.object({
    points: v.nullable(v.pipe(v.number(), v.finite(), v.minValue(0))),
    comment: v.string(),
    idAccepted: v.boolean(),
    /** Only in a mark: the submitted file for which it was given. Releases up to 0.6.0 did not record it. */
    file: v.optional(v.string()),
    /** Only in a sheet. Release 1549b79 did not record it. */
    assignment: v.optional(v.object({ title: v.string(), question: v.string(), answerPoints: v.number() })),
    /** Only in a sheet: the results of `taskKeyOf` to which it belongs. Releases up to 0.5.0 did not record it. */
    scope: v.optional(v.object({ tasks: v.array(v.string()) })),
  }),
  /** A teacher's decisions about the gradebook of one assignment and class. `matches` maps a submission to one of `students`, or to nobody. */
  gradebook: v.object({
    /** The decisions apply to `tasks`. They are offered for another task that accepts one of `submissions`. */
    scope: v.object({ tasks: v.array(v.string()), submissions: v.array(v.string()) }),
    students: v.array(v.string()),
    matches: v.record(v.string(), v.nullable(v.string())),
    column: v.nullable(v.string()),
    maxGrade: v.nullable(v.pipe(v.number(), v.finite(), v.gtValue(0))),
  }),
};

export type ContentItemKind = keyof typeof SCHEMAS;
export type ContentItem<Kind extends ContentItemKind> = v.InferOutput<(typeof SCHEMAS)[Kind]>;
export type LessonProgress = ContentItem<'progress'>;
export type RecallQuizResults = Record<string, ContentItem<'recall'>>;
export type ContentItemMap = ReadonlyMap<string, unknown>;

export const contentKindFromKey = (key: string): string => key.slice(0, key.indexOf('/'));
export const contentIdFromKey = (key: string): string => key.slice(key.indexOf('/') + 1);

export function isValidContentItem(key: string, value: unknown): boolean {
  const kind = contentKindFromKey(key);
  const idPattern = kind === 'lesson' ? /^own-\w{1,40}$/ : /^(?!__proto__$)./;
  return Object.hasOwn(SCHEMAS, kind) && idPattern.test(contentIdFromKey(key)) && v.is(SCHEMAS[kind as ContentItemKind], value);
}

export const contentItemsOfKind = <Kind extends ContentItemKind>(items: ContentItemMap, kind: Kind): [string, ContentItem<Kind>][] =>
  [...items]
    .filter(([key, value]) => contentKindFromKey(key) === kind && isValidContentItem(key, value))
    .map(([key, value]) => [contentIdFromKey(key), value as ContentItem<Kind>]);

function itemAt<Kind extends ContentItemKind>(items: ContentItemMap, key: string): ContentItem<Kind> | null {
  return isValidContentItem(key, items.get(key)) ? (items.get(key) as ContentItem<Kind>) : null;
}

/** Applies an edit by a tab that saw the value `before`. Another tab may have changed the item since. Null means "no item". */
export function applyContentEdit(items: Map<string, unknown>, key: string, before: unknown, after: unknown): void {
  const current = itemAt(items, key);
  const kind = contentKindFromKey(key);
  if (current === null || sameJson(current, before)) return void items.set(key, after);
  // Ignore the deletion, because another tab has changed the item since this tab read it.
  if (after === null) return;
  if (kind === 'progress') items.set(key, mergeProgress(...([current, before ?? NO_PROGRESS, after] as Versions<'progress'>)));
  else if (kind === 'practice') items.set(key, mergeCounts(...([current, before ?? NO_ATTEMPTS, after] as Versions<'practice'>)));
  else if (kind === 'copy') items.set(key, mergeCopies(...([current, before ?? current, after] as Versions<'copy'>)));
  else if (kind === 'lecture') items.set(key, mergeLectures(...([current, before ?? current, after] as Versions<'lecture'>)));
  else items.set(key, after);
  if (kind === 'code' && current !== after) items.set(codeVersionKey(key, current), current);
  if (kind !== 'lesson') return;
  const displaced = current as ContentItem<'lesson'>;
  if (displaced.text !== (before as ContentItem<'lesson'> | null)?.text) addLesson(items, key, displaced, 'conflict');
}

type Versions<Kind extends ContentItemKind> = [current: ContentItem<Kind>, before: ContentItem<Kind>, after: ContentItem<Kind>];

const NO_PROGRESS: ContentItem<'progress'> = { stop: 0, answers: {}, done: false };
const NO_ATTEMPTS: ContentItem<'practice'> = { right: 0, wrong: 0 };

function mergeProgress(...[current, before, after]: Versions<'progress'>): ContentItem<'progress'> {
  const retainedAnswers = Object.entries(current.answers).filter(
    ([stop, option]) => stop in after.answers || before.answers[stop] !== option,
  );
  const given = Object.entries(after.answers).filter(([stop, option]) => before.answers[stop] !== option);
  return {
    stop: current.stop === before.stop ? after.stop : Math.max(current.stop, after.stop),
    answers: Object.fromEntries([...retainedAnswers, ...given]),
    done: after.done === before.done ? current.done : after.done,
  };
}

/** Applies the parts that the other tab has added or removed to this tab's list. */
const mergeLectures = (...[current, before, after]: Versions<'lecture'>): ContentItem<'lecture'> => ({
  ...after,
  title: after.title === before.title ? current.title : after.title,
  parts: sameJson(after.parts, before.parts)
    ? current.parts
    : [...new Set([...after.parts, ...current.parts])].filter(
        (run) => !before.parts.includes(run) || (current.parts.includes(run) && after.parts.includes(run)),
      ),
});

const mergeCounts = (...[current, before, after]: Versions<'practice'>): ContentItem<'practice'> => ({
  right: Math.max(0, current.right + after.right - before.right),
  wrong: Math.max(0, current.wrong + after.wrong - before.wrong),
});

/** Merges an item from a backup or from an earlier release. Existing work wins, and importing the item again changes nothing. */
export function applyContentImport(items: Map<string, unknown>, key: string, value: unknown): void {
  const current = itemAt(items, key);
  const kind = contentKindFromKey(key);
  if (current === null) items.set(key, value);
  else if (kind === 'lesson') addLesson(items, key, value as ContentItem<'lesson'>, 'backup');
  else if (kind === 'code' && current !== value) items.set(codeVersionKey(key, value), value);
  else if (kind === 'progress') {
    const [ours, theirs] = [current as ContentItem<'progress'>, value as ContentItem<'progress'>];
    const answers = { ...theirs.answers, ...ours.answers };
    items.set(key, { stop: Math.max(ours.stop, theirs.stop), answers, done: ours.done || theirs.done });
  } else if (kind === 'practice') {
    const [ours, theirs] = [current as ContentItem<'practice'>, value as ContentItem<'practice'>];
    items.set(key, { right: Math.max(ours.right, theirs.right), wrong: Math.max(ours.wrong, theirs.wrong) });
  } else if (kind === 'mark') {
    const [ours, theirs] = [current as ContentItem<'mark'>, value as ContentItem<'mark'>];
    const idAccepted = ours.idAccepted || theirs.idAccepted;
    items.set(key, { ...theirs, ...ours, points: ours.points ?? theirs.points, comment: ours.comment || theirs.comment, idAccepted });
  } else if (kind === 'gradebook') {
    const [ours, theirs] = [current as ContentItem<'gradebook'>, value as ContentItem<'gradebook'>];
    const { column, maxGrade } = ours.column === null ? theirs : ours;
    items.set(key, { ...ours, column, maxGrade, matches: { ...theirs.matches, ...ours.matches } });
  }
}

/** The key of a version of a draft that an edit conflict, a backup or a reset would otherwise lose. */
export const codeVersionKey = (key: string, source: unknown): string => `${key}~${jsonChecksum(source)}`;

/** Returns `key`, or a deterministically derived key if `key` already holds a lesson with different text. */
function uniqueLessonKey(items: ContentItemMap, key: string, text: string): string {
  const current = itemAt<'lesson'>(items, key);
  return current === null || current.text === text ? key : uniqueLessonKey(items, `lesson/own-${jsonChecksum([key, text])}`, text);
}

function addLesson(items: Map<string, unknown>, key: string, lesson: ContentItem<'lesson'>, copy: ContentItem<'lesson'>['copy']): void {
  const target = uniqueLessonKey(items, key, lesson.text);
  if (itemAt(items, target) === null) items.set(target, { ...lesson, copy });
}
