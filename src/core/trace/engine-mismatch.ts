import { ENGINE_VERSION, type TraceFile } from './version.ts';

/**
 * Returns a sentence, with a leading space, to append to a replay error if another engine version saved the trace. Otherwise returns ''.
 */
export const describeEngineMismatch = ({ engine }: TraceFile): string =>
  engine === ENGINE_VERSION ? '' : ` It was saved by version ${engine} of the engine; this is version ${ENGINE_VERSION}.`;
