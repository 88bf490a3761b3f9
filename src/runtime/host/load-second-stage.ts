import { throwLoadError } from '../engines/load-protocols.ts';
import type * as secondStage from './second-stage.ts';

/** Rejects with a message for the user if the file cannot be loaded. */
export const loadSecondStage = (): Promise<typeof secondStage> => import('./second-stage.ts').catch(throwLoadError);
