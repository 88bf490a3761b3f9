// Copies and opens links that reproduce a comparison, a sweep or an exploration. The link format is defined in
// features/compare/model/links.ts.
import type { Result } from '../../../base/result.ts';
import { explorationFragment, otherEngine, readComparison, readExploration, readSweep, type Exploration } from '../model/links.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import type { Sweep } from '../../sweep/model/sweep.ts';
import { changedFields } from '../../what-if/model/change.ts';
import { openDialog, useChoices } from '../../../ui/state/choices.ts';
import { startExploring, useExploring, type Explored } from '../../explore/state/exploring.ts';
import { download } from '../../../ui/state/files.ts';
import { linkWith } from '../../../ui/state/link.ts';
import { changeMeasure, startMeasure } from '../../sweep/state/measuring.ts';
import { startComparison } from './protocol-comparison.ts';
import { showNotice, useRunState } from '../../../ui/state/run-state.ts';
import { copyAddress } from '../../../ui/state/share.ts';

/** `save` is the fallback for a page that has no shareable URL. */
export const copyMeasurementLink = (fragment: string, save: () => void): Promise<void> =>
  copyAddress((page) => Promise.resolve({ ok: true, address: `${page}#${fragment}` }), {
    what: 'measurement',
    copied: 'hold all settings: whoever opens it measures again, and gets the same figures.',
    save: { label: 'Save the figures as a file', run: save },
  });

export const copyExplorationLink = ({ trace, event, ask }: Explored): Promise<void> =>
  copyAddress((page) => linkWith(page, trace, (packed) => `trace=${packed}&event=${event}&${explorationFragment(ask)}`), {
    what: 'run',
    copied: 'hold the run, the moment and the bounds: whoever opens it explores the same states.',
    save: { label: 'Save the run as a file', run: () => download(`explored-from-event-${event}.synod.json`, trace) },
  });

/** Starts the measurement that the URL describes. Any run in the URL must already be open. */
export function followMeasurementLink(address: string): void {
  const params = new URLSearchParams(address.slice(address.indexOf('#') + 1));
  const follow = <T>(read: Result<T>, begin: (asked: T) => void): void => {
    if (!read.ok) return showNotice({ id: 'open', tone: 'error', title: 'The linked measurement was not started', text: read.error });
    begin(read.value);
    const other = otherEngine(params);
    if (other !== null) showNotice({ id: 'open', tone: 'warning', title: 'The figures may differ', text: other });
  };
  if (params.has('measure')) follow(readSweep(params), showSweep);
  else if (params.has('explore')) follow(readExploration(params), showExploration);
  else
    follow(readComparison(params), (comparison) => {
      startComparison(comparison);
      openDialog('compare');
    });
}

function showSweep(sweep: Sweep): void {
  const { base, ...asked } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  changeMeasure({ ...asked, busy: false, also: Object.fromEntries(changedFields(run, base).map((name) => [name, base[name]])) });
  startMeasure(sweep);
  openDialog('measure');
}

function showExploration(ask: Exploration): void {
  useExploring.setState({ ask });
  useChoices.setState((c) => {
    c.drawer = 'explore';
  });
  void startExploring();
}
