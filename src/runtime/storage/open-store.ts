// Opens a run's store: claims ownership, reads the database, backup journal and Cache API record, and executes the recovery plan from
// recover.ts. Damaged copies are rewritten, and every recovery step notifies the user.
import type { EventNumber, NodeId } from '../../base/index.ts';
import type { Run } from '../../core/history/run.ts';
import type { Notice, RunStartOptions } from '../host/protocol.ts';
import { openBackupJournal, type BackupJournal } from './backup-journal.ts';
import { toStorageFailure, tryOrWarn } from './failure.ts';
import type { FileDirectory } from './files.ts';
import { KeyframeStore } from './keyframe-store.ts';
import type { KeyframeTable } from './keyframe-table.ts';
import type { RunPresenceData, RunPresenceMarker } from './marker.ts';
import { makeMemoryDatabase } from './memory-database.ts';
import { STORAGE_NOTICES } from './notices.ts';
import { nextStorageSessionId, RunStore, type RunStoreDeps } from './persistent-store.ts';
import {
  evaluateRecoveryReplay,
  planRecovery,
  restartFromDisks,
  withEngine,
  type BackupJournalState,
  type DatabaseState,
  type RecoveryPlan,
  type ReplayRecoveryDecision,
} from './recover.ts';
import { NO_COMMITS, type RunDatabase, type StorageCommitPoint, type StoredRun } from './run-database.ts';
import { makeRandomToken, type TabCoordinator } from '../tabs/tab-ownership.ts';

/**
 * `disks` has each node's durable rows after the replay, and `engine` has executed it. `why` says why the run could not be replayed to the
 * requested event.
 */
export type StoreReplayResult =
  | { readonly ok: true; readonly engine: number; readonly cut: StorageCommitPoint; readonly disks: StoredRun['disks'] }
  | { readonly ok: false; readonly why: string };

/**
 * Replays `branch` up to `event` events, from the start or from a persisted keyframe. May be called more than once while the store opens.
 * The caller may reuse the state from the last call, which is the resumed run at its commit point.
 */
export type StoreReplayFunction = (run: Run, branch: number, event: EventNumber, past: KeyframeStore) => Promise<StoreReplayResult>;

export type StoreRecoveryResult =
  /** There is no run to resume. If a stored run was lost, `notices` tells the user. */
  | { readonly kind: 'nothing'; readonly notices: readonly Notice[] }
  /**
   * A run to resume. Replaying it to its last stored position reproduced the stored disks. Inputs at or after that position have not taken
   * effect and must be applied next.
   */
  | {
      readonly kind: 'run';
      readonly run: StoredRun;
      readonly notices: readonly Notice[];
      /** Whether recovery rewrote the stored disk rows or input journal from another source. */
      readonly rebuilt: boolean;
      /** Nodes whose disks are permanently lost. Their `run.header.disks` entries are empty, so they never vote (rule D8). */
      readonly lostDisks: readonly NodeId[];
      /** The number of rows that were read from IndexedDB, if all were intact and equal to the replayed disks. Otherwise null. */
      readonly verifiedRowCount: number | null;
    };

/** A run to be stored. The store assigns its session ID. */
export type NewStoredRun = Omit<StoredRun, 'session' | 'damage'>;

export interface OpenedStore {
  readonly store: RunStore;
  readonly found: StoreRecoveryResult;
}

export interface OpenStoreOptions extends Pick<RunStartOptions, 'left' | 'take' | 'look'> {
  readonly replay: StoreReplayFunction;
  /** Called when writing the backup journal fails. The run continues with IndexedDB only. */
  readonly notice?: (notice: Notice) => void;
  /**
   * Creates the keyframe store. The run's engine supplies it because keyframes contain that engine's state. If omitted, no keyframes are
   * persisted.
   */
  readonly pastOf?: (table: KeyframeTable | null, mayWrite: boolean) => KeyframeStore;
  /** Called when another tab takes over the run. */
  readonly lost?: () => void;
}

/** The storage backends of one run, provided by the browser or a test double. */
export interface StoragePlatform {
  /** Opens the run's database. @throws StorageFailure */
  readonly durable: () => Promise<RunDatabase>;
  /** Returns null if no file system is available. May throw. */
  readonly files: () => Promise<FileDirectory | null>;
  readonly marker: RunPresenceMarker | null;
  /** Opens the table of persisted keyframes. May throw. */
  readonly moments: () => Promise<KeyframeTable>;
  readonly tabs: TabCoordinator;
}

/** The backends opened at startup and the data found in them. */
interface OpenedBackends {
  database: RunDatabase;
  why: string | null;
  readonly primaryState: DatabaseState;
  readonly backup: BackupJournal | null;
  readonly backupState: BackupJournalState;
  readonly marked: RunPresenceData | null;
  readonly past: KeyframeStore;
  /** This tab's ownership token, or null if another tab owns the run. */
  readonly token: string | null;
}

export async function openRunStore(platform: StoragePlatform, options: OpenStoreOptions): Promise<OpenedStore> {
  const backends = await openBackends(platform, options);
  if (backends.token === null) return openReadOnly(platform, backends, options);
  const planned = planRecovery({ primary: backends.primaryState, backup: backends.backupState, marker: backends.marked });
  const outcome = await executeRecovery(planned, options.replay, backends);
  const deps = makeStoreDeps(platform, backends, options);
  if (outcome.act === 'nothing') {
    const store = new RunStore(hasUnreachableRun(backends) ? withoutOtherCopies(deps) : deps);
    return { store, found: { kind: 'nothing', notices: listNotices(outcome, store, backends) } };
  }
  const { run, progress, lostDisks, verifiedRowCount, write: rebuilt } = outcome;
  const store = new RunStore({ ...deps, session: run.session, progress });
  if (rebuilt || backends.database.kind === 'memory') await writeRecoveredRun(store, run);
  else await store.writeBackup(run);
  return { store, found: { kind: 'run', run, notices: listNotices(outcome, store, backends), rebuilt, lostDisks, verifiedRowCount } };
}

const hasUnreachableRun = ({ primaryState, backupState, marked }: OpenedBackends): boolean =>
  primaryState.kind === 'unavailable' && (marked !== null || backupState.kind === 'run');

/** For a new run in the store of a run that cannot be reached. With a backup journal, it would replace that run at the next start. */
function withoutOtherCopies(deps: RunStoreDeps): RunStoreDeps {
  deps.backup?.close();
  return { ...deps, backup: null, marker: null };
}

/** Reports only the repairs that could be stored, and every loss. The page itself reports that a run is in memory. */
function listNotices({ notices }: RecoveryOutcome, store: RunStore, { backupState }: OpenedBackends): readonly Notice[] {
  if (store.kind === 'memory') return notices.filter(({ tone }) => tone === 'error');
  if (backupState.kind === 'unavailable') return [...notices, STORAGE_NOTICES.noBackup(backupState.why)];
  // Every notice with the tone `info` says that the backup journal was rebuilt.
  return store.hasBackup ? notices : notices.filter(({ tone }) => tone !== 'info');
}

type RecoveryOutcome =
  | { readonly act: 'nothing'; readonly notices: readonly Notice[] }
  | (Extract<ReplayRecoveryDecision, { act: 'resume' }> & { readonly lostDisks: readonly number[] });

// Tries recovery plans until one succeeds. Each fallback trusts less data, down to only the nodes' disks or no run at all.
async function executeRecovery(first: RecoveryPlan, replay: StoreReplayFunction, backends: OpenedBackends): Promise<RecoveryOutcome> {
  const { past } = backends;
  let planned = first;
  for (;;) {
    if (planned.act === 'nothing') return { act: 'nothing', notices: planned.notices };
    if (planned.act === 'restart') return restart(planned, replay, backends);
    const { run, cut } = planned;
    let settled = evaluateRecoveryReplay(planned, await replay(run, cut.branch, cut.event, past));
    if (settled.act === 'instead' && past.isUsed) {
      past.doubt();
      settled = evaluateRecoveryReplay(planned, await replay(run, cut.branch, cut.event, past));
    }
    if (settled.act === 'resume') return { ...settled, lostDisks: [] };
    planned = settled.plan;
  }
}

async function restart(
  planned: Extract<RecoveryPlan, { act: 'restart' }>,
  replay: StoreReplayFunction,
  backends: OpenedBackends,
): Promise<RecoveryOutcome> {
  const { run, lostDisks } = restartFromDisks(planned);
  const session = nextStorageSessionId(sessionsOf(backends));
  backends.past.begin(session);
  const { cut } = run;
  const replayed = await replay({ ...run, current: cut.branch }, cut.branch, cut.event, backends.past);
  const notices = lostDisks.length === 0 ? planned.notices : [...planned.notices, STORAGE_NOTICES.diskLost(lostDisks)];
  if (!replayed.ok) return { act: 'nothing', notices: [...notices, STORAGE_NOTICES.notReplayed(replayed.why)] };
  const restarted: StoredRun = {
    ...run,
    session,
    header: withEngine(run.header, replayed.engine),
    disks: replayed.disks,
    cut: replayed.cut,
  };
  return { act: 'resume', run: restarted, progress: NO_COMMITS, write: true, notices, lostDisks, verifiedRowCount: null };
}

async function openBackends(platform: StoragePlatform, options: OpenStoreOptions): Promise<OpenedBackends> {
  const opened = await openPrimary(platform, options);
  const isOwner = opened.token !== null;
  const { backup, backupState } = isOwner ? await openBackup(platform) : unavailableBackup('');
  const marked = await tryOrWarn('The marker of the run could not be read', () => platform.marker?.read() ?? null, null);
  const { pastOf = () => new KeyframeStore(null) } = options;
  const table = opened.database.kind === 'memory' ? null : await tryOrWarn('Keyframes are not stored', platform.moments, null);
  const past = pastOf(table, isOwner);
  const session = opened.primaryState.kind === 'run' ? opened.primaryState.loaded.run.session : backup?.found?.copy.head.session;
  if (session !== undefined) await past.open(session);
  return { ...opened, backup, backupState, marked, past };
}

type OpenedPrimary = Pick<OpenedBackends, 'database' | 'why' | 'primaryState' | 'token'>;

async function openPrimary(platform: StoragePlatform, options: OpenStoreOptions): Promise<OpenedPrimary> {
  const token = makeRandomToken();
  const inMemory = (why: string, primaryState: DatabaseState): OpenedPrimary => ({
    database: makeMemoryDatabase(),
    why,
    primaryState,
    token,
  });
  let database: RunDatabase | undefined;
  try {
    database = await platform.durable();
    const isOwner = await claim(database, platform.tabs, token, options);
    return { database, why: null, primaryState: await loadPrimary(database), token: isOwner ? token : null };
  } catch (thrown) {
    const { message: why, reason } = toStorageFailure(thrown);
    // A full database refuses the claim, but can still be read.
    const readable = database !== undefined && reason === 'quota' ? await loadPrimary(database) : null;
    database?.close();
    return inMemory(why, readable?.kind === 'run' ? readable : { kind: 'unavailable', why });
  }
}

/** Tries to make this tab the run's owner. Another tab that still responds keeps the run unless the user asked to take over. */
async function claim(
  database: RunDatabase,
  tabs: TabCoordinator,
  token: string,
  { left = [], take = false, look = false }: OpenStoreOptions,
): Promise<boolean> {
  if (look) return false;
  const holder = await database.owner();
  if (holder !== '' && !left.includes(holder)) {
    if (take) await tabs.take(holder);
    else if (await tabs.isThere(holder)) return false;
  }
  await database.claim(token);
  // Start answering other tabs' liveness probes now, because replaying the run may take a while.
  tabs.hold(token, () => Promise.resolve());
  return true;
}

async function loadPrimary(database: RunDatabase): Promise<DatabaseState> {
  try {
    const loaded = await database.load();
    if (loaded === null) return { kind: 'nothing' };
    return 'unreadable' in loaded ? { kind: 'unreadable', why: loaded.unreadable } : { kind: 'run', loaded };
  } catch (thrown) {
    return { kind: 'unreadable', why: toStorageFailure(thrown).message };
  }
}

type OpenedBackup = Pick<OpenedBackends, 'backup' | 'backupState'>;

const unavailableBackup = (why: string): OpenedBackup => ({ backup: null, backupState: { kind: 'unavailable', why } });

async function openBackup(platform: StoragePlatform): Promise<OpenedBackup> {
  try {
    const files = await platform.files();
    if (files === null)
      return unavailableBackup(
        'The browser’s private file system is not available. It requires HTTPS, and some browsers disable it in private windows.',
      );
    const backup = await openBackupJournal(files);
    return { backup, backupState: backup.found === null ? { kind: 'nothing' } : { kind: 'run', found: backup.found } };
  } catch (thrown) {
    return unavailableBackup(toStorageFailure(thrown).message);
  }
}

const sessionsOf = ({ primaryState, backupState, marked }: OpenedBackends): readonly (string | undefined)[] => [
  primaryState.kind === 'run' ? primaryState.loaded.run.session : undefined,
  backupState.kind === 'run' ? backupState.found.copy.head.session : undefined,
  marked?.session,
];

function makeStoreDeps(
  platform: StoragePlatform,
  backends: OpenedBackends,
  { notice = () => undefined, lost = () => undefined }: OpenStoreOptions,
): RunStoreDeps {
  const { database, token, why, backup, primaryState } = backends;
  const newest = sessionsOf(backends).reduce<string>((best, s) => (s !== undefined && s > best ? s : best), '');
  return {
    database,
    why,
    token,
    backup,
    marker: platform.marker,
    past: backends.past,
    reopen: platform.durable,
    lost,
    notice,
    tabs: platform.tabs,
    session: newest === '' ? '00000000-0000000000000000' : newest,
    progress: primaryState.kind === 'run' ? primaryState.loaded.progress : NO_COMMITS,
  };
}

// Writes the rebuilt run to IndexedDB. On failure, falls back to memory.
async function writeRecoveredRun(store: RunStore, run: StoredRun): Promise<void> {
  try {
    await store.writeRecoveredRun(run);
  } catch (thrown) {
    await store.retreat(run, toStorageFailure(thrown).message);
  }
}

async function openReadOnly(platform: StoragePlatform, backends: OpenedBackends, options: OpenStoreOptions): Promise<OpenedStore> {
  const store = new RunStore(makeStoreDeps(platform, backends, options));
  const { primaryState } = backends;
  const nothing: StoreRecoveryResult = { kind: 'nothing', notices: [STORAGE_NOTICES.readOnly()] };
  if (primaryState.kind !== 'run') return { store, found: nothing };
  const { run } = primaryState.loaded;
  const { cut } = run;
  const replayed = await options.replay({ ...run, current: cut.branch }, cut.branch, cut.event, backends.past);
  if (!replayed.ok) return { store, found: nothing };
  return {
    store,
    found: { kind: 'run', run, notices: [STORAGE_NOTICES.readOnly()], rebuilt: false, lostDisks: [], verifiedRowCount: null },
  };
}
