// Jobs that reach the stored runs of another site of this origin.
import type { StoredRunSummary } from '../../../../runtime/host/protocol.ts';
import { openBrowserRunLibrary } from '../../../../runtime/storage/browser.ts';

export const listSiteRuns = ({ site }: { readonly site: string }): Promise<readonly StoredRunSummary[]> =>
  openBrowserRunLibrary(site).all();
