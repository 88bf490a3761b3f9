// What to say where a trace does not run as it did, and another engine made it.
import { ENGINE_VERSION, type TraceFile } from './version.ts';

/** A sentence with a space before it, or '' where the engine is the same. */
export const otherEngine = ({ engine }: TraceFile): string =>
  engine === ENGINE_VERSION ? '' : ` It was saved by version ${engine} of the engine; this is version ${ENGINE_VERSION}.`;
