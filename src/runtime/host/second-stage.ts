// The part of the engine worker that the first steps do not need. Importing it registers the remaining protocols and request handlers.
import '../../protocols/register/current-engine.ts';
import { actionHandlers } from './actions/action-handlers.ts';
import { lectureHandlers } from './actions/lecture-handlers.ts';
import { addSecondStageHandlers } from './host.ts';
import { storageHandlers } from './persistence/storage-handlers.ts';
import { advanceHandlers } from './playback/advance-handlers.ts';
import { queryHandlers } from './queries/query-handlers.ts';
import { identifyHandlers } from './runs/identify-run.ts';
import { openHandlers } from './runs/open-handlers.ts';
import { rewriteHandlers } from './runs/rewrite-run.ts';

export { timelineFromScenario } from './runs/open-scenario.ts';
export { reloadStoredRun } from './runs/reload-run.ts';
export { timelineFromTrace } from './runs/replay-trace.ts';

addSecondStageHandlers({
  ...actionHandlers,
  ...lectureHandlers,
  ...advanceHandlers,
  ...openHandlers,
  ...identifyHandlers,
  ...rewriteHandlers,
  ...queryHandlers,
  ...storageHandlers,
});
