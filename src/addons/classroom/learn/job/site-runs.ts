// Jobs that reach the stored runs of another site of this origin.
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import { openBrowserRunLibrary } from '../../../../runtime/storage/browser.ts';
import { exportRuns, importRuns, type ImportedRuns } from '../../../../runtime/storage/run-backup.ts';

export const listSiteRuns = ({ site }: { readonly site: string }): Promise<readonly StoredRunSummary[]> =>
  openBrowserRunLibrary(site).all();

/** Overwrites no work on either site. Copying again adds only what is missing. */
export async function copySiteRuns({ from, to }: { readonly from: string; readonly to: string }): Promise<ImportedRuns> {
  const exported = await exportRuns(openBrowserRunLibrary(from));
  const imported = await importRuns(openBrowserRunLibrary(to), exported.records);
  return { ...imported, problems: [...exported.problems, ...imported.problems] };
}
