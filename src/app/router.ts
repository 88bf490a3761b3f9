// Opens the content that a URL fragment names, at page load, on `hashchange` and for a pasted link. The router itself opens the run:
// `trace` contains a whole run, `world` names a stored run, and `event` is the position. Every other parameter belongs to a feature's
// route.
import { titleToUrlSlug } from '../base/slug.ts';
import { formatInteger } from '../base/units.ts';
import { parseEventNumber, parseFragment, type FragmentParams } from '../base/url-fragment.ts';
import type { StoredRunSummary } from '../runtime/host/protocol.ts';
import { seekToEvent } from '../ui/state/actions.ts';
import { engine } from '../ui/state/engine-client.ts';
import { openStoredRun } from '../ui/state/run-files.ts';
import { showNotice, useRunState } from '../ui/state/run-state.ts';
import { isSafari } from '../ui/state/storage-persistence.ts';
import { wasTabReloaded } from '../ui/state/tab-state.ts';
import { setEmbedMode } from '../ui/state/ui-state.ts';
import './features.ts';
import { startUrlSync, withUrlSyncPaused } from './url-sync.ts';
import { listFeatureHooks, featureRegistry } from '../ui/state/feature-registry.ts';

/** Navigates to the page's URL, then keeps the URL in sync. Returns true if the URL selected a different run or event. */
export async function startRouter(): Promise<boolean> {
  const navigated = await navigate(parseFragment(location.hash), wasTabReloaded);
  startUrlSync();
  window.addEventListener('hashchange', ({ newURL }) => {
    // Use the event's URL, because playback may already have overwritten `location.hash`.
    const params = parseFragment(new URL(newURL).hash);
    setEmbedMode(params.has('embed'));
    void navigate(params);
  });
  return navigated;
}

/** Whether a link works in any browser. A link to an event works only where the run is stored, unless the link contains the run. */
export const isSelfContainedLink = (params: FragmentParams): boolean =>
  params.has('trace') ||
  opensOwnRun(params) ||
  (!params.has('event') && [...featureRegistry.routes.keys()].some((name) => params.has(name)));

const opensOwnRun = (params: FragmentParams): boolean =>
  listFeatureHooks('routesWithOwnRun').some((names) => names.some((n) => params.has(n)));

/** Opens the run, then calls each parameter's route. Returns true if the fragment selected a different run or event. */
export async function navigate(params: FragmentParams, isReload = false): Promise<boolean> {
  let navigated = false;
  if (!opensOwnRun(params)) {
    const packed = params.get('trace');
    navigated = await (packed === undefined ? openPosition(params, isReload) : openPackedRun(packed, params));
    // The other parameters refer to the linked run, so they must not be applied to a different run.
    if (packed !== undefined && !navigated) return false;
  }
  for (const [name, loadHandler] of featureRegistry.routes) {
    const value = params.get(name);
    if (value !== undefined && (await (await loadHandler())(value, params))) navigated = true;
  }
  return navigated;
}

const openPackedRun = (packed: string, params: FragmentParams): Promise<boolean> =>
  withUrlSyncPaused(async () => {
    const { openRunLink } = await import('../ui/state/share-link.ts');
    return (await openRunLink(packed, parseEventNumber(params.get('event')))).ok;
  });

async function openPosition(params: FragmentParams, isReload: boolean): Promise<boolean> {
  const { run } = useRunState.getState();
  if (run === null) return false;
  let { tipEvent: tip } = run;
  const slug = titleToUrlSlug(params.get('world') ?? '');
  if (slug !== '' && slug !== titleToUrlSlug(run.title)) {
    // After a reload, keep the run that this tab had open, because the URL is updated with a delay and may be stale.
    if (isReload) return false;
    const other = await openRunBySlug(slug);
    if (other === null) return false;
    tip = other.events;
  }
  const event = parseEventNumber(params.get('event'));
  if (event === null || params.has('now')) return false;
  if (event > tip) notifyEventOutOfRange(event, tip);
  await seekToEvent(Math.min(event, tip));
  return true;
}

/** Opens the most recently used stored run with this title slug. */
async function openRunBySlug(slug: string): Promise<StoredRunSummary | null> {
  const runs = await engine.request('runs').catch(() => []);
  const named = runs.find((r) => titleToUrlSlug(r.title) === slug);
  if (named === undefined) notifyRunNotFound(slug);
  return named !== undefined && (await openStoredRun(named.id, named.title)).ok ? named : null;
}

function notifyRunNotFound(slug: string): void {
  const reason = isSafari()
    ? 'Safari deletes a site’s data after about a week without a visit.'
    : 'The run was created in another browser, or this site’s data was deleted.';
  showNotice({
    id: 'address',
    tone: 'info',
    title: `The run “${slug.replaceAll('-', ' ')}” is not stored in this browser`,
    text: `${reason} If you saved the run as a file, open that file. You can restart built-in scenarios and lessons at any time.`,
  });
}

function notifyEventOutOfRange(requestedEvent: number, tip: number): void {
  showNotice({
    id: 'address',
    tone: 'info',
    title: `Event ${formatInteger(requestedEvent)} has not happened yet`,
    text: `This run has only ${formatInteger(tip)} events so far, so the page shows the latest one.`,
  });
}
