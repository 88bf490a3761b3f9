// Finds the stored run that a file or a link continues, or else the copy of another version that it could update.
import { BUILT_IN_SCENARIOS } from '../../../../core/scenario/built-in-scenarios.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import type { FileIdentity } from '../../../../runtime/host/runs/file-identity.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { formatRunTitleFromConfig } from '../../../../ui/panels/controls/world-draft.ts';
import { contentItemsOfKind } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { findRunSource, listRunsAndPruneSources, type RunSource } from '../../../../ui/state/runs/run-sources.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';
import { findRunOrigin } from '../../lessons/state/run-origins.ts';
import type { FoundCopy } from '../job/find-copies.ts';

export interface FileCopy extends Pick<StoredRunSummary, 'id' | 'title'> {
  /** `other`: the run is a copy of other content with the same title. */
  readonly content: 'same' | 'other';
  readonly hasWork: boolean;
}

/** The titles of runs and assignments whose authors gave them none. */
const PLACEHOLDER_TITLES = ['', 'A scenario', 'An assignment'];

function hasDefaultTitle({ title, config }: FileIdentity): boolean {
  const defaults = [...PLACEHOLDER_TITLES, formatRunTitleFromConfig(config), termsOf(config).title];
  return [...defaults, ...BUILT_IN_SCENARIOS.map((scenario) => scenario.title)].includes(title);
}

/** Many unrelated runs have a default title. It suggests another version only between assignments that have the same start. */
function subjectOf(file: FileIdentity): string {
  if (!file.canUpdate) return '';
  return hasDefaultTitle(file) ? file.start && `${file.title}\n${file.start}` : file.title;
}

/** Returns the record for a copy of the file. Without `isUpdatable`, no other file offers to update that copy. */
export function sourceOf(file: FileIdentity, isUpdatable: boolean): RunSource {
  const { kind, version, work, base } = file;
  const subject = isUpdatable ? subjectOf(file) : '';
  return { file: { kind, version, work, subject, base: subject === '' ? '' : base } };
}

/** With `isExact`, only a copy without changes counts. A submission always opens with exactly its content. */
export async function findFileCopy(file: FileIdentity, text: string, isExact = false): Promise<FileCopy | null> {
  const runs = await listRunsAndPruneSources();
  const needsUnchanged = isExact || file.kind === 'submission';
  const copy = await findFirst(runs, async (run) => {
    const work = findRunSource(run.id)?.file?.version === file.version ? await readWork(run) : null;
    return work === null || (needsUnchanged && work !== file.work) ? null : toCopy(run, 'same', work !== file.work);
  });
  if (needsUnchanged) return copy;
  const laterRuns = copy === null ? runs : runs.slice(0, runs.map(({ id }) => id).indexOf(copy.id));
  const attempts = file.kind === 'assignment' ? await findUnrecordedAttempts(laterRuns, file.trace ?? text) : [];
  const attempt = attempts.find(({ id, content, hasWork }) => content === 'same' && (hasWork || copy === null || isNewAttempt(id)));
  return attempt ?? copy ?? findOtherVersion(runs, file, attempts);
}

/** An update is worth a question only if the copy has work that the file lacks. */
async function findOtherVersion(
  runs: readonly StoredRunSummary[],
  file: FileIdentity,
  attempts: readonly FileCopy[],
): Promise<FileCopy | null> {
  const subject = subjectOf(file);
  if (subject === '') return null;
  const recorded = await findFirst(runs, async (run) => {
    const earlier = findRunSource(run.id)?.file;
    if (earlier?.subject !== subject || earlier.kind !== file.kind) return null;
    return [null, earlier.work, file.work].includes(await readWork(run)) ? null : toCopy(run, 'other', true);
  });
  if (recorded !== null || hasDefaultTitle(file)) return recorded;
  return attempts.find(({ id, hasWork }) => hasWork && findRunSource(id)?.file === undefined && findRunOrigin(id) === null) ?? null;
}

const isNewAttempt = (run: string): boolean => findRunSource(run)?.isAttempt === true;

/**
 * Recognizes attempts by their content: those of releases up to 0.5.0, a student's saved file in which work has continued, and a new
 * attempt that followed either.
 */
async function findUnrecordedAttempts(runs: readonly StoredRunSummary[], trace: string): Promise<readonly FileCopy[]> {
  // In a grader's browser, the first two kinds may be a student's submission.
  const isGrader = contentItemsOfKind(contentStore.items, 'mark').length > 0;
  const earlierWork: string[] = [];
  for (const run of isGrader ? [] : runs) {
    const source = findRunSource(run.id);
    const isContinuedFile = source?.file?.kind === 'submission' && (await readWork(run)) !== source.file.work;
    if (run.touched && (source === null || isContinuedFile)) earlierWork.push(run.id);
  }
  // A search leaves out an untouched run if it finds one with work, but a new attempt counts even if it is untouched.
  const searches = [earlierWork, ...runs.filter(({ id }) => isNewAttempt(id)).map(({ id }) => [id])].filter((ids) => ids.length > 0);
  const found: FoundCopy[] = [];
  for (const ids of searches)
    found.push(...(await runJob('findCourseCopies', { home: currentSite(), runs: ids, items: [{ id: '', text: trace }] }).catch(() => [])));
  return runs.flatMap((run) =>
    found
      .filter((copy) => copy.run === run.id)
      .map(({ matchedBy, hasWork }) => toCopy(run, matchedBy === 'content' ? 'same' : 'other', hasWork)),
  );
}

/** Resolves to null if the run cannot be read. */
const readWork = ({ id }: StoredRunSummary): Promise<string | null> => engine.request('identify-work', { run: id });

const toCopy = ({ id, title }: StoredRunSummary, content: FileCopy['content'], hasWork: boolean): FileCopy => ({
  id,
  title,
  content,
  hasWork,
});

async function findFirst(
  runs: readonly StoredRunSummary[],
  match: (run: StoredRunSummary) => Promise<FileCopy | null>,
): Promise<FileCopy | null> {
  for (const run of runs) {
    const copy = await match(run);
    if (copy !== null) return copy;
  }
  return null;
}
