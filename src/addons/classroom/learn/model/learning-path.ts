// The learning path: a core of short lessons and Build Paxos, and then the other lessons, exercises and assignments by topic.
import { assert } from '../../../../base/index.ts';
import { BUILT_IN_ASSIGNMENTS, builtInAssignmentInNotation, type BuiltInAssignment } from '../../homework/model/assignments.ts';
import { COURSE_UNITS, getBuiltInLesson, type Lesson } from '../../lessons/model/index.ts';
import { PRACTICE_LEVELS, type PracticeLevel } from '../../practice/model/exercise.ts';
import { LADDER_ID } from '../../../build-paxos/model/ladder/levels.ts';

export type PathItem = {
  /** The key of the item's stored progress. It must not change. */
  readonly id: string;
  readonly title: string;
  readonly description: string;
} & (
  | { readonly kind: 'Lesson'; readonly lesson: Lesson }
  | { readonly kind: 'Ladder' }
  | { readonly kind: 'Exercise'; readonly level: PracticeLevel }
  | { readonly kind: 'Assignment'; readonly assignment: BuiltInAssignment }
);

export interface PathUnit {
  readonly title: string;
  readonly items: readonly PathItem[];
}

const CORE_LESSON_IDS = [
  'one-log',
  'majority',
  'one-value',
  'ballots',
  'phase-one',
  'leader-dies',
  'retries',
  'persist-first',
  'gaps',
  'checkpoints',
];

const LADDER_ITEM: PathItem = {
  kind: 'Ladder',
  id: LADDER_ID,
  title: 'Build Paxos',
  description: 'Start with naive JavaScript, watch it fail, and repair one function at a time.',
};

/** By lesson, the IDs of the items that follow it. */
const PRACTICE_AFTER: Readonly<Record<string, readonly string[]>> = {
  ballots: ['assignment:first-leader', 'assignment:by-hand'],
  'phase-one': ['exercise:acceptor', 'assignment:bare-majority', 'assignment:old-leader-refused'],
  'leader-dies': ['assignment:mend-the-gap', 'assignment:one-vote-saved', 'assignment:one-vote-lost'],
  phantom: ['assignment:answered-and-dead'],
  retries: ['assignment:lost-answer'],
  'persist-first': ['assignment:own-vote'],
  gaps: ['assignment:follower-gap', 'exercise:follower'],
  'slow-follower': ['assignment:too-far-behind'],
  recovery: ['assignment:five-logs'],
  elections: ['assignment:cut-off-leader', 'assignment:two-leaders', 'exercise:leader'],
  stability: ['assignment:rival-ballots'],
  membership: ['assignment:replace-a-node'],
};

const FINAL_PRACTICE = [
  'exercise:node',
  'assignment:old-leader-returns',
  'assignment:majority-of-two-ballots',
  'assignment:ignored-votes',
  'assignment:empty-disk',
];

const PRACTICE_ITEMS: readonly PathItem[] = [
  ...PRACTICE_LEVELS.map((level): PathItem => {
    return {
      kind: 'Exercise',
      id: `exercise:${level.id}`,
      title: `Be the node: ${level.title}`,
      get description(): string {
        return level.description;
      },
      level,
    };
  }),
  ...BUILT_IN_ASSIGNMENTS.map((assignment): PathItem => {
    const { id, title } = assignment;
    return {
      kind: 'Assignment',
      id: `assignment:${id}`,
      title,
      get description(): string {
        return builtInAssignmentInNotation(id).description;
      },
      assignment,
    };
  }),
];

function getPracticeItem(id: string): PathItem {
  const item = PRACTICE_ITEMS.find((each) => each.id === id);
  assert(item !== undefined, 'the learning path names an existing item', { id });
  return item;
}

/** Getters delay the parsing of a built-in lesson until its title, description or content is read. */
const makeLessonItem = (id: string, getLesson: (id: string) => Lesson): PathItem => ({
  kind: 'Lesson',
  id,
  get title(): string {
    return getLesson(id).title;
  },
  get description(): string {
    return getLesson(id).about;
  },
  get lesson(): Lesson {
    return getLesson(id);
  },
});

export const lessonToPathItem = (lesson: Lesson): PathItem => makeLessonItem(lesson.id, () => lesson);

const ALL_UNITS: readonly PathUnit[] = [
  ...COURSE_UNITS.map(({ title, lessonIds }) => ({
    title,
    items: lessonIds.flatMap((id) => [makeLessonItem(id, getBuiltInLesson), ...(PRACTICE_AFTER[id] ?? []).map(getPracticeItem)]),
  })),
  { title: 'Advanced practice', items: FINAL_PRACTICE.map(getPracticeItem) },
];

const isCoreLesson = ({ id }: PathItem): boolean => CORE_LESSON_IDS.includes(id);

export const CORE_ITEMS: readonly PathItem[] = [...ALL_UNITS.flatMap(({ items }) => items.filter(isCoreLesson)), LADDER_ITEM];

export const MORE_UNITS: readonly PathUnit[] = ALL_UNITS.map(({ title, items }) => ({
  title,
  items: items.filter((item) => !isCoreLesson(item)),
}));

export const MORE_ITEMS: readonly PathItem[] = MORE_UNITS.flatMap((unit) => unit.items);

export const PATH_ITEMS: readonly PathItem[] = [...CORE_ITEMS, ...MORE_ITEMS];

type ProgressById = Readonly<Record<string, { readonly done: boolean }>>;

/** Returns the first unfinished item of the path, or of the part that follows `after`. */
export const findUnfinishedItem = (progress: ProgressById, after?: PathItem): PathItem | undefined =>
  PATH_ITEMS.slice(after === undefined ? 0 : PATH_ITEMS.indexOf(after) + 1).find(({ id }) => progress[id]?.done !== true);
