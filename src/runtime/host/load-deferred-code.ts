import { throwLoadError } from '../engines/load-protocols.ts';
import type { DeferredCode } from './deferred-code.ts';
import type { OpeningCode } from './opening-code.ts';

/** Rejects with a message for the user if the file cannot be loaded. A handler awaits it inside its queued task, to keep requests in order. */
export const loadDeferredCode = (): Promise<DeferredCode> =>
  import('./deferred-code.ts').then(({ DEFERRED_CODE }) => DEFERRED_CODE, throwLoadError);

export const loadOpeningCode = (): Promise<OpeningCode> =>
  import('./opening-code.ts').then(({ OPENING_CODE }) => OPENING_CODE, throwLoadError);
