// A model of what a student's browser stores of one document. It is plain data, and shares no code with Synod.

export type DocumentKind = 'run' | 'assignment' | 'lecture' | 'lesson';

/** A version of a run, an assignment, a lesson, or a part of a lecture. */
export interface RunVersion {
  /** Tells the parts of a lecture apart. Only a stamp reveals it to Synod. */
  readonly name: string;
  /** Null if the file has no stamp. */
  readonly revision: number | null;
  readonly title: string;
  readonly caption: string;
  readonly question: string;
  readonly explanation: string;
  /** The seed of the starting run. */
  readonly start: number;
}

/** What the teacher sends. Only a lecture has more than one part, and a title of its own. */
export interface Version {
  readonly name: string;
  readonly revision: number | null;
  readonly title: string;
  readonly parts: readonly RunVersion[];
}

interface Work {
  note?: string;
  name?: string;
  code?: string;
  title?: string;
  actions?: string[];
}

export interface Place {
  /** In a lesson, this is the step. */
  readonly event?: number;
  readonly digest?: string;
}

interface Copy<V> {
  /** The latest version that the copy has received, and the earlier ones. */
  version: V;
  had: V[];
  isFromCourse: boolean;
}

/** A lesson is modeled as a run too. */
export interface RunCopy extends Copy<RunVersion> {
  /** The ID that Synod has given the run, once the test has seen it. */
  id: string | null;
  /** The version that the run has, which is behind `version` until the run is next opened. */
  content: RunVersion;
  isArchive: boolean;
  /** What Synod has appended to the title. */
  suffix?: string;
  student?: string | undefined;
  work: Work;
  /** The texts that the user has overwritten. */
  replacedWork: string[];
  /** By the question's text. */
  answers: Record<string, number>;
  /** Null until the run has been shown. An empty place may be any. */
  place: Place | null;
}

interface LectureCopy extends Copy<Version> {
  readonly key: string;
  parts: RunCopy[];
}

export interface Profile {
  readonly kind: DocumentKind;
  /** The URL path of the site. */
  readonly path: string;
  /** The most recently used first. */
  runs: RunCopy[];
  lectures: LectureCopy[];
  open: RunCopy | null;
  /** What the last step has told the user. */
  said: ('question' | 'your work' | 'earlier version')[];
}

export type Choice = 'update' | 'keep-both' | 'cancel';

export const makeProfile = (kind: DocumentKind, path: string): Profile => ({ kind, path, runs: [], lectures: [], open: null, said: [] });

type AnyVersion = RunVersion | Version;

const contentOf = (version: AnyVersion): string => JSON.stringify(version, (key, value: unknown) => (key === 'revision' ? 0 : value));
const isSame = (a: AnyVersion, b: AnyVersion): boolean => contentOf(a) === contentOf(b);
const areStamped = (a: AnyVersion, b: AnyVersion): boolean => a.revision !== null && b.revision !== null;

const isEarlier = (received: AnyVersion, { version, had }: Copy<AnyVersion>): boolean =>
  areStamped(received, version)
    ? received.name === version.name && received.revision! < version.revision!
    : had.some((old) => isSame(old, received));

const isChanged = ({ work }: RunCopy): boolean => Object.keys(work).length > 0;
export const hasWork = (run: RunCopy): boolean => isChanged(run) || Object.keys(run.answers).length > 0;

type Plan<C> = readonly ['new'] | readonly ['continue' | 'outdated' | 'update' | 'ask', C];

/** The rules for opening. `copies` has the most recently used first. */
function plan<C extends Copy<AnyVersion>>(
  received: AnyVersion,
  isCourse: boolean,
  copies: C[],
  asksAboutTitle: (copy: C) => boolean,
): Plan<C> {
  const courseCopy = copies.find((copy) => isCourse && copy.isFromCourse && copy.version.name === received.name);
  if (courseCopy) return [isSame(courseCopy.version, received) ? 'continue' : 'update', courseCopy];
  const same = copies.find((copy) => isSame(copy.version, received));
  if (same) return ['continue', same];
  const later = copies.find((copy) => isEarlier(received, copy));
  if (later) return ['outdated', later];
  const updatable = copies.filter((copy) => !copy.isFromCourse);
  const stamped = updatable.find(({ version }) => areStamped(version, received) && version.name === received.name);
  if (stamped) return [isCourse ? 'update' : 'ask', stamped];
  const namesake = updatable.find(
    (copy) => !areStamped(copy.version, received) && copy.version.title === received.title && asksAboutTitle(copy),
  );
  return namesake ? ['ask', namesake] : ['new'];
}

/** An update, and a course that takes over a copy, apply to all of these. */
const listSiblings = <C extends Copy<AnyVersion>>(copies: C[], copy: C): C[] =>
  copies.filter((other) => other.isFromCourse === copy.isFromCourse && isSame(other.version, copy.version));

function receive<V extends AnyVersion>(copy: Copy<V>, version: V): void {
  if (isSame(copy.version, version)) copy.version = (version.revision ?? -1) > (copy.version.revision ?? -1) ? version : copy.version;
  else [copy.had, copy.version] = [[...copy.had, copy.version], version];
}

const listReceived = ({ runs }: Profile): RunCopy[] => runs.filter(({ isArchive }) => !isArchive);

function addRun(profile: Profile, version: RunVersion, fields: Partial<RunCopy> = {}): RunCopy {
  const run = {
    id: null,
    version,
    content: version,
    had: [],
    isFromCourse: false,
    isArchive: false,
    work: {},
    replacedWork: [],
    answers: {},
    place: null,
  };
  profile.runs.unshift({ ...run, ...fields });
  return profile.runs[0]!;
}

/**
 * Work on another starting run moves to an archive, but an assignment keeps the name and the written answer too. A lesson archives the
 * answer to a changed question.
 */
export function completeUpdate(profile: Profile, run: RunCopy): void {
  const archive = { ...structuredClone(run), id: null, version: run.content, isArchive: true, isFromCourse: false, place: null };
  if (profile.kind === 'lesson') {
    if (run.content.question !== run.version.question && hasWork(run)) {
      profile.runs.push(archive);
      [run.answers, run.place] = [{}, {}];
    }
  } else if (run.content.start !== run.version.start) {
    if (isChanged(run)) profile.runs.push({ ...archive, suffix: ' (earlier version)' });
    const { name, note } = run.work;
    run.work = profile.kind === 'assignment' ? { ...(name && { name }), ...(note && { note }) } : {};
    run.place = null;
  }
  run.content = run.version;
}

export function show(profile: Profile, run: RunCopy): void {
  completeUpdate(profile, run);
  profile.runs = [run, ...profile.runs.filter((other) => other !== run)];
  profile.open = run;
  run.place ??= {};
}

export interface Arrival {
  readonly isCourse?: boolean;
  readonly choice: Choice;
  /** Whether the user accepts an offer to open a new copy. */
  readonly wantsNewCopy: boolean;
  /** The event that the sender of a link has chosen. */
  readonly event?: number | undefined;
}

/** Returns the action that follows the user's answer. */
function resolve<C>(profile: Profile, [action, copy]: Plan<C>, { choice }: Arrival): Plan<C> | readonly ['cancel'] {
  if (action === 'outdated') profile.said.push('earlier version');
  if (action !== 'ask') return action === 'new' ? [action] : [action, copy];
  profile.said.push('question');
  return choice === 'update' ? ['update', copy] : [choice === 'cancel' ? 'cancel' : 'new'];
}

export function openRun(profile: Profile, version: RunVersion, arrival: Arrival): void {
  const { isCourse = false, event } = arrival;
  const copies = listReceived(profile);
  // The author of a lesson's file would otherwise get another copy for each edit.
  const asksAboutTitle = profile.kind === 'lesson' && !isCourse ? (): boolean => true : hasWork;
  const [action, copy] = resolve(profile, plan(version, isCourse, copies, asksAboutTitle), arrival);
  if (action === 'cancel') return;
  // A lesson has no attempts, so only a course changes several copies of it.
  if (action === 'continue' || action === 'update')
    for (const sibling of profile.kind === 'lesson' && !copy.isFromCourse ? [copy] : listSiblings(copies, copy)) {
      receive(sibling, version);
      sibling.isFromCourse ||= isCourse;
    }
  if (action === 'continue' && hasWork(copy) && !isCourse && profile.kind !== 'assignment') profile.said.push('your work');
  const showAtEvent = (run: RunCopy): void => {
    show(profile, run);
    if (event !== undefined) run.place = { event };
  };
  if (action !== 'new') showAtEvent(copy);
  if (action !== 'new' && !takesNewCopy(profile, arrival)) return;
  // The archive of a lesson is still a whole copy of its version.
  const archive = profile.runs.findLast((run) => profile.kind === 'lesson' && action !== 'continue' && isSame(run.version, version));
  showAtEvent(archive && !isCourse ? archive : addRun(profile, version, { isFromCourse: isCourse, answers: { ...archive?.answers } }));
}

const takesNewCopy = ({ said }: Profile, { wantsNewCopy }: Arrival): boolean => wantsNewCopy && said.some((each) => each !== 'question');

export function openLecture(profile: Profile, version: Version, arrival: Arrival): void {
  const lastUseOf = ({ parts }: LectureCopy): number => profile.runs.findIndex((run) => parts.includes(run));
  const copies = profile.lectures.toSorted((a, b) => lastUseOf(a) - lastUseOf(b));
  const isWorkedOn = ({ parts }: LectureCopy): boolean => parts.some(hasWork);
  const [action, copy] = resolve(profile, plan(version, false, copies, isWorkedOn), arrival);
  if (action === 'cancel') return;
  if (action === 'continue' || action === 'update')
    for (const sibling of listSiblings(copies, copy)) updateLecture(profile, sibling, version);
  if (action === 'continue' && isWorkedOn(copy)) profile.said.push('your work');
  if (action !== 'new') show(profile, profile.runs.find((run) => copy.parts.includes(run) && run.place !== null) ?? copy.parts[0]!);
  if (action !== 'new' && !takesNewCopy(profile, arrival)) return;
  const parts = version.parts.map((part) => findOrAddPart(profile, part));
  profile.lectures.push({ key: crypto.randomUUID(), version, had: [], isFromCourse: false, parts });
  show(profile, parts[0]!);
  parts[0]!.place = {};
}

const isPart = ({ lectures }: Profile, run: RunCopy): boolean => lectures.some(({ parts }) => parts.includes(run));

const findOrAddPart = (profile: Profile, version: RunVersion): RunCopy =>
  listReceived(profile).find((run) => isSame(run.version, version) && !hasWork(run) && !run.isFromCourse && !isPart(profile, run)) ??
  addRun(profile, version);

/** A part that the new version lacks stays in My runs only if it has work, or the course uses it. */
function updateLecture(profile: Profile, lecture: LectureCopy, version: Version): void {
  const [before, isNew] = [lecture.parts, !isSame(lecture.version, version)];
  lecture.parts = version.parts.map((part, index) => {
    const [action, run] = plan(part, false, before, () => true);
    if (action === 'continue' || (action === 'ask' && isNew)) receive(run, part);
    return isNew ? (run ?? findOrAddPart(profile, part)) : before[index]!;
  });
  profile.runs = profile.runs.filter((run) => !before.includes(run) || isPart(profile, run) || hasWork(run) || run.isFromCourse);
  receive(lecture, version);
}

export function startAgain(profile: Profile, student = profile.open!.student): void {
  const { version, had, isFromCourse, isArchive } = profile.open!;
  show(profile, addRun(profile, version, { had, isFromCourse, isArchive, student }));
}

export function changeStudent(profile: Profile, student: string): void {
  const attempt = listReceived(profile).find((run) => run.student === student && isSame(run.version, profile.open!.version));
  if (attempt === undefined) startAgain(profile, student);
  else show(profile, attempt);
}

/** Whether `a` has everything that `b` has. Answers always merge. */
const includesWork = (a: RunCopy, b: RunCopy): boolean =>
  Object.values(b.work)
    .flat()
    .every((work) => Object.values(a.work).flat().includes(work));

/**
 * Merges a backup into the profile. Returns false if the rules allow more than one result, as they do if both sides have work that the
 * other lacks, or if some work needs an archive. The profile is then invalid.
 */
export function restore(profile: Profile, saved: Profile): boolean {
  const backup = structuredClone(saved);
  const findOurs = ({ id }: RunCopy): RunCopy | undefined => profile.runs.find((run) => run.id === id);
  const hasArchive = profile.runs.some((run) => run.isArchive);
  for (const theirs of backup.runs) {
    theirs.isFromCourse &&= backup.path === profile.path;
    const ours = findOurs(theirs);
    // Both browsers may have archived the same work.
    if (ours === undefined && theirs.isArchive && hasArchive) return false;
    if (ours === undefined) profile.runs.push(theirs);
    else if (!mergeVersions(ours, theirs) || !mergeWork(profile.kind, ours, theirs)) return false;
  }
  for (const theirs of backup.lectures) {
    const [ours, parts] = [profile.lectures.find(({ key }) => key === theirs.key), theirs.parts.map((part) => findOurs(part)!)];
    if (ours === undefined) profile.lectures.push({ ...theirs, parts });
    else if (!mergeVersions(ours, theirs) || parts.some((part, index) => part !== ours.parts[index])) return false;
  }
  return true;
}

/** Both get the later version. Returns false if the two have no order. */
function mergeVersions<V extends AnyVersion>(ours: Copy<V>, theirs: Copy<V>): boolean {
  const [isOursEarlier, isTheirsEarlier] = [isEarlier(ours.version, theirs), isEarlier(theirs.version, ours)];
  if (isOursEarlier === isTheirsEarlier && !isSame(ours.version, theirs.version)) return false;
  if (!isTheirsEarlier) receive(ours, theirs.version);
  ours.had = [...ours.had, ...theirs.had, theirs.version];
  ours.isFromCourse ||= theirs.isFromCourse;
  return true;
}

function mergeWork(kind: DocumentKind, ours: RunCopy, theirs: RunCopy): boolean {
  const needsArchive = (run: RunCopy): boolean =>
    kind === 'lesson'
      ? hasWork(run) && run.content.question !== ours.version.question
      : isChanged(run) && run.content.start !== ours.version.start;
  if ([ours, theirs].some(needsArchive) || !(includesWork(ours, theirs) || includesWork(theirs, ours))) return false;
  if (!includesWork(ours, theirs)) Object.assign(ours, { work: theirs.work, suffix: theirs.suffix });
  ours.content = ours.content === ours.version || isSame(theirs.content, ours.version) ? ours.version : ours.content;
  ours.answers = { ...theirs.answers, ...ours.answers };
  if (JSON.stringify(ours.place) !== JSON.stringify(theirs.place)) ours.place = {};
  return true;
}
