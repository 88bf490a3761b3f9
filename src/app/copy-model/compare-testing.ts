// Takes the same steps in the model and in the real page, and compares both after each step.
import { expect, vi } from 'vitest';
import { sameJson } from '../../base/index.ts';
import { backUp } from '../restore-testing.ts';
import { completeUpdate, makeProfile, restore, show, type Profile } from './model-testing.ts';
import { effectOf, type Effect, type Sequence, type Step, type Teacher } from './steps-testing.ts';
import { LessonStudent, Student, viewOfCopy, type SeenRun } from './student-testing.ts';
import { correct, makeFirstVersion } from './teacher-testing.ts';

export interface Failure {
  /** The index of the step after which the page differs from the model. */
  readonly index: number;
  readonly error: unknown;
}

interface Backup {
  readonly file: File;
  readonly profile: Profile;
}

type Kill = Extract<Step, { 0: 'kill' }>;

export async function findFailure({ kind, stampedFrom, steps }: Sequence): Promise<Failure | null> {
  // Without a channel, the page from before a simulated kill cannot reply to the restarted page.
  vi.stubGlobal('BroadcastChannel', undefined);
  const first = makeFirstVersion(kind, stampedFrom === 0);
  const teacher: Teacher = { versions: [first], published: first };
  const student = kind === 'lesson' ? new LessonStudent() : new Student();
  const backups: Backup[] = [];
  let profile = makeProfile(kind, '/');
  await student.restart([], profile.path);

  async function take(step: Step, kill?: Kill): Promise<void> {
    [profile.said, student.said] = [[], []];
    student.page.useRunState.setState({ notices: [] });
    switch (step[0]) {
      case 'kill':
        return take(step[3], step);
      case 'correct':
        teacher.versions.unshift(
          correct(teacher.versions[0]!, step[1], step[2], teacher.versions.length, teacher.versions.length >= stampedFrom),
        );
        if (step[3]) teacher.published = teacher.versions[0]!;
        return;
      case 'back up':
        return void backups.unshift({ file: await backUp(), profile: structuredClone(profile) });
      case 'switch':
        profile = makeProfile(kind, step[1] === 'empty profile' ? profile.path : `${profile.path}a/`);
        return student.restart(step[1] === 'other path' ? undefined : [], profile.path);
      case 'restore':
        if (backups.length > 0) profile = await compareRestore(profile, student, backups[step[1]] ?? backups[0]!, kill);
        return;
      case 'restart':
        await student.restart();
        return expectEqual(profile, student);
      default: {
        const effect = effectOf(step, profile, teacher);
        if (effect !== null) profile = await compareEffect(profile, student, effect, kill);
      }
    }
  }

  for (const [index, step] of steps.entries())
    try {
      await take(step);
    } catch (error) {
      return { index, error };
    }
  return null;
}

const sortById = <T extends { readonly id: string | null }>(runs: readonly T[]): T[] =>
  runs.toSorted((a, b) => String(a.id).localeCompare(String(b.id)));

const listViews = (seen: readonly SeenRun[]): unknown[] => sortById(seen.map(({ id, view }) => ({ id, ...view })));

/** Also teaches the model what it leaves open: the IDs of new runs, when a closed run is updated, and where a move leads. */
async function expectEqual(profile: Profile, student: Student): Promise<void> {
  await student.settle();
  expect(student.listErrors(), 'the errors').toEqual([]);
  expect(student.said, 'what the page has said').toEqual(profile.said);
  const seen = await student.listRuns();
  for (const run of profile.runs) if (seen.some(({ id, awaitsUpdate }) => id === run.id && !awaitsUpdate)) completeUpdate(profile, run);
  const hasUnopenedPart = profile.lectures.some(({ parts }) => parts.some((part) => part.id === null && part !== profile.open));
  learnIds(profile, student, seen);
  // The model does not say whether such a part counts as used before or after the run that the user has just left.
  if (hasUnopenedPart) sortLikePage(profile, seen);
  const expected = profile.runs.map((run) => ({ id: run.id, ...viewOfCopy(run) }));
  expect(listViews(seen), 'the runs').toEqual(sortById(expected));
  const lectures = profile.lectures.map(({ version, parts }) => [version.title, ...parts.map(({ id }) => id)].join(' '));
  expect(student.listLectures().sort(), 'the lectures').toEqual(lectures.sort());
  const { open } = profile;
  if (open === null) return;
  expect(student.openId, 'the open run').toBe(open.id);
  const place = await student.readPlace();
  expect(place, 'the place').toMatchObject(open.place ?? {});
  // A run that was only shown at its end has no stored place.
  open.place = open.place?.event !== undefined || seen.some(({ id, hasPlace }) => id === open.id && hasPlace) ? place : null;
}

/** Equal new runs differ only in which one is open, and in their lectures. */
function learnIds({ runs, lectures, open }: Profile, student: Student, seen: readonly SeenRun[]): void {
  const isUnknown = (id: string): boolean => runs.every((run) => run.id !== id);
  if (open?.id === null && isUnknown(student.openId)) open.id = student.openId;
  for (const run of runs.filter(({ id }) => id === null)) {
    const candidates = seen.filter(({ id, view }) => isUnknown(id) && sameJson(view, viewOfCopy(run)));
    const partners = lectures.find(({ parts }) => parts.includes(run))?.parts.flatMap(({ id }) => id ?? []) ?? [];
    const stored = student.listLectures().find((lecture) => partners.some((id) => lecture.includes(id)));
    run.id = (candidates.find(({ id }) => stored?.includes(id)) ?? candidates[0])?.id ?? null;
  }
}

function sortLikePage({ runs }: Profile, seen: readonly SeenRun[]): void {
  const ids: readonly (string | null)[] = seen.map(({ id }) => id);
  runs.sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id));
}

/** After a kill or a restore, the model does not say which run was used last. A kill may also lose the places of the `unsure` runs. */
function learnOrder(profile: Profile, seen: readonly SeenRun[], isUnsure: (id: string | null) => boolean): void {
  sortLikePage(profile, seen);
  for (const run of profile.runs)
    if (isUnsure(run.id) || run.place?.event === undefined) run.place = seen.find(({ id }) => id === run.id)?.hasPlace ? {} : null;
}

/** `start` is the length that the log had before the step. */
function restartAfterKill(student: Student, start: number, [, percent, lost]: Kill): Promise<void> {
  const writes = student.log.slice(0, start + Math.floor(((student.log.length - start) * percent) / 100));
  const lostIndexes = [...writes.keys()]
    .filter((index) => writes[index]!.area === 'localStorage')
    .reverse()
    .slice(0, lost);
  return student.restart(writes.filter((_, index) => !lostIndexes.includes(index)));
}

const listWork = ({ runs }: Profile): string[] => runs.flatMap((run) => viewOfCopy(run).work);
const listSeenWork = (seen: readonly SeenRun[]): string[] => seen.flatMap(({ view }) => view.work);

/**
 * After a kill, the user opens each run that awaits an update, returns to the run that was open, and takes the step again. The result must
 * be that of taking the step once or twice. Returns the model that the page agrees with.
 */
async function compareEffect(before: Profile, student: Student, effect: Effect, kill?: Kill): Promise<Profile> {
  const [start, after] = [student.log.length, structuredClone(before)];
  effect.onModel(after);
  await effect.onPage(student);
  await expectEqual(after, student);
  if (kill === undefined) return after;

  await restartAfterKill(student, start, kill);
  const survivors = await student.listRuns();
  const unaffectedWork = listWork(before).filter((work) => listWork(after).includes(work));
  expect(listSeenWork(survivors), 'the work after the kill').toEqual(expect.arrayContaining(unaffectedWork));
  const [previous, affected] = [survivors.find(({ id }) => id === before.open?.id)?.id, after.open?.id];
  for (const { id, awaitsUpdate } of survivors) if (awaitsUpdate) await student.openFromList(id);
  if (previous !== undefined) await student.openFromList(previous);
  const seen = await student.listRuns();
  student.said = [];
  student.page.useRunState.setState({ notices: [] });
  await effect.onPage(student);
  const errors: unknown[] = [];
  for (const profile of [before, after]) {
    for (const run of profile.runs) if (seen.some(({ id }) => id === run.id)) completeUpdate(profile, run);
    const shown = profile.runs.find(({ id }) => id === previous);
    if (shown !== undefined) show(profile, shown);
    learnOrder(profile, seen, (id) => kill[2] > 0 || id === affected);
    for (const run of profile.runs) if (!seen.some(({ id }) => id === run.id)) run.id = null;
    profile.said = [];
    effect.onModel(profile);
    try {
      await expectEqual(profile, student);
      return profile;
    } catch (error) {
      errors.push(error);
    }
  }
  throw new AggregateError(errors, 'After the kill, the page equals the model neither with one step nor with two.');
}

/** If the model allows several results, the page is checked against the rules alone, and then returns to its state before the restore. */
async function compareRestore(before: Profile, student: Student, backup: Backup, kill?: Kill): Promise<Profile> {
  // A kill may also lose earlier writes from the log.
  const [earlierWrites, after] = [[...student.log], structuredClone(before)];
  await student.restore(backup.file);
  if (kill !== undefined) {
    await restartAfterKill(student, earlierWrites.length, kill);
    const isCompleted = await student.waitForRestore();
    if (before.open !== null) await student.openFromList(before.open.id!);
    if (!isCompleted) await student.restore(backup.file);
  }
  const [seen, lectures] = [await student.listRuns(), student.listLectures()];
  await student.restore(backup.file);
  expect([listViews(await student.listRuns()), student.listLectures()], 'a second restore').toEqual([listViews(seen), lectures]);
  if (restore(after, backup.profile)) {
    learnOrder(after, await student.listRuns(), () => kill !== undefined);
    // After a kill, the page may have resumed a restored run.
    after.open ??= after.runs.find(({ id }) => id === student.openId) ?? null;
    await expectEqual(after, student);
    return after;
  }
  expectRulesOfRestore(before, backup.profile, seen);
  await student.restart(earlierWrites);
  await expectEqual(before, student);
  return before;
}

function expectRulesOfRestore(ours: Profile, theirs: Profile, seen: readonly SeenRun[]): void {
  const all = [...ours.runs, ...theirs.runs];
  // A text that the user has replaced on the other side may be dropped.
  const lasting = all.flatMap((run) => viewOfCopy(run).work).filter((work) => !all.some(({ replacedWork }) => replacedWork.includes(work)));
  expect(listSeenWork(seen), 'the work after the restore').toEqual(expect.arrayContaining(lasting));
  for (const { id, view, awaitsUpdate } of seen) {
    const own = ours.runs.find((run) => run.id === id && !awaitsUpdate);
    const isOutdated = own?.had.some(
      (old) =>
        old.revision !== null && old.revision < own.version.revision! && viewOfCopy({ ...own, content: old }).content === view.content,
    );
    expect(
      isOutdated && view.content !== viewOfCopy({ ...own!, content: own!.version }).content,
      `${id} has lost a correction`,
    ).toBeFalsy();
    if (all.some((run) => run.id === id)) continue;
    const hasAllOfIt = (other: SeenRun): boolean =>
      other.id !== id &&
      sameJson([other.view.content, other.view.answer], [view.content, view.answer]) &&
      view.work.every((work) => other.view.work.includes(work));
    expect(view.work.length > 0 ? seen.filter(hasAllOfIt) : [], `the runs that have all work of the new run ${id}`).toEqual([]);
  }
}
