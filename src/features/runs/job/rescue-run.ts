// Exports a stored run as a trace without executing it, from the database or the backup journal. Includes any digests already stored.
import { errorResult, ok, titleToFileName, type Result } from '../../../base/index.ts';
import type { Run } from '../../../core/history/run.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import { toStorageFailure } from '../../../runtime/storage/failure.ts';
import type { StoragePlatform } from '../../../runtime/storage/open-store.ts';
import { KeyframeStore } from '../../../runtime/storage/keyframe-store.ts';
import { openBackupJournal } from '../../../runtime/storage/backup-journal.ts';
import { writeTrace, type TraceDigest } from '../../../core/trace/trace-file.ts';
import { toRunHeader } from '../../../runtime/storage/store-layout.ts';
import type { RunWithoutDisks } from '../../../runtime/storage/run-content.ts';

export interface RecoveredTraceFile {
  readonly name: string;
  readonly text: string;
}

const STORE_TIMEOUT_MS = 6_000;

export async function recoverRunAsTrace(platform: StoragePlatform): Promise<Result<RecoveredTraceFile>> {
  const errors: string[] = [];
  for (const read of [readDatabase, readBackupJournal]) {
    try {
      const found = await withTimeout(read(platform));
      if (found !== null) return ok(fileOf(found, await digestsOf(platform, found)));
    } catch (thrown) {
      errors.push(toStorageFailure(thrown).message);
    }
  }
  return errorResult(errors.length === 0 ? 'No data is stored for this run.' : errors.join(' '));
}

async function readDatabase({ durable }: StoragePlatform): Promise<RunWithoutDisks | null> {
  const store = await durable();
  try {
    const loaded = await store.load();
    if (loaded !== null && 'unreadable' in loaded) throw new Error(loaded.unreadable);
    return loaded?.run ?? null;
  } finally {
    store.close();
  }
}

async function readBackupJournal({ files }: StoragePlatform): Promise<RunWithoutDisks | null> {
  const opened = await files();
  if (opened === null) return null;
  const backup = await openBackupJournal(opened);
  backup.close();
  if (backup.found === null) return null;
  const { copy, cut } = backup.found;
  const { head, branches, journal, about } = copy;
  return { session: head.session, header: toRunHeader(copy), ...about, branches, journal, cut };
}

/** Reads state digests from the stored snapshots. Without snapshots there are none, so the exported trace cannot be verified. */
async function digestsOf({ moments }: StoragePlatform, run: RunWithoutDisks): Promise<ReadonlyMap<number, readonly TraceDigest[]>> {
  const table = await withTimeout(moments()).catch(() => null);
  const past = new KeyframeStore(table, false);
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

function fileOf(stored: RunWithoutDisks, digests: ReadonlyMap<number, readonly TraceDigest[]>): RecoveredTraceFile {
  return { name: `${titleToFileName(stored.title)}.synod.json`, text: writeTrace(traceOf(stored), digests) };
}

/** Drops each branch's inputs from its end onward, because they had not taken effect. `cut` sets where the current branch ends. */
export function traceOf({ header, branches, journal, cut, ...about }: RunWithoutDisks): Run {
  const tips = branches.map((b) => (b.id === cut.branch ? { ...b, tip: cut.event } : b));
  const own = new Map(tips.map(({ id, tip }) => [id, (journal.get(id) ?? []).filter((e) => e.event < tip)]));
  return { ...pickAnnotations(about), header, branches: tips, journal: own, current: cut.branch };
}

async function withTimeout<T>(work: Promise<T>): Promise<T> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('The browser did not respond in time.')), STORE_TIMEOUT_MS);
  });
  return Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
