import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { openDialog } from '../../../ui/state/ui-state.ts';
import { changedFields } from '../../../core/scenario/config-change.ts';
import { parseSweepFragment } from '../model/sweep-link.ts';
import { makeMeasurementRoute } from './measurement-links.ts';
import { startSweep, updateSweepRequest } from './sweep-store.ts';

export const openSweepLink = makeMeasurementRoute(parseSweepFragment, (sweep) => {
  const { base, ...options } = sweep;
  const run = useRunState.getState().frame?.config ?? DEFAULT_CONFIG;
  updateSweepRequest({ ...options, busy: false, also: Object.fromEntries(changedFields(run, base).map((name) => [name, base[name]])) });
  startSweep(sweep);
  openDialog('measure');
});
