// The steps of the model test. Each has an effect on the model, and the same effect on the real page.
import { vi } from 'vitest';
import { makeRandomStream, pickRandom, randomBelow } from '../../base/index.ts';
import * as model from './model-testing.ts';
import type { Student } from './student-testing.ts';
import { CORRECTIONS, questionStepOf, writeLecture, writeRun, type Correction } from './teacher-testing.ts';

const ROUTES = ['file', 'link', 'link to a step', 'course'] as const;
type WorkKind = 'answer' | 'note' | 'action' | 'name' | 'code' | 'title';
const WORK_BY_KIND: Readonly<Record<model.DocumentKind, readonly WorkKind[]>> = {
  run: ['answer', 'answer', 'note', 'action', 'name', 'title'],
  lecture: ['answer', 'answer', 'note', 'action', 'name', 'title'],
  lesson: ['answer'],
  assignment: ['note', 'action', 'name', 'code', 'title'],
};
const MOVES = ['next', 'previous', 'play'] as const;

/** Any number is valid as an index, and a step that is not possible is skipped. A sequence thus stays valid if steps are removed. */
type UserStep =
  /** `age` 0 is the latest version. The course has the version that was published last. */
  | readonly [type: 'open', route: (typeof ROUTES)[number], age: number, choice: model.Choice, wantsNewCopy: boolean, part: number]
  | readonly [type: 'open from list', index: number]
  | readonly [type: 'work', work: WorkKind, value: number]
  | readonly [type: 'move', move: (typeof MOVES)[number]]
  | readonly [type: 'start again']
  | readonly [type: 'change ID', student: string];

export type Step =
  | UserStep
  | readonly [type: 'correct', correction: Correction, part: number, isPublished: boolean]
  | readonly [type: 'restart']
  | readonly [type: 'back up']
  /** Goes to a site without any work. */
  | readonly [type: 'switch', to: 'empty profile' | 'other path' | 'both']
  | RestoreStep
  /** The browser dies after `percent` of the step's writes, and loses its last `lost` writes to localStorage. */
  | readonly [type: 'kill', percent: number, lost: number, step: UserStep | RestoreStep];

/** `age` 0 is the latest backup. */
type RestoreStep = readonly [type: 'restore', age: number];

export interface Sequence {
  readonly kind: model.DocumentKind;
  /** The number of the first version that has a stamp. */
  readonly stampedFrom: number;
  readonly steps: readonly Step[];
}

export function makeSequence(seed: number, length: number): Sequence {
  const random = makeRandomStream(seed, 'copies');
  const pick = <T>(...items: readonly T[]): T => pickRandom(random, items);
  const below = (limit: number): number => randomBelow(random, limit);
  const kind = (['run', 'assignment', 'lecture', 'lesson'] as const)[seed % 4]!;
  const open = (age = pick(0, 0, 1, 2)): UserStep => [
    'open',
    usesCourse ? pick(...ROUTES, 'course') : pick(...ROUTES.slice(0, -1)),
    age,
    pick('update', 'update', 'update', 'keep-both', 'cancel'),
    below(4) === 0,
    below(2),
  ];
  const attempt = (): UserStep => (below(3) === 0 ? ['start again'] : ['change ID', pick('ada', 'bob')]);
  const work = (): UserStep => ['work', pick(...WORK_BY_KIND[kind]), below(1000)];
  const move = (): UserStep => ['move', pick(...MOVES)];
  const mayBeKilled = (step: UserStep | RestoreStep, odds: number): Step =>
    below(odds) === 0 ? ['kill', below(100), pick(0, 0, 2, 20), step] : step;
  const usesCourse = below(2) === 0;
  const correction = (): Step[] => [
    ...(below(3) > 0 ? [work()] : []),
    ['correct', pick(...CORRECTIONS, 'start', 'start'), pick(0, 0, 1), below(4) > 0],
    mayBeKilled(open(0), 4),
    ...(below(2) === 0 ? [open(pick(1, 1, 2))] : []),
  ];
  const episodes: (() => Step[])[] = [
    () => [mayBeKilled(open(), 6)],
    () => [mayBeKilled(work(), 10)],
    () => [mayBeKilled(work(), 10), move()],
    () => [move(), move()],
    correction,
    correction,
    correction,
    () => [mayBeKilled(['open from list', below(6)], 8)],
    () => (below(2) === 0 ? [['restart']] : [['correct', pick(...CORRECTIONS), below(2), true]]),
    () => (kind === 'assignment' ? [mayBeKilled(attempt(), 6), work()] : [open()]),
    () => (below(2) === 0 ? [['back up'], work()] : [mayBeKilled(['restore', pick(0, 0, 1)], 4)]),
    // All sites of a profile share the lessons.
    () =>
      below(2) === 0
        ? []
        : [
            ['back up'],
            ['switch', pick('empty profile', 'both', kind === 'lesson' ? 'both' : 'other path')],
            mayBeKilled(['restore', pick(0, 0, 1)], 3),
            open(),
          ],
  ];
  const steps: Step[] = [mayBeKilled(open(), 4), ...(kind === 'assignment' ? [attempt()] : [])];
  while (steps.length < length) steps.push(...pick(...episodes)());
  return { kind, stampedFrom: pick(0, 0, 2, 99), steps };
}

export interface Teacher {
  /** The latest first. */
  readonly versions: model.Version[];
  published: model.Version;
}

export interface Effect {
  readonly onModel: (profile: model.Profile) => void;
  readonly onPage: (student: Student) => Promise<unknown>;
}

/** Returns null if the step is not possible. */
export function effectOf(step: UserStep, { kind, runs, open }: model.Profile, teacher: Teacher): Effect | null {
  if (step[0] === 'open') return effectOfOpening(step, kind, teacher);
  if (step[0] === 'open from list') {
    const id = runs[step[1] % runs.length]?.id;
    const onModel = (profile: model.Profile): void =>
      model.show(
        profile,
        profile.runs.find((run) => run.id === id)!,
      );
    return id === undefined ? null : { onModel, onPage: (student) => student.openFromList(id!) };
  }
  if (open === null) return null;
  if (step[0] === 'work') return effectOfWork(step[1], step[2]);
  if (step[0] === 'move')
    return {
      onModel: (profile) => (profile.open!.place = {}),
      onPage: (student) => student.move(step[1]),
    };
  if (kind !== 'assignment' || open.isArchive) return null;
  return {
    onModel: (profile) => (step[0] === 'start again' ? model.startAgain(profile) : model.changeStudent(profile, step[1])),
    async onPage({ page }) {
      const { openVariant, startAgain } = await import('../../addons/classroom/homework/state/attempts.ts');
      const task = page.run().bookmarks[0]!;
      await (step[0] === 'start again' ? startAgain(task) : openVariant(task.title, step[1]));
    },
  };
}

function effectOfWork(work: WorkKind, value: number): Effect {
  const text = work === 'action' ? `act${value}` : `my ${work} ${value}`;
  return {
    onModel({ kind, open }) {
      if (kind === 'lesson') open!.place = {};
      if (work === 'answer') open!.answers[open!.content.question] = value % 3;
      else if (work !== 'action') [open!.replacedWork, open!.work[work]] = [[...open!.replacedWork, open!.work[work] ?? ''], text];
      else [open!.work.actions, open!.place] = [[...new Set(open!.work.actions).add(text)], {}];
      if (work === 'title') delete open!.suffix;
    },
    async onPage(student) {
      const [{ engine }, { id, title, author, notes }] = [student.page, student.page.run()];
      if (work === 'answer') await student.answer(value % 3);
      else if (work === 'code') await engine.request('submit-code', { submittedCode: text });
      else if (work === 'title') await engine.request('rename-run', { run: id, title: text });
      else if (work === 'action')
        await engine.request('input', { input: { kind: 'command', operation: { op: 'put', key: 'w', value: text } } });
      else await engine.request('about', { title, author, notes, [work === 'note' ? 'notes' : 'author']: text });
    },
  };
}

function effectOfOpening(step: Extract<UserStep, { 0: 'open' }>, kind: model.DocumentKind, { versions, published }: Teacher): Effect {
  const [, route, age, choice, wantsNewCopy, index] = step;
  const isCourse = route === 'course';
  const version = isCourse ? published : versions[Math.min(age, versions.length - 1)]!;
  const part = version.parts[index % version.parts.length]!;
  const event = route === 'link to a step' && (kind === 'run' || kind === 'lesson') ? questionStepOf(kind) : undefined;
  const arrival = { isCourse, choice, wantsNewCopy: wantsNewCopy && !isCourse, event };
  const isLecture = kind === 'lecture' && !isCourse;

  async function open({ page }: Student): Promise<unknown> {
    if (isCourse) {
      const course = await writeCourse(kind, version);
      vi.stubGlobal('fetch', () => Promise.resolve(Response.json(course)));
      return page.follow(`course=${part.name}`);
    }
    const text = await (isLecture ? writeLecture(version) : writeRun(kind, part));
    if (route === 'file') return page.openTraceFile(new File([text], kind === 'lesson' ? 'file.md' : 'file'));
    if (kind === 'lesson') return page.follow(`lesson-text=${await page.compressLinkPayload(text)}${event ? `&step=${event + 1}` : ''}`);
    if (isLecture) return page.follow(`lecture=${await page.compressLinkPayload(text)}`);
    const start = Number(/"type":"bookmark".*?"event":(\d+)/.exec(text)![1]);
    return page.follow((await page.buildTraceLink('', text, event ?? start)).fragment);
  }

  return {
    onModel: (profile) => (isLecture ? model.openLecture(profile, version, arrival) : model.openRun(profile, part, arrival)),
    onPage: (student) => student.receive(() => open(student), arrival),
  };
}

async function writeCourse(kind: model.DocumentKind, { title, parts }: model.Version): Promise<object> {
  const items = parts.map(async (part) => ({
    id: part.name,
    kind: { run: 'Run', lecture: 'Run', assignment: 'Assignment', lesson: 'Lesson' }[kind],
    title: part.title,
    description: '',
    text: await writeRun(kind, part),
  }));
  const lecture = { id: 'lecture', kind: 'Run', title, description: '', parts: parts.map(({ name }) => name) };
  return { title: 'Course', notation: '', items: await Promise.all(items), lectures: kind === 'lecture' ? [lecture] : [] };
}
