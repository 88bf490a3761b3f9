// Opens a lecture that the user has received as a file, a link or a web page. Loaded on demand.
import { errorMessageOf, jsonChecksum, sameJson } from '../../../base/index.ts';
import { formatRunTitle } from '../../../core/history/run-annotations.ts';
import { readLectureFile, type LectureFile } from '../../../core/trace/lecture-file.ts';
import type { FileIdentity } from '../../../runtime/host/runs/file-identity.ts';
import { randomId } from '../content/content-store.ts';
import { contentStore } from '../content/content.ts';
import { engine } from '../engine/engine-client.ts';
import { useRunState } from '../engine/run-state.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { runTransition } from '../playback/transitions.ts';
import { discardRun } from '../runs/discard-run.ts';
import { openTraceFile } from '../runs/open-file.ts';
import { openStoredRun, type OpenRunResult } from '../runs/open-run.ts';
import { findRunSource, listRunsAndPruneSources, setRunSource } from '../runs/run-sources.ts';
import { useUiState } from '../ui-state.ts';
import { refreshPartTitles, selectStoredLecture } from './follow-stored-lecture.ts';
import { useOpenLecture } from './open-lecture.ts';
import { resumeLecture, showPart } from './show-part.ts';
import { watchOpenPart } from './store-lecture-end.ts';
import { formatLectureTitle, listStoredLectures, storeLecture, type StoredLecture } from './stored-lectures.ts';

interface ReceivedLecture extends LectureFile {
  readonly name: string;
  readonly identities: readonly FileIdentity[];
  /** The same for a file and its link. */
  readonly checksum: string;
}

/** Opens the text of a lecture file at its start, or where an earlier visit has left it. */
export async function openLectureText(name: string, text: string): Promise<OpenRunResult> {
  const file = readLectureFile(text, name);
  const loaded = file.ok ? await loadLectureFile(file.value, name) : refuse(name, file.error);
  return !loaded.ok || (await resumeLecture()) ? loaded : { ok: false, error: 'The part was not opened.' };
}

/** Files load one at a time, so that the second of two equal files finds the lecture of the first. */
let lastLoad: Promise<unknown> = Promise.resolve();

/** Makes the file the open lecture, without opening a part. The same content continues its stored lecture. A notice names a damaged part. */
export function loadLectureFile(file: LectureFile, name: string): Promise<OpenRunResult> {
  const load = lastLoad
    .then(async () => loadLecture(await identifyLecture(file, name)))
    .then(
      (): OpenRunResult => ({ ok: true }),
      (error: unknown) => refuse(name, errorMessageOf(error)),
    );
  lastLoad = load;
  return load;
}

function refuse(name: string, error: string): OpenRunResult {
  showNotice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
  return { ok: false, error };
}

const TRACE_NAME = 'Its run';

const blamePart =
  (index: number): ((cause: unknown) => never) =>
  (cause) => {
    throw new Error(`Part ${index + 1} cannot be read. ${errorMessageOf(cause)}`, { cause });
  };

async function identifyLecture(file: LectureFile, name: string): Promise<ReceivedLecture> {
  const identities: FileIdentity[] = [];
  for (const [index, text] of file.parts.entries())
    identities.push(await engine.request('identify-file', { name: TRACE_NAME, text }).catch(blamePart(index)));
  return { ...file, name, identities, checksum: jsonChecksum([file.title, identities.map(({ version }) => version)]) };
}

async function loadLecture(received: ReceivedLecture): Promise<void> {
  // Each embedded frame shows its own copy, and a saved web page stores nothing.
  const canStore = useRunState.getState().run?.storage.kind === 'indexeddb' && !useUiState.getState().embed;
  if (!canStore || !(await contentStore.sync())) return keepInMemory(received);
  const runs = (await listRunsAndPruneSources()).map(({ id }) => id);
  const complete = listStoredLectures().filter(({ parts }) => parts.length > 0 && parts.every((run) => runs.includes(run)));
  const copy = complete.find(({ file }) => file === received.checksum) ?? (await findOriginal(received, complete));
  if (copy === undefined) return storeCopy(received);
  await selectLecture(copy.id);
  if (copy.file === received.checksum && !(await isUnchanged(copy, received))) offerNewCopy(received);
}

async function selectLecture(id: string): Promise<void> {
  await refreshPartTitles();
  selectStoredLecture(id);
}

function keepInMemory({ title, parts, identities }: ReceivedLecture): void {
  const openRun = (index: number): Promise<OpenRunResult> => {
    const part = useOpenLecture.getState().lecture!.parts[index]!;
    const isStored = part.run !== null && useRunState.getState().run?.storage.kind === 'indexeddb';
    return isStored ? openStoredRun(part.run, part.title) : openTraceFile({ name: `Part ${index + 1}`, text: parts[index]! });
  };
  watchOpenPart();
  useOpenLecture.setState({
    lecture: {
      title: formatLectureTitle({ title }),
      parts: identities.map((part) => ({ title: formatRunTitle(part.title), run: null })),
      openRun,
      readTrace: (index) => Promise.resolve(parts[index]!),
    },
  });
}

/** Finds the lecture from which the file was saved. */
async function findOriginal(
  { title, identities }: ReceivedLecture,
  lectures: readonly StoredLecture[],
): Promise<StoredLecture | undefined> {
  for (const lecture of lectures.filter((each) => formatLectureTitle(each) === title && each.parts.length === identities.length)) {
    const versions = await Promise.all(lecture.parts.map((run) => readVersion(run).catch(() => null)));
    if (identities.every(({ version }, index) => version === versions[index])) return lecture;
  }
  return undefined;
}

async function readVersion(run: string): Promise<string> {
  return (await engine.request('identify-file', await engine.request('shared-run', { run }))).version;
}

const isUnchangedCopy = async (run: string, { version, work }: FileIdentity): Promise<boolean> =>
  findRunSource(run)?.file?.version === version && (await engine.request('identify-work', { run })) === work;

async function isUnchanged({ parts }: StoredLecture, { identities }: ReceivedLecture): Promise<boolean> {
  if (parts.length !== identities.length) return false;
  return (await Promise.all(parts.map((run, index) => isUnchangedCopy(run, identities[index]!)))).every(Boolean);
}

function offerNewCopy(received: ReceivedLecture): void {
  const openNewCopy = (): Promise<unknown> =>
    runTransition(() => storeCopy(received)).then(
      () => showPart(0),
      (error: unknown) => refuse(received.name, errorMessageOf(error)),
    );
  showNotice({
    id: 'lecture-copy',
    title: 'Your copy of this lecture is open',
    text: 'It has the changes that you made after you opened it before.',
    action: { label: 'Open a new copy', run: () => void openNewCopy() },
  });
}

const PROGRESS_NOTICE = 'lecture-progress';

/** A part uses the unchanged run that an earlier file has stored, so a corrected lecture adds only its changed parts. */
async function storeCopy(received: ReceivedLecture): Promise<void> {
  const { title, identities, checksum, name } = received;
  const runs = (await listRunsAndPruneSources()).filter(({ id }) => findRunSource(id) !== null);
  const [parts, added, warnings]: [string[], string[], string[]] = [[], [], []];
  const cancellation = new AbortController();
  const action = { label: 'Cancel', run: (): void => cancellation.abort(new Error('Opening was canceled.')) };
  try {
    for (const [index, identity] of identities.entries()) {
      showNotice({
        id: PROGRESS_NOTICE,
        title: `Opening ${name}`,
        text: 'Its parts are being stored.',
        progress: { done: index, total: identities.length },
        action,
      });
      const candidates = runs.filter((run) => run.title === identity.title && !parts.includes(run.id));
      const matches = await Promise.all(candidates.map(({ id }) => isUnchangedCopy(id, identity)));
      const existing = candidates[matches.indexOf(true)]?.id;
      const { id, note } = existing === undefined ? await storePart(received, index) : { id: existing, note: null };
      parts.push(id);
      if (id !== existing) added.push(id);
      if (note !== null) warnings.push(`Part ${index + 1}: ${note}`);
      cancellation.signal.throwIfAborted();
    }
  } catch (error) {
    for (const run of added) await discardRun(run);
    throw error;
  } finally {
    dismissNotice(PROGRESS_NOTICE);
  }
  const id = listStoredLectures().find((lecture) => lecture.file === checksum && sameJson(lecture.parts, parts))?.id ?? randomId();
  // A lecture that was only partly replayed is no copy of its file, and the warning must appear each time.
  storeLecture(id, { title, parts, created: Date.now(), ...(warnings.length === 0 && { file: checksum }) });
  await selectLecture(id);
  if (warnings.length > 0)
    showNotice({ id: 'lecture-copy', tone: 'warning', title: `${name} was only partly opened`, text: warnings.join(' ') });
}

async function storePart({ parts, identities }: ReceivedLecture, index: number): Promise<{ id: string; note: string | null }> {
  const stored = await engine.request('store-trace', { name: TRACE_NAME, text: parts[index]! }).catch(blamePart(index));
  const { kind, version, work } = identities[index]!;
  if (stored.note === null) setRunSource(stored.id, { file: { kind, version, work, subject: '', base: '' } });
  return stored;
}
