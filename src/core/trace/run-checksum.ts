// Identifies the content of a run, whichever release has written its trace and however many digests that trace has.
import { jsonChecksum } from '../../base/index.ts';
import type { Run } from '../history/run.ts';
import { toIdentityConfig } from './identity-config.ts';
import type { JsonObject } from './read-lines.ts';
import { writeTrace } from './trace-writer.ts';
import { IDENTITY_FILE_VERSION } from './version.ts';

/** A student copy ends with the last selected step, and stores no end. That alone does not make it another lecture. */
export function runChecksumOf(run: Run): string {
  const branches = run.lecture === undefined ? run.branches : run.branches.map((branch) => ({ ...branch, tip: 0 }));
  const [header, ...lines] = writeTrace({ ...run, branches, lectureEnd: undefined }, new Map())
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as JsonObject);
  return jsonChecksum([toIdentityHeader(header!), ...lines]);
}

/** Returns the header as `IDENTITY_FILE_VERSION` had it. */
function toIdentityHeader(header: JsonObject): JsonObject {
  return { ...header, version: IDENTITY_FILE_VERSION, config: toIdentityConfig(header['config'] as JsonObject) };
}
