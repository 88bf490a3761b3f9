// Finds a student's earlier attempt at the open assignment, for a computer on which several students work.
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { parseAssignment } from '../../../../core/scenario/assignment.ts';
import { toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { truncateRun } from '../../../../core/trace/truncate-run.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { findRunSource } from '../../../../ui/state/runs/run-sources.ts';
import { findRunOrigin } from '../../lessons/state/run-origins.ts';
import { startKeyOf } from '../model/start-key.ts';

/** Returns the most recently used attempt at the variant whose trace is given. Previews and graded submissions have no origin, and never match. */
export async function findAttempt(variant: string): Promise<StoredRunSummary | null> {
  const origin = originKeyOf(useRunState.getState().run!.id);
  const wanted = variantKeyOf(variant, origin);
  for (const run of await engine.request('runs')) {
    if (originKeyOf(run.id) !== (origin ?? UNKNOWN_FILE)) continue;
    const saved = await engine.request('save-run', { run: run.id }).catch(() => null);
    if (saved !== null && variantKeyOf(saved.text, origin) === wanted) return run;
  }
  return null;
}

const UNKNOWN_FILE = 'attempt';

/** Returns a key that is equal for the copies of one course item or file, in any of its versions. */
function originKeyOf(run: string): string | null {
  const [origin, source] = [findRunOrigin(run), findRunSource(run)];
  if (origin !== null) return `course ${origin.site} ${origin.item}`;
  if (source?.file?.kind === 'assignment') return `file ${source.file.subject || source.file.version}`;
  return source?.isAttempt === true ? UNKNOWN_FILE : null;
}

/** Without a known origin, only the goals tell two assignments with the same start apart. */
function variantKeyOf(trace: string, origin: string | null): string | null {
  const { run } = unwrapOrReject(readTrace(trace));
  const bookmark = run.bookmarks.find(({ text }) => parseAssignment(text) !== null);
  if (bookmark === undefined) return null;
  const { header, journal } = toFlattenedRun(truncateRun(run, bookmark.branch, bookmark.event));
  const goals = (origin ?? UNKNOWN_FILE) === UNKNOWN_FILE ? parseAssignment(bookmark.text)!.goals : [];
  return JSON.stringify([header.student, startKeyOf({ header, journal, startEvent: bookmark.event }), goals]);
}
