// Opens a run's store: claims ownership, reads the database, backup journal and marker, and executes the recovery plan from recover.ts.
// Damaged copies are rewritten, and every recovery step produces a notice.
import type { Durable, StoredRun } from './durable.ts';
import { toFailure } from './failure.ts';
import type { Files } from './files.ts';
import { KeptStore, nextSession, SECOND_KEPT, type StoreParts } from './kept-store.ts';
import type { Marked, Marker } from './marker.ts';
import { makeMemoryDurable } from './memory.ts';
import type { MomentTable } from './moments.ts';
import { NOTICES, type StorageNotice } from './notices.ts';
import { newToken, type Tabs } from './owner.ts';
import { Past } from './past.ts';
import { plan, restartFromDisks, settle, type FirstFound, type Plan, type SecondState, type Settled } from './recover.ts';
import { openSecondCopy, type SecondCopy } from './second-copy.ts';
import { ENGINE_VERSION } from '../../core/trace/version.ts';
import type { Found, Opened, OpenOptions, Replay } from './store.ts';

/** The storage backends of one run, provided by the browser or a test double. */
export interface Platform {
  /** @throws StorageFailure */
  readonly durable: () => Promise<Durable>;
  /** Returns null if no file system is available. May throw. */
  readonly files: () => Promise<Files | null>;
  readonly marker: Marker | null;
  /** May throw. */
  readonly moments: () => Promise<MomentTable>;
  readonly tabs: Tabs;
}

/** The backends opened at startup and the data found in them. */
interface Copies {
  durable: Durable;
  why: string | null;
  readonly first: FirstFound;
  readonly second: SecondCopy | null;
  readonly secondState: SecondState;
  readonly marked: Marked | null;
  readonly past: Past;
  /** This tab's ownership token, or null if another tab owns the run. */
  readonly token: string | null;
}

export async function openWith(platform: Platform, options: OpenOptions): Promise<Opened> {
  const copies = await openCopies(platform, options);
  if (copies.token === null) return openToLookAt(platform, copies, options);
  const planned = plan({ first: copies.first, second: copies.secondState, marker: copies.marked });
  const outcome = await carryOut(planned, options.replay, copies);
  const store = new KeptStore({
    ...partsOf(platform, copies, options),
    ...(outcome.act === 'resume' ? { session: outcome.run.session, progress: outcome.progress } : {}),
  });
  const notices = [...outcome.notices, ...standing(copies)];
  if (outcome.act === 'nothing') return { store, found: { kind: 'nothing', notices } };
  const { run, lostDisks } = outcome;
  const rebuilt = outcome.write;
  if (rebuilt || copies.durable.kind === 'memory') await write(store, run, notices);
  else await store.writeSecond(run);
  return { store, found: { kind: 'run', run, notices, rebuilt, lostDisks } };
}

type Outcome =
  | { readonly act: 'nothing'; readonly notices: readonly StorageNotice[] }
  | (Extract<Settled, { act: 'resume' }> & { readonly lostDisks: readonly number[] });

// Each plan either succeeds or yields a fallback that trusts less data. The last resort is a restart from the disks, or no run at all.
async function carryOut(first: Plan, replay: Replay, copies: Copies): Promise<Outcome> {
  const { past } = copies;
  let planned = first;
  for (;;) {
    if (planned.act === 'nothing') return { act: 'nothing', notices: planned.notices };
    if (planned.act === 'restart') return restart(planned, replay, copies);
    const { run, cut } = planned;
    let settled = settle(planned, await replay(run, cut.branch, cut.event, past));
    if (settled.act === 'instead' && past.isUsed) {
      past.doubt();
      settled = settle(planned, await replay(run, cut.branch, cut.event, past));
    }
    if (settled.act === 'resume') return { ...settled, lostDisks: [] };
    planned = settled.plan;
  }
}

async function restart(planned: Extract<Plan, { act: 'restart' }>, replay: Replay, copies: Copies): Promise<Outcome> {
  const { run, lostDisks } = restartFromDisks(planned);
  const session = nextSession(sessionsOf(copies));
  copies.past.begin(session);
  const { cut } = run;
  const replayed = await replay({ ...run, current: cut.branch }, cut.branch, cut.event, copies.past);
  const notices = lostDisks.length === 0 ? planned.notices : [...planned.notices, NOTICES.diskLost(lostDisks)];
  if (!replayed.ok) return { act: 'nothing', notices: [...notices, NOTICES.notReplayed(replayed.why)] };
  const begun: StoredRun = { ...run, session, disks: replayed.disks, cut: replayed.cut };
  return { act: 'resume', run: begun, progress: { commits: 0, changes: 0 }, write: true, notices, lostDisks };
}

async function openCopies(platform: Platform, options: OpenOptions): Promise<Copies> {
  const opened = await openFirst(platform, options);
  const mine = opened.token !== null;
  const [files, marked] = [mine ? await openSecond(platform) : null, await readMarker(platform.marker)];
  const second = files !== null && 'second' in files ? files.second : null;
  const secondState: SecondState =
    second === null
      ? { kind: 'unavailable', why: files !== null && 'why' in files ? files.why : '' }
      : second.found === null
        ? { kind: 'nothing' }
        : { kind: 'run', found: second.found };
  const { pastOf = () => new Past(null) } = options;
  const past = pastOf(opened.durable.kind === 'memory' ? null : await openMoments(platform), mine);
  const session = opened.first.kind === 'run' ? opened.first.loaded.run.session : second?.found?.copy.head.session;
  if (session !== undefined) await past.open(session);
  return { ...opened, second, secondState, marked, past };
}

async function openFirst(platform: Platform, options: OpenOptions): Promise<Pick<Copies, 'durable' | 'why' | 'first' | 'token'>> {
  const token = newToken();
  try {
    const durable = await platform.durable();
    const mine = await claim(durable, platform.tabs, token, options);
    return { durable, why: null, first: await loadFirst(durable), token: mine ? token : null };
  } catch (thrown) {
    const why = toFailure(thrown).message;
    return { durable: makeMemoryDurable(), why, first: { kind: 'unavailable', why }, token };
  }
}

/** Tries to take ownership of the run. A live owner keeps it unless the user asked to take over. */
async function claim(
  durable: Durable,
  tabs: Tabs,
  token: string,
  { left = [], take = false, look = false }: OpenOptions,
): Promise<boolean> {
  if (look) return false;
  const holder = await durable.owner();
  if (holder !== '' && !left.includes(holder)) {
    if (take) await tabs.take(holder);
    else if (await tabs.isThere(holder)) return false;
  }
  await durable.claim(token);
  // Start answering other tabs immediately, because replaying the run may take a while.
  tabs.hold(token, () => Promise.resolve());
  return true;
}

async function loadFirst(durable: Durable): Promise<FirstFound> {
  try {
    const loaded = await durable.load();
    if (loaded === null) return { kind: 'nothing' };
    return 'unreadable' in loaded ? { kind: 'unreadable', why: loaded.unreadable } : { kind: 'run', loaded };
  } catch (thrown) {
    return { kind: 'unreadable', why: toFailure(thrown).message };
  }
}

async function openSecond(platform: Platform): Promise<{ readonly second: SecondCopy } | { readonly why: string }> {
  try {
    const files = await platform.files();
    if (files === null)
      return {
        why: 'This browser gives the page no files of its own here: they need a page that was served securely, and some browsers have none in a private window.',
      };
    return { second: await openSecondCopy(files) };
  } catch (thrown) {
    return { why: toFailure(thrown).message };
  }
}

async function openMoments(platform: Platform): Promise<MomentTable | null> {
  try {
    return await platform.moments();
  } catch (thrown) {
    console.warn(`No moments of the run are kept: ${toFailure(thrown).message}`);
    return null;
  }
}

async function readMarker(marker: Marker | null): Promise<Marked | null> {
  try {
    return (await marker?.read()) ?? null;
  } catch (thrown) {
    console.warn(`The marker of the run could not be read: ${toFailure(thrown).message}`);
    return null;
  }
}

const sessionsOf = ({ first, secondState, marked }: Copies): readonly (string | undefined)[] => [
  first.kind === 'run' ? first.loaded.run.session : undefined,
  secondState.kind === 'run' ? secondState.found.copy.head.session : undefined,
  marked?.session,
];

function partsOf(
  platform: Platform,
  copies: Copies,
  { notice = () => undefined, lost = () => undefined, engine = ENGINE_VERSION }: OpenOptions,
): StoreParts {
  const { durable, token, why, second, secondState, first } = copies;
  const newest = sessionsOf(copies).reduce<string>((best, s) => (s !== undefined && s > best ? s : best), '');
  return {
    durable,
    why,
    token,
    engine,
    second,
    secondWords: second !== null ? SECOND_KEPT : secondState.kind === 'unavailable' ? `There is no second copy: ${secondState.why}` : '',
    marker: platform.marker,
    past: copies.past,
    reopen: platform.durable,
    lost,
    notice,
    tabs: platform.tabs,
    session: newest === '' ? '00000000-0000000000000000' : newest,
    progress: first.kind === 'run' ? first.loaded.progress : { commits: 0, changes: 0 },
  };
}

/** Returns notices about conditions that last as long as this tab is open. */
function standing({ why, secondState }: Copies): StorageNotice[] {
  if (why !== null) return [NOTICES.inMemory(why)];
  return secondState.kind === 'unavailable' ? [NOTICES.noSecond(secondState.why)] : [];
}

// Writes the rebuilt run to IndexedDB. On failure, falls back to memory and adds a notice.
async function write(store: KeptStore, run: StoredRun, notices: StorageNotice[]): Promise<void> {
  try {
    await store.place(run);
  } catch (thrown) {
    const why = toFailure(thrown).message;
    await store.retreat(run, why);
    notices.push(NOTICES.inMemory(why));
  }
}

async function openToLookAt(platform: Platform, copies: Copies, options: OpenOptions): Promise<Opened> {
  const store = new KeptStore(partsOf(platform, copies, options));
  const { first } = copies;
  const nothing: Found = { kind: 'nothing', notices: [NOTICES.readOnly()] };
  if (first.kind !== 'run') return { store, found: nothing };
  const { run } = first.loaded;
  const { cut } = run;
  const replayed = await options.replay({ ...run, current: cut.branch }, cut.branch, cut.event, copies.past);
  if (!replayed.ok) return { store, found: nothing };
  return { store, found: { kind: 'run', run, notices: [NOTICES.readOnly()], rebuilt: false, lostDisks: [] } };
}
