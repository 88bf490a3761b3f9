// Reads, verifies and stores the parts of a received lecture. An error names the part that cannot be read.
import { errorMessageOf } from '../../../base/index.ts';
import { planOpening } from '../../../core/documents/plan-opening.ts';
import type { LectureFile } from '../../../core/trace/lecture-file.ts';
import type { FileIdentity } from '../../../runtime/host/runs/file-identity.ts';
import { engine } from '../engine/engine-client.ts';
import { isLecturePart } from '../lecture/stored-lectures.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { discardRun } from '../runs/discard-run.ts';
import type { OpenRunResult } from '../runs/open-run.ts';
import { findCopy, storeRunWithCopy } from './copies.ts';
import { summarizeRuns } from './summarize-runs.ts';

export interface ReceivedLecture extends LectureFile {
  readonly name: string;
  readonly identities: readonly FileIdentity[];
}

export function refuseLecture(name: string, thrown: unknown): OpenRunResult {
  const error = errorMessageOf(thrown);
  showNotice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
  return { ok: false, error };
}

const TRACE_NAME = 'Its run';

const blamePart =
  (index: number): ((cause: unknown) => never) =>
  (cause) => {
    throw new Error(`Part ${index + 1} cannot be read. ${errorMessageOf(cause)}`, { cause });
  };

export async function identifyLecture(file: LectureFile, name: string): Promise<ReceivedLecture> {
  const identities: FileIdentity[] = [];
  for (const [index, text] of file.parts.entries())
    identities.push(await engine.request('identify-file', { name: TRACE_NAME, text }).catch(blamePart(index)));
  return { ...file, name, identities };
}

export const verifyPart = ({ parts }: ReceivedLecture, index: number): Promise<unknown> =>
  engine.request('verify-trace', { name: TRACE_NAME, text: parts[index]! }).catch(blamePart(index));

const PROGRESS_NOTICE = 'lecture-progress';

/**
 * Returns a run for each part, and stores those that `known` lacks. An untouched copy outside any lecture or course is used again, unless it
 * is `taken`, so an interrupted opening doubles nothing. A failure or Cancel deletes the added runs.
 */
export async function storeParts(
  { name, parts, identities }: ReceivedLecture,
  known: readonly (string | undefined)[],
  taken: readonly string[] = [],
): Promise<{ readonly runs: string[]; readonly warnings: readonly string[] }> {
  const [runs, added, warnings]: [string[], string[], string[]] = [[], [], []];
  const cancellation = new AbortController();
  const action = { label: 'Cancel', run: (): void => cancellation.abort(new Error('Opening was canceled.')) };
  const isFree = (run: string): boolean => !isLecturePart(run) && findCopy(run)?.item === undefined && !taken.includes(run);
  const stored = (await engine.request('runs')).filter(({ id }) => isFree(id));

  async function findOrStore(index: number): Promise<string> {
    const [{ document, start }, text] = [identities[index]!, parts[index]!];
    const received = { document, isExact: true };
    const unused = stored.filter(({ id }) => !runs.includes(id));
    const plan = planOpening(received, await summarizeRuns(received, text, unused));
    if (plan.action !== 'new') return plan.copy.id;
    const { id, note } = await storeRunWithCopy({ purpose: 'received', document, start }, (id) =>
      engine.request('store-trace', { name: TRACE_NAME, text, run: id }).catch(blamePart(index)),
    );
    added.push(id);
    if (note !== null) warnings.push(`Part ${index + 1}: ${note}`);
    return id;
  }

  try {
    for (const index of parts.keys()) {
      const progress = { done: index, total: parts.length };
      showNotice({ id: PROGRESS_NOTICE, title: `Opening ${name}`, text: 'Its parts are being stored.', progress, action });
      runs.push(known[index] ?? (await findOrStore(index)));
      cancellation.signal.throwIfAborted();
    }
  } catch (error) {
    for (const run of added) await discardRun(run);
    throw error;
  } finally {
    dismissNotice(PROGRESS_NOTICE);
  }
  return { runs, warnings };
}
