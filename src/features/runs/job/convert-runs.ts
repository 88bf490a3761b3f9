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
  const convert = (ids: readonly string[]): ConvertedRuns['copies'] | null => {
    try {
      return convertRuns({ site: source.site, items, runs: new Map(ids.map((id) => [id, runs.get(id)!])) });
    } catch (error) {
      console.warn('A run of an earlier release could not be converted:', error);
      return null;
    }
  };
  const ids = [...runs.keys()];
  const copies = convert(ids);
  if (copies !== null) return { copies, unread };
  // One inconsistent run must not keep the others from their records.
  const failed = ids.filter((id) => convert([id]) === null);
  const others = new Map([...runs].filter(([id]) => !failed.includes(id)));
  return { copies: convertRuns({ site: source.site, items, runs: others }), unread: [...unread, ...failed].sort() };
}
