// User content other than runs, as items under keys such as `lesson/own-3`, and the rules that merge concurrent changes to an item.
import * as v from 'valibot';
import { equalJson, fingerprint } from '../../../base/fingerprint.ts';
import { Count, LessonAt } from '../../../ui/state/kept.ts';

/** Item schemas by kind. The kind is the part of a key before the first slash. */
const SCHEMAS = {
  lesson: v.object({
    /** The ID that the text gives itself. Imported files are matched by it. */
    name: v.string(),
    text: v.string(),
    /** The text came from a file or link and has not been edited since. */
    imported: v.optional(v.boolean()),
    /** Why this second version of a lesson exists. */
    copy: v.optional(v.picklist(['conflict', 'backup', 'file'])),
    /** Milliseconds since 1970. Orders the list of lessons. */
    created: v.optional(v.number()),
  }),
  /** By lesson: the furthest stop reached, and the option chosen at each stop. */
  progress: v.object({ stop: Count, answers: v.record(v.string(), Count), done: v.boolean() }),
  /** By lesson: the stored run in which the user left the lesson. */
  position: v.object({ run: v.string(), at: LessonAt }),
  /** By question (`phantom/0`): the latest result and its sequence number. */
  recall: v.object({ right: v.boolean(), at: Count }),
  /** By rule: first attempts in exercises. */
  practice: v.object({ right: Count, wrong: Count }),
};

export type ItemKind = keyof typeof SCHEMAS;
export type Item<Kind extends ItemKind> = v.InferOutput<(typeof SCHEMAS)[Kind]>;
export type LessonProgress = Item<'progress'>;
export type Recalled = Record<string, Item<'recall'>>;
export type Items = ReadonlyMap<string, unknown>;

/** The UI state field that holds each kind of item. */
export const CHOICE_FIELDS = [
  ['progress', 'lessons'],
  ['position', 'lessonRuns'],
  ['recall', 'recalled'],
  ['practice', 'practised'],
] as const;

export const kindOf = (key: string): string => key.slice(0, key.indexOf('/'));
export const idOf = (key: string): string => key.slice(key.indexOf('/') + 1);

export function isValidItem(key: string, value: unknown): boolean {
  const kind = kindOf(key);
  const idPattern = kind === 'lesson' ? /^own-\w{1,40}$/ : /^(?!__proto__$)./;
  return Object.hasOwn(SCHEMAS, kind) && idPattern.test(idOf(key)) && v.is(SCHEMAS[kind as ItemKind], value);
}

/** The valid items of one kind, with their IDs. */
export const itemsOfKind = <Kind extends ItemKind>(items: Items, kind: Kind): [string, Item<Kind>][] =>
  [...items]
    .filter(([key, value]) => kindOf(key) === kind && isValidItem(key, value))
    .map(([key, value]) => [idOf(key), value as Item<Kind>]);

function itemAt<Kind extends ItemKind>(items: Items, key: string): Item<Kind> | null {
  return isValidItem(key, items.get(key)) ? (items.get(key) as Item<Kind>) : null;
}

/** Applies an edit by a tab that saw the value `before`. Another tab may have changed the item since. Null means "no item". */
export function applyEdit(items: Map<string, unknown>, key: string, before: unknown, after: unknown): void {
  const current = itemAt(items, key);
  const kind = kindOf(key);
  if (current === null || equalJson(current, before)) return void items.set(key, after);
  // The user did not see the current version, so it is not deleted.
  if (after === null) return;
  if (kind === 'progress') items.set(key, mergeProgress(...([current, before ?? NO_PROGRESS, after] as Versions<'progress'>)));
  else if (kind === 'practice') items.set(key, mergeCounts(...([current, before ?? NO_ATTEMPTS, after] as Versions<'practice'>)));
  else items.set(key, after);
  if (kind !== 'lesson') return;
  const displaced = current as Item<'lesson'>;
  if (displaced.text !== (before as Item<'lesson'> | null)?.text) addLesson(items, key, displaced, 'conflict');
}

type Versions<Kind extends ItemKind> = [current: Item<Kind>, before: Item<Kind>, after: Item<Kind>];

const NO_PROGRESS: Item<'progress'> = { stop: 0, answers: {}, done: false };
const NO_ATTEMPTS: Item<'practice'> = { right: 0, wrong: 0 };

function mergeProgress(...[current, before, after]: Versions<'progress'>): Item<'progress'> {
  const kept = Object.entries(current.answers).filter(([stop, option]) => stop in after.answers || before.answers[stop] !== option);
  const given = Object.entries(after.answers).filter(([stop, option]) => before.answers[stop] !== option);
  return {
    stop: current.stop === before.stop ? after.stop : Math.max(current.stop, after.stop),
    answers: Object.fromEntries([...kept, ...given]),
    done: after.done === before.done ? current.done : after.done,
  };
}

const mergeCounts = (...[current, before, after]: Versions<'practice'>): Item<'practice'> => ({
  right: Math.max(0, current.right + after.right - before.right),
  wrong: Math.max(0, current.wrong + after.wrong - before.wrong),
});

/** Merges an item from a backup or from an earlier release. Existing work wins, and importing the item again changes nothing. */
export function applyImport(items: Map<string, unknown>, key: string, value: unknown): void {
  const current = itemAt(items, key);
  const kind = kindOf(key);
  if (current === null) items.set(key, value);
  else if (kind === 'lesson') addLesson(items, key, value as Item<'lesson'>, 'backup');
  else if (kind === 'progress') {
    const [ours, theirs] = [current as Item<'progress'>, value as Item<'progress'>];
    const answers = { ...theirs.answers, ...ours.answers };
    items.set(key, { stop: Math.max(ours.stop, theirs.stop), answers, done: ours.done || theirs.done });
  } else if (kind === 'practice') {
    const [ours, theirs] = [current as Item<'practice'>, value as Item<'practice'>];
    items.set(key, { right: Math.max(ours.right, theirs.right), wrong: Math.max(ours.wrong, theirs.wrong) });
  }
}

/** The key under which `text` is stored without replacing another text: `key` itself, or a key that every tab derives from it. */
export function keyForLesson(items: Items, key: string, text: string): string {
  const current = itemAt<'lesson'>(items, key);
  return current === null || current.text === text ? key : keyForLesson(items, `lesson/own-${fingerprint([key, text])}`, text);
}

function addLesson(items: Map<string, unknown>, key: string, lesson: Item<'lesson'>, copy: Item<'lesson'>['copy']): void {
  const target = keyForLesson(items, key, lesson.text);
  if (itemAt(items, target) === null) items.set(target, { ...lesson, copy });
}
