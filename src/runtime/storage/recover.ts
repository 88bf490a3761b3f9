// Pure recovery logic for the data found at startup in IndexedDB, the backup journal and the Cache API. A plan chooses what to replay, and
// the replay's result is then checked. An emptied disk is never treated as a new node (rule D8), and unrecoverable loss is always reported.
import type { NodeId } from '../../base/index.ts';
import { pickAnnotations, appendBookmarksToNotes } from '../../core/history/run-annotations.ts';
import type { Run } from '../../core/history/run.ts';
import type { DiskRow, RunHeader } from '../../core/sim/types.ts';
import type { StorageCommitPoint, LoadedRun, StorageCommitCounts, StoredRun } from './run-database.ts';
import type { RunPresenceData } from './marker.ts';
import { STORAGE_NOTICES } from './notices.ts';
import { serializeDiskRow } from './row-codec.ts';
import type { LoadedBackupJournal } from './backup-journal.ts';
import { extendBranchToCommitPoint, toRunHeader } from './store-layout.ts';
import type { Notice } from '../host/protocol.ts';
import type { StoreReplayResult } from './open-store.ts';

export type DatabaseState =
  | { readonly kind: 'nothing' }
  /** IndexedDB is missing or fails to open. */
  | { readonly kind: 'unavailable'; readonly why: string }
  /** The store has data, but the run's header is unreadable. */
  | { readonly kind: 'unreadable'; readonly why: string }
  | { readonly kind: 'run'; readonly loaded: LoadedRun };

export type BackupJournalState =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'unavailable'; readonly why: string }
  | { readonly kind: 'run'; readonly found: LoadedBackupJournal };

export interface RecoveryInputs {
  readonly primary: DatabaseState;
  readonly backup: BackupJournalState;
  readonly marker: RunPresenceData | null;
}

interface ReplayTarget {
  readonly session: string;
  readonly run: Run;
  readonly cut: StorageCommitPoint;
  /** Storage transaction counters to write to both IndexedDB and the backup journal. */
  readonly progress: StorageCommitCounts;
}

export type RecoveryPlan =
  | { readonly act: 'nothing'; readonly notices: readonly Notice[] }
  /** Replay the run and compare the resulting disks with the stored rows. Nodes in `damaged` are expected to differ. */
  | ({
      readonly act: 'compare';
      readonly rows: StoredRun['disks'];
      readonly damaged: readonly number[];
      /** Rewrite IndexedDB even if the replayed disk rows match the stored rows. */
      readonly write: boolean;
      readonly notices: readonly Notice[];
    } & ReplayTarget)
  /** Replay the run when there are no stored disk rows to compare with. `otherwise` is the fallback plan if the replay fails. */
  | ({ readonly act: 'rebuild'; readonly notices: readonly Notice[]; readonly otherwise: RecoveryPlan } & ReplayTarget)
  /** The journal is lost but the rows remain, so each node restarts from its stored disk. */
  | { readonly act: 'restart'; readonly from: StoredRun; readonly damaged: readonly number[]; readonly notices: readonly Notice[] };

/** Chooses between IndexedDB and the backup journal: the later session ID wins, then the most acknowledged transactions. */
export function planRecovery(inputs: RecoveryInputs): RecoveryPlan {
  const { marker } = inputs;
  const chosen = choose(inputs);
  const session = chosen.act === 'nothing' ? null : chosen.act === 'restart' ? chosen.from.session : chosen.session;
  if (session === null || marker === null || marker.session <= session) return chosen;
  return { ...chosen, notices: [...chosen.notices, STORAGE_NOTICES.laterGone(marker.title)] };
}

function choose({ primary, backup, marker }: RecoveryInputs): RecoveryPlan {
  const found = backup.kind === 'run' ? backup.found : null;
  if (primary.kind === 'run' && (found === null || !isDatabaseBehindBackup(primary.loaded, found)))
    return planFromPrimary(primary.loaded, backup);
  if (found !== null) return planFromBackup(found, primary);
  if (primary.kind === 'unreadable') return { act: 'nothing', notices: [STORAGE_NOTICES.unreadable(primary.why)] };
  if (marker === null) return { act: 'nothing', notices: [] };
  return {
    act: 'nothing',
    notices: [
      primary.kind === 'unavailable' ? STORAGE_NOTICES.outOfReach(marker.title, primary.why) : STORAGE_NOTICES.bothGone(marker.title),
    ],
  };
}

/** Whether the backup journal has a later run or acknowledged commits that IndexedDB lacks. */
export function isDatabaseBehindBackup({ run, progress }: LoadedRun, found: LoadedBackupJournal): boolean {
  const { session } = found.copy.head;
  return session === run.session ? progress.commits < recoverableCommits(found) : session > run.session;
}

const recoverableCommits = ({ whole, acknowledged, copy }: LoadedBackupJournal): number =>
  whole ? acknowledged.commits : Math.min(acknowledged.commits, copy.progress.commits);

function planFromPrimary(loaded: LoadedRun, second: BackupJournalState): RecoveryPlan {
  const found = second.kind === 'run' ? second.found : null;
  const { progress, journalWhole, aboutWhole, damagedNodes } = loaded;
  const notices: Notice[] = [];
  const sameSession = found !== null && found.copy.head.session === loaded.run.session;
  const run: StoredRun = aboutWhole || !sameSession ? loaded.run : { ...loaded.run, ...found.copy.about };
  if (!aboutWhole) notices.push(sameSession ? STORAGE_NOTICES.metadataRepaired(found.whole) : STORAGE_NOTICES.metadataLost());
  if (sameSession && found.acknowledged.commits > progress.commits)
    notices.push(STORAGE_NOTICES.commitsLost(found.acknowledged.commits - progress.commits));
  const base = { rows: run.disks, damaged: damagedNodes, cut: run.cut, session: run.session, progress };
  if (journalWhole && run.needsReplay === true)
    return { act: 'rebuild', run: runOf(run), ...base, notices, otherwise: { act: 'nothing', notices: [] } };
  if (journalWhole) {
    if (second.kind === 'nothing') notices.push(STORAGE_NOTICES.backupMissing());
    else if (sameSession && !found.whole) notices.push(STORAGE_NOTICES.backupDamaged(found.damage));
    return { act: 'compare', run: runOf(run), ...base, write: !aboutWhole, notices };
  }
  // Combine the disk rows from IndexedDB with the inputs from the backup journal.
  const isBackupCurrent = sameSession && found.whole && found.copy.progress.changes >= progress.changes;
  if (isBackupCurrent && found.copy.branches.some((b) => b.id === run.cut.branch))
    return {
      act: 'compare',
      run: runFromBackup(found, run.cut),
      ...base,
      progress: maxCounts(progress, found.copy.progress),
      write: true,
      notices: [...notices, STORAGE_NOTICES.journalRepaired(run.damage)],
    };
  return { act: 'restart', from: run, damaged: damagedNodes, notices: [...notices, STORAGE_NOTICES.journalGone(run.damage)] };
}

function planFromBackup(found: LoadedBackupJournal, first: DatabaseState): RecoveryPlan {
  const { head, progress } = found.copy;
  const notices: Notice[] = [];
  const stored = first.kind === 'run' ? first.loaded : null;
  const wasStarting = found.acknowledged.commits === 0 && stored !== null && stored.run.session !== head.session;
  if (!wasStarting && first.kind !== 'unavailable') notices.push(rebuiltNotice(found.copy.about.title, first));
  if (!found.whole) notices.push(STORAGE_NOTICES.journalTruncated(found.damage));
  const otherwise: RecoveryPlan =
    stored === null ? { act: 'nothing', notices: [] } : planFromPrimary(stored, { kind: 'unavailable', why: '' });
  return {
    act: 'rebuild',
    session: head.session,
    run: runFromBackup(found, found.cut),
    cut: found.cut,
    progress: {
      ...maxCounts(progress, found.acknowledged),
      commits: Math.max(progress.commits, found.acknowledged.commits, stored?.progress.commits ?? 0) + 1,
    },
    notices,
    otherwise,
  };
}

function rebuiltNotice(title: string, first: DatabaseState): Notice {
  if (first.kind === 'unreadable') return STORAGE_NOTICES.rebuiltFromUnreadable(title, first.why);
  return first.kind === 'nothing' ? STORAGE_NOTICES.rebuiltFromNothing(title) : STORAGE_NOTICES.rebuiltFromBehind(title);
}

export type ReplayRecoveryDecision =
  /** Resume `run`. If `write` is set, rewrite IndexedDB from it. */
  | {
      readonly act: 'resume';
      readonly run: StoredRun;
      readonly progress: StorageCommitCounts;
      readonly write: boolean;
      readonly notices: readonly Notice[];
      /** Null if no stored rows were compared with the replay, or if some were damaged. */
      readonly verifiedRowCount: number | null;
    }
  /** The replay did not succeed, so recovery continues with the fallback `plan`. */
  | { readonly act: 'instead'; readonly plan: RecoveryPlan };

/** Decides from a replay's result whether to resume the run or fall back to another plan. */
export function evaluateRecoveryReplay(
  planned: Extract<RecoveryPlan, { act: 'compare' | 'rebuild' }>,
  replayed: StoreReplayResult,
): ReplayRecoveryDecision {
  if (planned.act === 'rebuild') return evaluateRebuild(planned, replayed);
  const { damaged, rows } = planned;
  if (!replayed.ok) return restartInstead(planned, STORAGE_NOTICES.notReplayed(replayed.why));
  const longerList = rows.length > replayed.disks.length ? rows : replayed.disks;
  const differing = longerList.flatMap((_, node) => (sameRows(rows[node] ?? [], replayed.disks[node] ?? []) ? [] : [node]));
  const unexpected = differing.filter((node) => !damaged.includes(node));
  if (unexpected.length > 0) return restartInstead(planned, STORAGE_NOTICES.differs(unexpected.map(idOf)));
  const notices = damaged.length === 0 ? planned.notices : [...planned.notices, STORAGE_NOTICES.rowsRebuilt(damaged.map(idOf))];
  const run = toStoredRun(planned, replayed);
  // An upgraded run is stored with its new engine before it gets further events. The rewrite is one transaction, and the disks stay the same.
  const isUpgraded = replayed.engine !== planned.run.header.config.engine;
  const write = planned.write || damaged.length > 0 || isUpgraded;
  const verifiedRowCount = damaged.length > 0 ? null : rows.reduce((count, disk) => count + disk.length, 0);
  return { act: 'resume', run, progress: planned.progress, write, notices, verifiedRowCount };
}

function evaluateRebuild(planned: Extract<RecoveryPlan, { act: 'rebuild' }>, replayed: StoreReplayResult): ReplayRecoveryDecision {
  const { progress, notices, otherwise } = planned;
  if (replayed.ok) return { act: 'resume', run: toStoredRun(planned, replayed), progress, write: true, notices, verifiedRowCount: null };
  const failure = STORAGE_NOTICES.notRebuilt(planned.run.title, replayed.why);
  return { act: 'instead', plan: { ...otherwise, notices: [failure, ...otherwise.notices] } };
}

function restartInstead(planned: Extract<RecoveryPlan, { act: 'compare' }>, why: Notice): ReplayRecoveryDecision {
  const from = toStoredRun(planned, { engine: planned.run.header.config.engine, cut: planned.cut, disks: planned.rows });
  return { act: 'instead', plan: { act: 'restart', from, damaged: planned.damaged, notices: [...planned.notices, why] } };
}

/**
 * Builds a new run in which each node recovers from its stored disk. A damaged disk is emptied so that its node never votes (rules D7, D8).
 */
export function restartFromDisks(planned: Extract<RecoveryPlan, { act: 'restart' }>): {
  readonly run: Omit<StoredRun, 'session' | 'disks'>;
  readonly lostDisks: readonly NodeId[];
} {
  const { from, damaged } = planned;
  const disks = from.disks.map((rows, node) => (damaged.includes(node) ? [] : withoutTornTail(rows)));
  const run = {
    ...pickAnnotations({
      ...from,
      privateNotes: appendBookmarksToNotes(from.privateNotes, from.bookmarks),
      bookmarks: [],
      introduction: undefined,
      lectureEnd: undefined,
    }),
    header: { config: from.header.config, disks },
    branches: [{ id: 0, name: 'main', parent: null, forkEvent: 0, tip: 0 }],
    journal: new Map([[0, []]]),
    cut: { branch: 0, event: 0, at: 0 },
    damage: from.damage,
  };
  return { run, lostDisks: damaged.map(idOf) };
}

// Rule D7: the first invalid record at the tail ends the log.
function withoutTornTail(rows: readonly DiskRow[]): readonly DiskRow[] {
  let end = rows.length;
  while (end > 0 && rows[end - 1]!.flaw === 'torn') end--;
  return rows.slice(0, end);
}

const idOf = (node: number): NodeId => node + 1;

function sameRows(a: readonly DiskRow[], b: readonly DiskRow[]): boolean {
  return a.length === b.length && a.every((row, i) => row.lsn === b[i]!.lsn && serializeDiskRow(row) === serializeDiskRow(b[i]!));
}

export const withEngine = (header: RunHeader, engine: number): RunHeader => ({ ...header, config: { ...header.config, engine } });

function toStoredRun(
  { session, run }: ReplayTarget,
  { engine, cut, disks }: Omit<Extract<StoreReplayResult, { ok: true }>, 'ok'>,
): StoredRun {
  const branches = extendBranchToCommitPoint(run.branches, cut);
  return {
    session,
    ...pickAnnotations(run),
    header: withEngine(run.header, engine),
    branches,
    journal: run.journal,
    cut,
    disks,
    damage: [],
  };
}

const runOf = (r: StoredRun): Run => ({
  ...pickAnnotations(r),
  header: r.header,
  branches: r.branches,
  journal: r.journal,
  current: r.cut.branch,
});

function runFromBackup({ copy }: LoadedBackupJournal, cut: StorageCommitPoint): Run {
  return {
    ...copy.about,
    header: toRunHeader(copy),
    branches: extendBranchToCommitPoint(copy.branches, cut),
    journal: copy.journal,
    current: cut.branch,
  };
}

const maxCounts = (a: StorageCommitCounts, b: StorageCommitCounts): StorageCommitCounts => ({
  commits: Math.max(a.commits, b.commits),
  changes: Math.max(a.changes, b.changes),
});
