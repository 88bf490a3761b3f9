// Writes trace files. The engine worker starts with the writer but without the reader, so that saving a run needs no network.
import { formatDigest } from '../../base/index.ts';
import type { TraceDigest } from '../history/branch.ts';
import { pickBookmarkFields, pickAnnotations } from '../history/run-annotations.ts';
import type { Run } from '../history/run.ts';
import { toStoredConfig } from '../sim/index.ts';
import { toTraceLine } from './trace-line.ts';
import type { JsonObject } from './read-lines.ts';
import { TRACE_FILE_VERSION, TRACE_FORMAT } from './version.ts';
import { toStoredStoryField } from './story-start.ts';

/** Serializes a run. The end line holds the line count, so that readers detect missing lines. */
export function writeTrace(run: Run, digests: ReadonlyMap<number, readonly TraceDigest[]>): string {
  const { engine } = run.header.config;
  const { disks, student, subject } = run.header;
  const { seed, ...config } = toStoredConfig(run.header.config);
  const { bookmarks, ...about } = pickAnnotations(run);
  const scripted = scriptedInputCount(run);
  const annotations = {
    ...about,
    ...(scripted === 0 ? {} : { scripted }),
    ...(student !== undefined && { student }),
    ...toStoredStoryField(run),
    ...(subject && { subject }),
  };
  const lines: JsonObject[] = [{ format: TRACE_FORMAT, version: TRACE_FILE_VERSION, engine, ...annotations, seed, config }];
  disks?.forEach((rows, i) => {
    lines.push({ type: 'disk', node: i + 1 });
    for (const row of rows) lines.push({ type: 'row', ...row });
  });
  for (const { id, name, parent, forkEvent, tip } of run.branches) lines.push({ type: 'branch', id, name, parent, forkEvent, tip });
  for (const bookmark of bookmarks) lines.push({ type: 'bookmark', ...pickBookmarkFields(bookmark) });
  for (const { id } of run.branches) {
    for (const { event, at, input, script } of run.journal.get(id) ?? [])
      lines.push({ type: 'input', branch: id, event, at, input, ...(script && { script }) });
    for (const { event, digest } of digests.get(id) ?? []) lines.push({ type: 'digest', branch: id, event, digest: formatDigest(digest) });
  }
  lines.push({ type: 'end', current: run.current, lines: lines.length });
  return lines.map((line) => `${toTraceLine(line)}\n`).join('');
}

/** Returns the number of inputs that came from a scenario script, capped at the root branch's input count. */
function scriptedInputCount({ header, branches, journal }: Run): number {
  const first = branches.find((b) => b.parent === null);
  return Math.min(header.scripted ?? 0, first === undefined ? 0 : (journal.get(first.id)?.length ?? 0));
}
