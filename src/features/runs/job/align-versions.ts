// Two states of a run can be merged only if they have the same version of their document. The ordinary update brings the older one there.
import { carryAnswers } from '../../../core/documents/answers.ts';
import type { Copy, DocumentVersion } from '../../../core/documents/copy.ts';
import { compareVersions } from '../../../core/documents/lineage.ts';
import { fingerprintOf, listWork } from '../../../core/documents/work.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import type { JobInput, JobResult } from '../../../runtime/jobs/job.ts';
import { hasSameBase, isReplacedBy, movePosition, type RunState, type SavedRunState } from './combine-states.ts';
import { traceOf } from './rescue-run.ts';

/** The results of the `correctRun` jobs that the restore has requested, by `Prerequisite.key`. */
export type Corrections = ReadonlyMap<string, JobResult<'correctRun'>>;

/** What the page must do before the run `from` of the backup can be planned. */
export type Prerequisite = { readonly key: string; readonly from: string; readonly title: string } & (
  | {
      readonly type: 'update';
      readonly id: string;
      readonly version: { readonly document: DocumentVersion; readonly trace: string } | null;
    }
  | { readonly type: 'correct'; readonly versions: JobInput<'correctRun'> }
);

export interface Alignment {
  readonly prerequisite?: Prerequisite;
  /** The backup's run as it is to be combined with this browser's. */
  readonly theirs?: SavedRunState;
  /** Set if some of its work may be missing from that form. */
  readonly keepsEarlier?: boolean;
}

/** The trace of the latest version that a copy has received. It is '' if that is large or unknown. */
const publishedOf = (copy: Copy | undefined): string => copy?.update ?? copy?.start.trace ?? '';

export function alignVersions(ours: RunState, theirs: SavedRunState, corrections: Corrections): Alignment {
  if (hasSameBase(ours, theirs) || isReplacedBy(ours, theirs)) return { theirs };
  const [from, id, { title }] = [theirs.facts.id, ours.facts.id, theirs.run];
  const isLater = compareVersions(ours.copy, theirs.copy) === 'later';
  if (isLater && (ours.copy?.document === undefined || publishedOf(theirs.copy) === '')) return {};
  if (isLater || ours.copy?.update !== undefined) {
    const version = isLater ? { document: theirs.copy!.document!, trace: publishedOf(theirs.copy) } : null;
    return { prerequisite: { key: `update ${id} ${version?.document.checksum ?? ''}`, from, title, type: 'update', id, version } };
  }
  // Of two versions without an order, this browser's stays.
  const { rewrite, answers = {} } = theirs.copy ?? {};
  const start = rewrite !== undefined && rewrite.session !== theirs.run.session ? rewrite.start : theirs.copy?.start;
  const withOurContent = { ...theirs, run: ours.run, work: ours.work, position: null };
  if (listWork(theirs.work, start?.work).length === 0) return { theirs: toOurVersion(withOurContent, ours, theirs) };
  const published = publishedOf(ours.copy);
  if (published === '') return { theirs: toOurVersion(withOurContent, ours, theirs), keepsEarlier: true };
  const key = `correct ${from} ${ours.copy!.document?.checksum ?? ''}`;
  const correction = corrections.get(key);
  const base = start?.trace ?? '';
  if (correction === undefined) {
    const versions = { copy: writeTrace(traceOf(theirs.run), new Map()), base, published, answers };
    return { prerequisite: { key, from, title, type: 'correct', versions } };
  }
  const isRestarted = correction.outcome === 'restarted';
  const corrected = correction.outcome === 'unchanged' ? theirs : withTrace(theirs, correction.trace);
  return {
    theirs: toOurVersion(isRestarted ? { ...corrected, position: null } : corrected, ours, theirs),
    keepsEarlier: isRestarted || (base === '' && ours.copy!.document?.kind === 'run'),
  };
}

function withTrace(state: SavedRunState, trace: string): SavedRunState {
  const { header, branches, journal, current, ...about } = unwrapOrReject(readTrace(trace)).run;
  const [{ session, cut }, { tip }] = [state.run, branches.find(({ id }) => id === current)!];
  const run = { ...pickAnnotations(about), header, branches, journal, session, cut: { ...cut, branch: current, event: tip } };
  const position = state.position?.branch === cut.branch ? movePosition(state.position, state.run, run) : null;
  return { ...state, run, work: fingerprintOf(run), position };
}

/** `state` has the content of `saved` after its update. */
function toOurVersion(state: SavedRunState, ours: RunState, saved: RunState): SavedRunState {
  const { session } = ours.run;
  const answers = carryAnswers(saved.copy?.answers ?? {}, saved.run.bookmarks, state.run.bookmarks);
  const copy = ours.copy && { ...ours.copy, answers, shared: saved.copy?.shared, restored: saved.copy?.restored };
  const position = state.position?.session === state.run.session ? { ...state.position, session } : null;
  return { ...state, run: { ...state.run, session }, copy, position };
}
