// Replaces start-sandbox.ts in a standalone page that was saved without rule code.
import { UserFacingError } from '../host/rejected-error.ts';

export const startSandbox = (): Promise<void> =>
  Promise.reject(new UserFacingError('This standalone page cannot run rule code. Use the Synod app instead.'));
