import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { openDialog } from '../../../ui/state/ui-state.ts';
import { changedConfigFields } from '../../../core/scenario/config-change.ts';
import { parseSweepUrlHash } from '../model/sweep-link.ts';
import { makeMeasurementLinkHandler } from './measurement-links.ts';
import { startSweep, updateSweepRequest } from './sweep-store.ts';

export const openSweepLink = makeMeasurementLinkHandler(parseSweepUrlHash, (sweep) => {
  const { base, ...options } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  updateSweepRequest({
    seeds: 1,
    ...options,
    busy: false,
    also: Object.fromEntries(changedConfigFields(run, base).map((name) => [name, base[name]])),
  });
  startSweep(sweep);
  openDialog('measure');
});
