// The one definition of a user's work on a run. Everything that keeps, deletes, updates or labels a run asks `listWork`.
import { jsonChecksum } from '../../base/index.ts';
import { pickBookmarkFields } from '../history/run-annotations.ts';
import { FIRST_BRANCH_NAME, withoutPlaybackInputs, type Run } from '../history/run.ts';
import type { InputJournalEntry } from '../sim/types.ts';

const WORK_KINDS = ['actions', 'branches', 'steps', 'notes', 'name', 'code', 'title'] as const;

type RunWorkKind = (typeof WORK_KINDS)[number];
/** The answers to a run's questions are stored in its `Copy`, and not in the run. */
export type WorkKind = RunWorkKind | 'answers';

/** A checksum for each kind of work that a run contains, whoever has done it. */
export type WorkFingerprint = Readonly<Partial<Record<RunWorkKind, string>>>;

type StoredRun = Omit<Run, 'current'>;

/** `setup` never changes. Synod writes a `display` field by itself, while the user only watches. */
export const FIELD_ROLES: Readonly<Record<keyof Run, RunWorkKind | 'setup' | 'display'>> = {
  journal: 'actions',
  branches: 'branches',
  bookmarks: 'steps',
  lecture: 'steps',
  notes: 'notes',
  privateNotes: 'notes',
  author: 'name',
  submittedCode: 'code',
  title: 'title',
  header: 'setup',
  introduction: 'setup',
  current: 'display',
  lectureEnd: 'display',
  notation: 'display',
};

/** Playing a story adds the inputs of its chapters. */
export const isChapterInput = ({ script }: InputJournalEntry): boolean => script?.isChapter === true && script.role !== 'touch';

/** Returns the run's fields without what its scenario, playback and storage have put into them. */
function withoutAutomaticContent(whole: StoredRun): Readonly<Partial<Record<keyof Run, unknown>>> {
  const run = withoutPlaybackInputs(whole);
  const actions = run.branches.flatMap(({ id, parent }) =>
    (run.journal.get(id) ?? [])
      .slice(parent === null ? (run.header.scripted ?? 0) : 0)
      .filter((entry) => !isChapterInput(entry))
      .map(({ event, at, input }) => [id, event, at, input]),
  );
  const branches = run.branches.filter(({ parent, name }) => parent !== null || name !== FIRST_BRANCH_NAME);
  return {
    ...run,
    journal: actions,
    branches: branches.map(({ id, name }) => [id, name]),
    bookmarks: run.bookmarks.map(pickBookmarkFields),
  };
}

const isEmpty = (value: unknown): boolean => value === undefined || value === '' || (Array.isArray(value) && value.length === 0);

export function fingerprintOf(run: StoredRun): WorkFingerprint {
  const content = withoutAutomaticContent(run);
  const fields = Object.keys(FIELD_ROLES) as (keyof Run)[];
  return Object.fromEntries(
    WORK_KINDS.flatMap((kind) => {
      const values = fields
        .filter((field) => FIELD_ROLES[field] === kind && !isEmpty(content[field]))
        .map((field) => [field, content[field]]);
      return values.length === 0 ? [] : [[kind, jsonChecksum(values)]];
    }),
  );
}

/**
 * Lists what the user has changed since the run had the fingerprint `start`. By default, the run has started from a scenario. Its first
 * title is then unknown, so no title counts as work.
 */
export function listWork(now: WorkFingerprint, start: WorkFingerprint = {}, answers: object = {}): WorkKind[] {
  const changed = WORK_KINDS.filter((kind) => now[kind] !== start[kind] && (kind !== 'title' || start.title !== undefined));
  return Object.keys(answers).length === 0 ? changed : [...changed, 'answers'];
}
