// The job of the migration that gives runs their `Copy` records. It reads the runs, and stores nothing.
import type { Copy } from '../../../core/documents/copy.ts';
import { convertRuns } from '../../../core/documents/migrations/convert-runs.ts';
import { readRunRecords, type Items } from '../../../core/documents/migrations/released-items.ts';
import { loadCodeForText } from '../../../runtime/engines/load-old-runs.ts';
import { readSiteRuns, type SiteRunSource } from '../../../runtime/storage/read-site-runs.ts';

interface ConvertedRuns {
  readonly copies: ReadonlyMap<string, Copy>;
  readonly unread: readonly string[];
}

export async function convertReleasedRuns({ items, ...source }: SiteRunSource & { readonly items: Items }): Promise<ConvertedRuns> {
  const { runs, unread } = await readSiteRuns(source);
  const records = [...runs.keys()].map((id) => readRunRecords(items, id));
  const traces = records.flatMap(({ origin, source }) => [origin?.trace ?? '', source?.file?.base ?? '']);
  await loadCodeForText([...traces, ...[...runs.values()].map(({ header }) => header.config)]);
  return { copies: convertRuns({ site: source.site, items, runs }), unread };
}
