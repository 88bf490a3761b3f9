// The boundary to the runs of engines 3 to 6. Importing this file lets the simulator execute them, so only `loadOldRuns` imports it.
import '../protocols/register/current-engine.ts';
import './engines.ts';

export { moveRun, upgradeRun, type MovedRun } from './move-run.ts';
