// Exports a stored run as a trace without executing it, from the database or the backup journal. Includes any digests already stored.
import type { Run } from '../../../core/history/run.ts';
import { aboutOf } from '../../../core/history/about.ts';
import type { StoredRun } from '../../../runtime/storage/durable.ts';
import { toFailure } from '../../../runtime/storage/failure.ts';
import type { Platform } from '../../../runtime/storage/open.ts';
import { Past } from '../../../runtime/storage/past.ts';
import { openSecondCopy } from '../../../runtime/storage/second-copy.ts';
import { writeTrace, type DigestAt } from '../../../core/trace/trace-file.ts';
import { fileName } from '../../../runtime/host/file-name.ts';
import type { FromRescue } from './rescue-protocol.ts';

type Stored = Pick<
  StoredRun,
  'session' | 'title' | 'author' | 'notes' | 'bookmarks' | 'header' | 'branches' | 'journal' | 'cut' | 'engine'
>;

const PATIENCE_MS = 6_000;

export async function rescued(platform: Platform): Promise<FromRescue<'trace'>> {
  const whys: string[] = [];
  for (const read of [firstCopy, secondCopy]) {
    try {
      const found = await inTime(read(platform));
      if (found !== null) return fileOf(found, await digestsOf(platform, found));
    } catch (thrown) {
      whys.push(toFailure(thrown).message);
    }
  }
  return { error: whys.length === 0 ? 'Nothing is stored of this run.' : whys.join(' ') };
}

async function firstCopy({ durable }: Platform): Promise<Stored | null> {
  const store = await durable();
  try {
    const loaded = await store.load();
    if (loaded !== null && 'unreadable' in loaded) throw new Error(loaded.unreadable);
    return loaded?.run ?? null;
  } finally {
    store.close();
  }
}

async function secondCopy({ files }: Platform): Promise<Stored | null> {
  const opened = await files();
  if (opened === null) return null;
  const second = await openSecondCopy(opened);
  second.close();
  if (second.found === null) return null;
  const { copy, cut } = second.found;
  const { head, branches, journal, about } = copy;
  return { session: head.session, engine: head.engine, header: head.header, ...about, branches, journal, cut };
}

/** Returns no digests if no keyframes were persisted. The trace then cannot be verified when opened. */
async function digestsOf({ moments }: Platform, run: Stored): Promise<ReadonlyMap<number, readonly DigestAt[]>> {
  const table = await inTime(moments()).catch(() => null);
  const past = new Past(table, false);
  try {
    await past.open(run.session);
    const known = past.known(traceOf(run));
    return new Map([...known].map(([branch, { facts }]) => [branch, facts.digests]));
  } catch {
    return new Map();
  } finally {
    past.close();
  }
}

function fileOf(stored: Stored, digests: ReadonlyMap<number, readonly DigestAt[]>): FromRescue<'trace'> {
  return { name: `${fileName(stored.title)}.synod.json`, text: writeTrace(traceOf(stored), digests, stored.engine) };
}

/** Truncates the run at the cut, because later inputs had not taken effect. */
function traceOf({ header, branches, journal, cut, ...about }: Stored): Run {
  const tips = branches.map((b) => (b.id === cut.branch ? { ...b, tip: cut.event } : b));
  const own = new Map(tips.map(({ id, tip }) => [id, (journal.get(id) ?? []).filter((e) => e.event < tip)]));
  return { ...aboutOf(about), header, branches: tips, journal: own, current: cut.branch };
}

async function inTime<T>(work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('The browser did not answer in time.')), PATIENCE_MS);
  });
  return Promise.race([work, late]).finally(() => clearTimeout(timer));
}
