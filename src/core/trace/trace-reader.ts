// Assembles a run from trace file lines (docs/reference/trace-format.md). Each line must match its schema and the preceding lines: branches
// follow their parents, inputs and digests are ordered and within their branch, and the end line is last with a correct count.
import * as v from 'valibot';
import { ok, errorResult, formatInteger, type Result } from '../../base/index.ts';
import { ANNOTATION_LIMITS, pickAnnotations, type Bookmark } from '../history/run-annotations.ts';
import { MAX_BRANCHES } from '../history/branches.ts';
import type { Run, RunBranch } from '../history/run.ts';
import { ENGINE_VERSION, maxSessionsPerClient, unsupportedSwitchError } from '../sim/index.ts';
import type { DiskRow, InputJournalEntry, WorldConfig } from '../sim/index.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { quoteForError, type JsonObject, isJsonObject } from './read-lines.ts';
import { RUN_DATA_LIMITS, eventNumberSchema as count, nodeIdSchema } from './value-schemas.ts';
import * as runSchemas from './schema.ts';
import { upgradeTraceLine } from './upgrade.ts';
import { TRACE_FILE_VERSION, MAX_UNVERIFIED_EVENTS, TRACE_FORMAT, type TraceDigest, type TraceFile } from './version.ts';
import { protocolSimulationOf } from '../../protocols/simulation.ts';
import { findRunHeaderError } from '../sim/validate-input.ts';

// Schemas for the lines of the current trace file version. The header is validated in parts so that errors name the exact field.

export const traceHeaderLineSchema = v.strictObject({
  format: v.literal(TRACE_FORMAT),
  version: count,
  engine: count,
  title: runSchemas.titleSchema,
  author: runSchemas.authorSchema,
  notes: runSchemas.runNotesSchema,
  notation: v.exactOptional(runSchemas.notationSchema),
  scripted: v.exactOptional(count),
  student: v.exactOptional(runSchemas.studentIdSchema),
  seed: count,
  config: v.unknown(),
});
export const traceDiskLineSchema = v.strictObject({ type: v.literal('disk'), node: nodeIdSchema });
export const traceBookmarkLineSchema = v.strictObject({ type: v.literal('bookmark'), ...runSchemas.bookmarkSchema.entries });
export const traceDigestLineSchema = v.strictObject({
  type: v.literal('digest'),
  branch: count,
  event: count,
  digest: v.pipe(v.string(), v.regex(/^[0-9a-f]{14}$/, 'expected 14 hexadecimal digits')),
});
export const traceEndLineSchema = v.strictObject({ type: v.literal('end'), current: count, lines: count });

interface TraceHeader extends Omit<v.InferOutput<typeof traceHeaderLineSchema>, 'config' | 'seed' | 'engine'> {
  readonly config: WorldConfig;
}

/** Validates the header line and moves the seed and the engine version into the configuration. */
function parseTraceHeader(line: JsonObject, location: string): Result<TraceHeader> {
  const header = runSchemas.validateWithSchema(traceHeaderLineSchema, location, line);
  if (!header.ok) return header;
  const { seed, engine, config: found, ...rest } = header.value;
  const config = isJsonObject(found) ? { ...found, seed: Object.hasOwn(found, 'seed') ? 'a second time' : seed } : found;
  const checked = runSchemas.validateWithSchema(v.object({ config: runSchemas.storedConfigSchema }), location, { config });
  return checked.ok ? ok({ ...rest, config: { ...checked.value.config, engine } }) : checked;
}

interface PartialBranch {
  readonly branch: RunBranch;
  readonly journal: InputJournalEntry[];
  readonly digests: TraceDigest[];
  readonly bookmarks: Bookmark[];
}

/** Parses one file. Call `readLine` for each line, then `finish`. */
export class TraceReader {
  private header: TraceHeader | null = null;
  private version = TRACE_FILE_VERSION;
  private readonly disks: DiskRow[][] = [];
  private readonly branches = new Map<number, PartialBranch>();
  private inputs = 0;
  private bookmarks = 0;
  private current: number | null = null;

  readLine(found: JsonObject, number: number): Result<null> {
    const where = `Line ${number}`;
    if (this.header === null) return this.readHeader(found, where);
    if (this.current !== null) return errorResult(`${where}: found data after the end line; expected the end of the file.`);
    const line = upgradeTraceLine(this.version, found, number);
    return line.ok ? this.readBodyLine(line.value, where, number) : line;
  }

  private readBodyLine(line: JsonObject, where: string, number: number): Result<null> {
    switch (line['type']) {
      case 'disk':
        return this.readDisk(line, where);
      case 'row':
        return this.readRow(line, where);
      case 'branch':
        return this.readBranch(line, where);
      case 'bookmark':
        return this.readBookmark(line, where);
      case 'input':
        return this.readInput(line, where);
      case 'digest':
        return this.readDigest(line, where);
      case 'end':
        return this.readEnd(line, where, number);
      default:
        return errorResult(`${where}: found type ${quoteJson(line['type'])}; expected disk, row, branch, bookmark, input, digest or end.`);
    }
  }

  /** Runs the checks that need all lines of the trace file, and returns the parsed trace or an error. */
  finish(lines: number): Result<TraceFile> {
    if (this.header === null) return errorResult('The file is empty; expected a Synod trace.');
    if (this.current === null) return errorResult(`The file is truncated after line ${lines}; expected a line of type end.`);
    const { config, scripted, student } = this.header;
    const error = findRunHeaderError({ config, disks: this.disks });
    if (error !== null) return errorResult(error);
    const used = maxSessionsPerClient(protocolSimulationOf(config).rules, this.disks);
    if (used > RUN_DATA_LIMITS.sessionsUsed)
      return errorResult(
        `The disks: found session number ${formatInteger(used)} of a client; expected at most ${formatInteger(RUN_DATA_LIMITS.sessionsUsed)}, to leave numbers for new sessions.`,
      );
    const open = [...this.branches.values()];
    const inputs = open[0]?.journal.length ?? 0;
    if (scripted !== undefined && scripted > inputs)
      return errorResult(
        `Line 1: found ${formatInteger(scripted)} scripted inputs; expected at most ${formatInteger(inputs)}, the number of inputs in the first branch.`,
      );
    const run: Run = {
      ...pickAnnotations({ ...this.header, bookmarks: open.flatMap((b) => b.bookmarks) }),
      header: {
        config,
        ...(this.disks.length === 0 ? {} : { disks: this.disks }),
        ...(scripted === undefined ? {} : { scripted }),
        ...(student !== undefined && { student }),
      },
      branches: open.map((b) => b.branch),
      journal: new Map(open.map((b) => [b.branch.id, b.journal])),
      current: this.current,
    };
    return ok({ run, digests: new Map(open.filter((b) => b.digests.length > 0).map((b) => [b.branch.id, b.digests])) });
  }

  private readHeader(line: JsonObject, where: string): Result<null> {
    const { format, version } = line;
    if (format !== TRACE_FORMAT)
      return errorResult(
        `${where}: found format ${typeof format === 'string' ? quoteForError(format) : quoteJson(format)}; expected “${TRACE_FORMAT}”. This file is not a Synod trace.`,
      );
    if (typeof version === 'number' && version > TRACE_FILE_VERSION)
      return errorResult(`${where}: found file version ${version}; expected at most ${TRACE_FILE_VERSION}. A newer Synod wrote this file.`);
    if (typeof version !== 'number' || !Number.isInteger(version) || version < 1)
      return errorResult(`${where}: found file version ${quoteJson(version)}; expected 1 to ${TRACE_FILE_VERSION}.`);
    const currentLine = upgradeTraceLine(version, line, 1);
    if (!currentLine.ok) return currentLine;
    const header = parseTraceHeader(currentLine.value, where);
    if (!header.ok) return header;
    const { engine } = header.value.config;
    if (engine > ENGINE_VERSION)
      return errorResult(`${where}: found a run of engine ${engine}; expected at most ${ENGINE_VERSION}. A newer Synod made this run.`);
    const unsupported = unsupportedSwitchError(header.value.config);
    if (unsupported !== null) return errorResult(`${where}: ${unsupported}`);
    this.version = version;
    this.header = header.value;
    return ok(null);
  }

  private readDisk(line: JsonObject, where: string): Result<null> {
    const disk = runSchemas.validateWithSchema(traceDiskLineSchema, where, line);
    if (!disk.ok) return disk;
    const next = this.disks.length + 1;
    if (next > RUN_DATA_LIMITS.nodes || disk.value.node !== next)
      return errorResult(
        `${where}: found the disk of n${disk.value.node}; expected ${next > RUN_DATA_LIMITS.nodes ? 'no further disk' : `that of n${next}`}.`,
      );
    this.disks.push([]);
    return ok(null);
  }

  private readRow({ type: _type, ...rest }: JsonObject, where: string): Result<null> {
    const rows = this.disks.at(-1);
    if (rows === undefined) return errorResult(`${where}: found a row; expected a line of type disk before it.`);
    const row = runSchemas.validateWithSchema(runSchemas.diskRowSchema, where, rest);
    if (!row.ok) return row;
    const last = rows.at(-1)?.lsn ?? 0;
    if (row.value.lsn <= last)
      return errorResult(`${where}: found record ${row.value.lsn} after record ${last}; expected a higher number.`);
    const { protocol } = this.header!.config;
    const { record } = row.value;
    if (record.type !== 'identity' && runSchemas.diskRecordFormatOf(record) !== protocolSimulationOf({ protocol }).records)
      return errorResult(
        `${where}: found a record of type ${record.type}; expected one that ${protocolUiTextsOf({ protocol }).title} writes.`,
      );
    rows.push(row.value);
    return ok(null);
  }

  private readBranch({ type: _type, ...rest }: JsonObject, where: string): Result<null> {
    const read = runSchemas.validateWithSchema(runSchemas.branchSchema, where, rest);
    if (!read.ok) return read;
    const b = read.value;
    if (this.branches.size >= MAX_BRANCHES) return errorResult(`${where}: found too many branches; expected at most ${MAX_BRANCHES}.`);
    if (this.branches.has(b.id)) return errorResult(`${where}: found branch ${b.id} a second time; expected it once.`);
    const placementError = this.findPlacementError(b);
    if (placementError !== null) return errorResult(`${where}: ${placementError}`);
    this.branches.set(b.id, { branch: b, journal: [], digests: [], bookmarks: [] });
    return ok(null);
  }

  private findPlacementError(b: RunBranch): string | null {
    if (b.tip < b.forkEvent) return `found tip ${b.tip} below fork event ${b.forkEvent}; expected at least ${b.forkEvent}.`;
    if (b.parent === null)
      return this.branches.size === 0 && b.forkEvent === 0
        ? null
        : 'found a branch without a parent; expected a parent for every branch but the first, which begins at event 0.';
    const parent = this.branches.get(b.parent);
    if (parent === undefined) return `found parent ${b.parent}; expected a branch that an earlier line defines.`;
    if (b.forkEvent > parent.branch.tip)
      return `found a fork at event ${b.forkEvent}; expected one up to ${parent.branch.tip}, the tip of branch ${b.parent}.`;
    return null;
  }

  private readBookmark(line: JsonObject, where: string): Result<null> {
    const read = runSchemas.validateWithSchema(traceBookmarkLineSchema, where, line);
    if (!read.ok) return read;
    const { type: _type, ...bookmark } = read.value;
    const b = this.findBranch(bookmark.branch, where);
    if (!b.ok) return b;
    if (++this.bookmarks > ANNOTATION_LIMITS.bookmarks)
      return errorResult(`${where}: found too many bookmarks; expected at most ${ANNOTATION_LIMITS.bookmarks}.`);
    const { branch, bookmarks } = b.value;
    const first = branch.parent === null ? 0 : branch.forkEvent + 1; // A bookmark at the event where a branch forks belongs to the parent branch.
    if (bookmark.event < first || bookmark.event > branch.tip)
      return errorResult(
        `${where}: found a bookmark at event ${bookmark.event}; expected one from ${first} to ${branch.tip}, of branch ${branch.id}.`,
      );
    const last = bookmarks.at(-1)?.event ?? -1;
    if (bookmark.event <= last)
      return errorResult(`${where}: found a bookmark at event ${bookmark.event} after one at ${last}; expected a later one.`);
    bookmarks.push(bookmark);
    return ok(null);
  }

  private readInput({ type: _type, branch: id, ...rest }: JsonObject, where: string): Result<null> {
    const b = this.findBranch(id, where);
    if (!b.ok) return b;
    if (++this.inputs > RUN_DATA_LIMITS.inputs)
      return errorResult(`${where}: found too many inputs; expected at most ${formatInteger(RUN_DATA_LIMITS.inputs)}.`);
    const read = runSchemas.validateWithSchema(runSchemas.traceJournalEntrySchema, where, rest);
    if (!read.ok) return read;
    const { event, at } = read.value;
    const { branch, journal } = b.value;
    if (event < branch.forkEvent || event >= branch.tip)
      return errorResult(
        `${where}: found an input at event ${event}; expected one from ${branch.forkEvent} to ${branch.tip - 1}, the events of branch ${branch.id}.`,
      );
    const last = journal.at(-1);
    if (last !== undefined && event <= last.event)
      return errorResult(`${where}: found event ${event} after event ${last.event}; expected a later one.`);
    if (last !== undefined && at < last.at) return errorResult(`${where}: found time ${at} after time ${last.at}; expected a later one.`);
    journal.push(read.value);
    return ok(null);
  }

  private readDigest(line: JsonObject, where: string): Result<null> {
    const read = runSchemas.validateWithSchema(traceDigestLineSchema, where, line);
    if (!read.ok) return read;
    const b = this.findBranch(read.value.branch, where);
    if (!b.ok) return b;
    const { event } = read.value;
    const { branch, digests } = b.value;
    const last = digests.at(-1)?.event ?? -1;
    if (event <= last) return errorResult(`${where}: found the digest of event ${event} after that of ${last}; expected a later one.`);
    if (event > branch.tip)
      return errorResult(`${where}: found the digest of event ${event}; expected one up to ${branch.tip}, the tip of branch ${branch.id}.`);
    const gap = findDigestGap(b.value, event);
    if (gap !== null) return errorResult(`${where}: ${gap}`);
    digests.push({ event, digest: parseInt(read.value.digest, 16) });
    return ok(null);
  }

  private findBranch(id: unknown, where: string): Result<PartialBranch> {
    const b = typeof id === 'number' ? this.branches.get(id) : undefined;
    return b === undefined
      ? errorResult(`${where}: found branch ${quoteJson(id)}; expected a branch that an earlier line defines.`)
      : ok(b);
  }

  private readEnd(line: JsonObject, where: string, number: number): Result<null> {
    const read = runSchemas.validateWithSchema(traceEndLineSchema, where, line);
    if (!read.ok) return read;
    const { current, lines } = read.value;
    if (lines !== number - 1)
      return errorResult(`${where}: found ${number - 1} lines before the end line; expected ${lines}. Part of the file is missing.`);
    if (!this.branches.has(current))
      return errorResult(`${where}: found branch ${current} as the current one; expected a branch that an earlier line defines.`);
    for (const b of this.branches.values()) {
      const gap = findDigestGap(b, b.branch.tip);
      if (gap !== null) return errorResult(`${where}: ${gap}`);
    }
    this.current = current;
    return ok(null);
  }
}

const quoteJson = (value: unknown): string => quoteForError(JSON.stringify(value) ?? 'none');

// Returns an error if too many consecutive events have no digest, because opening the file must replay them.
function findDigestGap({ branch, digests }: PartialBranch, event: number): string | null {
  const from = digests.at(-1)?.event ?? branch.forkEvent;
  if (event - from <= MAX_UNVERIFIED_EVENTS) return null;
  return `found no digest of branch ${branch.id} between events ${from} and ${event}; expected one at least every ${formatInteger(MAX_UNVERIFIED_EVENTS)}.`;
}
