import type { EngineRequest } from '../../../runtime/host/protocol.ts';

/** The page repeats all other requests by itself when it needs their results. */
const USER_ACTIONS: readonly EngineRequest['type'][] = [
  'input',
  'run-script',
  'continue-story',
  'undo',
  'show-step',
  'step',
  'switch-branch',
  'rename-branch',
  'remove-branch',
  'restore-branches',
  'add-branch',
  'put-bookmark',
  'remove-bookmark',
  'lecture',
  'move-lecture',
  'submit-code',
  'open-scenario',
  'open-config',
  'open-trace',
  'open-run',
  'rename-run',
  'duplicate-run',
  'remove-run',
  'move-run',
  'save',
  'save-run',
];

/** Whether the user must be told if the worker stops before it has answered the request. */
export const isUserAction = (type: EngineRequest['type']): boolean => USER_ACTIONS.includes(type);
