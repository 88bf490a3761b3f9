// Gives a site's runs and lectures their `Copy` records. core/documents/migrations has the conversion, which runs in a worker.
import * as v from 'valibot';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { MIGRATED_PREFIX } from '../../content/content-store.ts';
import type { Conversion, OldData } from './migration.ts';

/** A repetition converts only the runs that could not be read, and so makes no guess about a run that this release has stored. */
export async function recordRunCopies({ site, items, records }: OldData): Promise<Conversion> {
  const unreadKey = `${MIGRATED_PREFIX}unread ${site}`;
  const only = v.parse(v.fallback(v.nullable(v.array(v.string())), null), items.get(unreadKey));
  const { copies, unread } = await runJob('convertRuns', { site, items, records, only });
  return unread.length === 0 ? { items: copies } : { items: new Map<string, unknown>([...copies, [unreadKey, unread]]), isPartial: true };
}
