// Copies and opens links that reproduce a comparison, a sweep or an exploration. The link format is defined in
// features/compare/model/links.ts.
import { withFragment, type FragmentParams } from '../../../base/url-fragment.ts';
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
  copyShareLink((page) => Promise.resolve({ ok: true, url: withFragment(page, fragment) }), {
    what: 'measurement',
    copied: 'hold all settings: whoever opens it measures again, and gets the same figures.',
    save: { label: 'Save the figures as a file', run: save },
  });

export const copyExplorationLink = ({ trace, event, options }: ExplorationLinkData): Promise<void> =>
  copyShareLink((page) => makePackedLink(page, trace, (packed) => explorationFragment(packed, event, options)), {
    what: 'run',
    copied: 'hold the run, the moment and the bounds: whoever opens it explores the same states.',
    save: { label: 'Save the run as a file', run: () => downloadText(`explored-from-event-${event}.synod.json`, trace) },
  });

/** Makes a route handler that parses a measurement's parameters and starts the measurement. */
const measurementRoute =
  <T>(parse: (params: FragmentParams) => Result<T>, start: (request: T) => void) =>
  (_value: string, params: FragmentParams): boolean => {
    const request = parse(params);
    if (request.ok) {
      start(request.value);
      const warning = engineMismatchWarning(params);
      if (warning !== null) showNotice({ id: 'open', tone: 'warning', title: 'The figures may differ', text: warning });
    } else showNotice({ id: 'open', tone: 'error', title: 'The linked measurement was not started', text: request.error });
    return true;
  };

export const openSweepLink = measurementRoute(parseSweepFragment, showSweep);
export const openExplorationLink = measurementRoute(parseExplorationFragment, showExploration);
export const openComparisonLink = measurementRoute(parseComparisonFragment, (comparison) => {
  startComparison(comparison);
  openDialog('compare');
});

function showSweep(sweep: Sweep): void {
  const { base, ...options } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  updateSweepRequest({ ...options, busy: false, also: Object.fromEntries(changedFields(run, base).map((name) => [name, base[name]])) });
  startSweep(sweep);
  openDialog('measure');
}

function showExploration(options: ExplorationLinkParams): void {
  useExploration.setState({ options });
  useUiState.setState((c) => {
    c.drawer = 'explore';
  });
  void startExploring();
}
