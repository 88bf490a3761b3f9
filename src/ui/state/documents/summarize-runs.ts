// Describes the stored runs that may be copies of a received run. Only those are read.
import { relate, type CopySummary, type Received } from '../../../core/documents/plan-opening.ts';
import { runJob } from '../../../runtime/jobs/run-job.ts';
import { engine } from '../engine/engine-client.ts';
import { currentSite } from '../runs/tab-state.ts';
import { findCopy, mayHaveWork } from './copies.ts';
import { isOriginalOf } from './originals.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';

/** Returns null unless a file, a link or a course may continue the copy. Assumes that it has work. */
export function summarize(id: string): CopySummary | null {
  const copy = findCopy(id);
  if (copy?.purpose !== 'received' || copy.document === undefined) return null;
  return { id, document: copy.document, replaced: copy.replaced, item: copy.item?.id, hasWork: true };
}

/** `trace` is that of the received run. The result is ordered by last use. */
export async function summarizeRuns(
  received: Received,
  trace: string,
  among?: readonly StoredRunSummary[],
): Promise<readonly CopySummary[]> {
  const runs = among ?? (await engine.request('runs').catch(() => []));
  const copies = runs.flatMap(({ id }) => (isOriginalOf(findCopy(id), received.document) ? [] : (summarize(id) ?? [])));
  const candidates = received.document.kind === 'assignment' ? await identifyAttempts(copies, received, trace) : copies;
  const summaries: CopySummary[] = [];
  for (const copy of candidates)
    if (relate({ ...received, isExact: false }, copy) !== null) summaries.push({ ...copy, hasWork: await mayHaveWork(copy.id) });
  return summaries;
}

/**
 * A student's saved file in which work has continued is an attempt at an assignment of unknown version. So is an attempt that a migration
 * has found. Their content tells whether they have the received version.
 */
async function identifyAttempts(copies: readonly CopySummary[], { document }: Received, trace: string): Promise<readonly CopySummary[]> {
  const attempts: CopySummary[] = [];
  for (const copy of copies) {
    if (copy.document.kind === 'assignment') attempts.push(copy);
    else if (copy.document.kind === 'submission' && (await mayHaveWork(copy.id)))
      attempts.push({ ...copy, document: { ...copy.document, kind: 'assignment', checksum: '' } });
  }
  const runs = attempts.filter((copy) => copy.document.checksum === '').map(({ id }) => id);
  const matching = runs.length === 0 ? [] : await runJob('matchAttempts', { home: currentSite(), runs, trace }).catch((): string[] => []);
  return attempts.map((copy) => (matching.includes(copy.id) ? { ...copy, document } : copy));
}
