// Opens a run's store: claims ownership, reads the database, backup journal and Cache API record, and executes the recovery plan from
// recover.ts. Damaged copies are rewritten, and every recovery step notifies the user.
import { NO_COMMITS, type RunDatabase, type StoredRun } from './run-database.ts';
import { toStorageFailure, tryOrWarn } from './failure.ts';
import type { FileDirectory } from './files.ts';
import { RunStore, nextStorageSessionId, type RunStoreDeps } from './persistent-store.ts';
import type { RunPresenceData, RunPresenceMarker } from './marker.ts';
import { makeMemoryDatabase } from './memory-database.ts';
import type { KeyframeTable } from './keyframe-table.ts';
import { STORAGE_NOTICES } from './notices.ts';
import { makeRandomToken, type TabCoordinator } from './tab-ownership.ts';
import { KeyframeStore } from './keyframe-store.ts';
import { planRecovery, restartFromDisks, evaluateRecoveryReplay } from './recover.ts';
import type { DatabaseState, RecoveryPlan, BackupJournalState, ReplayRecoveryDecision } from './recover.ts';
import { openBackupJournal, type BackupJournal } from './backup-journal.ts';
import type { StoreRecoveryResult, OpenedStore, OpenStoreOptions, StoreReplayFunction } from './store.ts';
import type { Notice } from '../host/protocol.ts';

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
  durable: RunDatabase;
  why: string | null;
  readonly first: DatabaseState;
  readonly second: BackupJournal | null;
  readonly secondState: BackupJournalState;
  readonly marked: RunPresenceData | null;
  readonly past: KeyframeStore;
  /** This tab's ownership token, or null if another tab owns the run. */
  readonly token: string | null;
}

export async function openRunStore(platform: StoragePlatform, options: OpenStoreOptions): Promise<OpenedStore> {
  const backends = await openBackends(platform, options);
  if (backends.token === null) return openReadOnly(platform, backends, options);
  const planned = planRecovery({ first: backends.first, second: backends.secondState, marker: backends.marked });
  const outcome = await executeRecovery(planned, options.replay, backends);
  const store = new RunStore({
    ...partsOf(platform, backends, options),
    ...(outcome.act === 'resume' ? { session: outcome.run.session, progress: outcome.progress } : {}),
  });
  const notices = [...outcome.notices, ...persistentNotices(backends)];
  if (outcome.act === 'nothing') return { store, found: { kind: 'nothing', notices } };
  const { run, lostDisks, write: rebuilt } = outcome;
  if (rebuilt || backends.durable.kind === 'memory') await writeRecoveredRun(store, run, notices);
  else await store.writeBackup(run);
  return { store, found: { kind: 'run', run, notices, rebuilt, lostDisks } };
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
  const restarted: StoredRun = { ...run, session, disks: replayed.disks, cut: replayed.cut };
  return { act: 'resume', run: restarted, progress: NO_COMMITS, write: true, notices, lostDisks };
}

async function openBackends(platform: StoragePlatform, options: OpenStoreOptions): Promise<OpenedBackends> {
  const opened = await openPrimary(platform, options);
  const isOwner = opened.token !== null;
  const { second, secondState } = isOwner ? await openBackup(platform) : unavailableBackup('');
  const marked = await tryOrWarn('The marker of the run could not be read', () => platform.marker?.read() ?? null, null);
  const { pastOf = () => new KeyframeStore(null) } = options;
  const table = opened.durable.kind === 'memory' ? null : await tryOrWarn('Keyframes are not stored', platform.moments, null);
  const past = pastOf(table, isOwner);
  const session = opened.first.kind === 'run' ? opened.first.loaded.run.session : second?.found?.copy.head.session;
  if (session !== undefined) await past.open(session);
  return { ...opened, second, secondState, marked, past };
}

async function openPrimary(
  platform: StoragePlatform,
  options: OpenStoreOptions,
): Promise<Pick<OpenedBackends, 'durable' | 'why' | 'first' | 'token'>> {
  const token = makeRandomToken();
  try {
    const durable = await platform.durable();
    const isOwner = await claim(durable, platform.tabs, token, options);
    return { durable, why: null, first: await loadPrimary(durable), token: isOwner ? token : null };
  } catch (thrown) {
    const why = toStorageFailure(thrown).message;
    return { durable: makeMemoryDatabase(), why, first: { kind: 'unavailable', why }, token };
  }
}

/** Tries to make this tab the run's owner. Another tab that still responds keeps the run unless the user asked to take over. */
async function claim(
  durable: RunDatabase,
  tabs: TabCoordinator,
  token: string,
  { left = [], take = false, look = false }: OpenStoreOptions,
): Promise<boolean> {
  if (look) return false;
  const holder = await durable.owner();
  if (holder !== '' && !left.includes(holder)) {
    if (take) await tabs.take(holder);
    else if (await tabs.isThere(holder)) return false;
  }
  await durable.claim(token);
  // Start answering other tabs' liveness probes now, because replaying the run may take a while.
  tabs.hold(token, () => Promise.resolve());
  return true;
}

async function loadPrimary(durable: RunDatabase): Promise<DatabaseState> {
  try {
    const loaded = await durable.load();
    if (loaded === null) return { kind: 'nothing' };
    return 'unreadable' in loaded ? { kind: 'unreadable', why: loaded.unreadable } : { kind: 'run', loaded };
  } catch (thrown) {
    return { kind: 'unreadable', why: toStorageFailure(thrown).message };
  }
}

type OpenedBackup = Pick<OpenedBackends, 'second' | 'secondState'>;

const unavailableBackup = (why: string): OpenedBackup => ({ second: null, secondState: { kind: 'unavailable', why } });

async function openBackup(platform: StoragePlatform): Promise<OpenedBackup> {
  try {
    const files = await platform.files();
    if (files === null)
      return unavailableBackup(
        'The browser’s private file system is not available. It requires HTTPS, and some browsers disable it in private windows.',
      );
    const second = await openBackupJournal(files);
    return { second, secondState: second.found === null ? { kind: 'nothing' } : { kind: 'run', found: second.found } };
  } catch (thrown) {
    return unavailableBackup(toStorageFailure(thrown).message);
  }
}

const sessionsOf = ({ first, secondState, marked }: OpenedBackends): readonly (string | undefined)[] => [
  first.kind === 'run' ? first.loaded.run.session : undefined,
  secondState.kind === 'run' ? secondState.found.copy.head.session : undefined,
  marked?.session,
];

function partsOf(
  platform: StoragePlatform,
  backends: OpenedBackends,
  { notice = () => undefined, lost = () => undefined, frozenEngine }: OpenStoreOptions,
): RunStoreDeps {
  const { durable, token, why, second, first } = backends;
  const newest = sessionsOf(backends).reduce<string>((best, s) => (s !== undefined && s > best ? s : best), '');
  return {
    database: durable,
    why,
    token,
    frozenEngine,
    backup: second,
    marker: platform.marker,
    past: backends.past,
    reopen: platform.durable,
    lost,
    notice,
    tabs: platform.tabs,
    session: newest === '' ? '00000000-0000000000000000' : newest,
    progress: first.kind === 'run' ? first.loaded.progress : NO_COMMITS,
  };
}

/** Returns notices about conditions that last as long as this tab is open. */
function persistentNotices({ why, secondState }: OpenedBackends): Notice[] {
  if (why !== null) return [STORAGE_NOTICES.inMemory(why)];
  return secondState.kind === 'unavailable' ? [STORAGE_NOTICES.noBackup(secondState.why)] : [];
}

// Writes the rebuilt run to IndexedDB. On failure, falls back to memory and adds a notice.
async function writeRecoveredRun(store: RunStore, run: StoredRun, notices: Notice[]): Promise<void> {
  try {
    await store.place(run);
  } catch (thrown) {
    const why = toStorageFailure(thrown).message;
    await store.retreat(run, why);
    notices.push(STORAGE_NOTICES.inMemory(why));
  }
}

async function openReadOnly(platform: StoragePlatform, backends: OpenedBackends, options: OpenStoreOptions): Promise<OpenedStore> {
  const store = new RunStore(partsOf(platform, backends, options));
  const { first } = backends;
  const nothing: StoreRecoveryResult = { kind: 'nothing', notices: [STORAGE_NOTICES.readOnly()] };
  if (first.kind !== 'run') return { store, found: nothing };
  const { run } = first.loaded;
  const { cut } = run;
  const replayed = await options.replay({ ...run, current: cut.branch }, cut.branch, cut.event, backends.past);
  if (!replayed.ok) return { store, found: nothing };
  return { store, found: { kind: 'run', run, notices: [STORAGE_NOTICES.readOnly()], rebuilt: false, lostDisks: [] } };
}
