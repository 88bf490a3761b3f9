// Copies and opens links that reproduce a comparison, a sweep or an exploration. The link format is defined in
// features/compare/model/links.ts.
import type { Result } from '../../../base/result.ts';
import {
  explorationFragment,
  engineMismatchWarning,
  parseComparisonFragment,
  parseExplorationFragment,
  parseSweepFragment,
  type ExplorationLinkParams,
} from '../model/links.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import type { Sweep } from '../../sweep/model/sweep.ts';
import { changedFields } from '../../what-if/model/config-change.ts';
import { openDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { startExploring, useExploration, type ExplorationLinkData } from '../../explore/state/exploration.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import { makePackedLink } from '../../../ui/state/share-link.ts';
import { updateSweepRequest, startSweep } from '../../sweep/state/sweep-store.ts';
import { startComparison } from './protocol-comparison.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyShareLink } from '../../../ui/state/share.ts';

/** `save` is the fallback for a page that has no shareable URL. */
export const copyMeasurementLink = (fragment: string, save: () => void): Promise<void> =>
  copyShareLink((page) => Promise.resolve({ ok: true, address: `${page}#${fragment}` }), {
    what: 'measurement',
    copied: 'hold all settings: whoever opens it measures again, and gets the same figures.',
    save: { label: 'Save the figures as a file', run: save },
  });

export const copyExplorationLink = ({ trace, event, options: ask }: ExplorationLinkData): Promise<void> =>
  copyShareLink((page) => makePackedLink(page, trace, (packed) => `trace=${packed}&event=${event}&${explorationFragment(ask)}`), {
    what: 'run',
    copied: 'hold the run, the moment and the bounds: whoever opens it explores the same states.',
    save: { label: 'Save the run as a file', run: () => downloadText(`explored-from-event-${event}.synod.json`, trace) },
  });

/** Starts the measurement that the URL describes. Any run in the URL must already be open. */
export function followMeasurementLink(url: string): void {
  const params = new URLSearchParams(url.slice(url.indexOf('#') + 1));
  const follow = <T>(read: Result<T>, begin: (options: T) => void): void => {
    if (!read.ok) return showNotice({ id: 'open', tone: 'error', title: 'The linked measurement was not started', text: read.error });
    begin(read.value);
    const other = engineMismatchWarning(params);
    if (other !== null) showNotice({ id: 'open', tone: 'warning', title: 'The figures may differ', text: other });
  };
  if (params.has('measure')) follow(parseSweepFragment(params), showSweep);
  else if (params.has('explore')) follow(parseExplorationFragment(params), showExploration);
  else
    follow(parseComparisonFragment(params), (comparison) => {
      startComparison(comparison);
      openDialog('compare');
    });
}

function showSweep(sweep: Sweep): void {
  const { base, ...options } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  updateSweepRequest({ ...options, busy: false, also: Object.fromEntries(changedFields(run, base).map((name) => [name, base[name]])) });
  startSweep(sweep);
  openDialog('measure');
}

function showExploration(ask: ExplorationLinkParams): void {
  useExploration.setState({ options: ask });
  useUiState.setState((c) => {
    c.drawer = 'explore';
  });
  void startExploring();
}
