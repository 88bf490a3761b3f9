// Assembles a run from trace file lines (docs/reference/trace-format.md). Each line must match its schema and the preceding lines: branches
// follow their parents, inputs and digests are ordered and within their branch, and the end line is last with a correct count.
import * as v from 'valibot';
import { formatInteger, spellNode } from '../../base/index.ts';
import { compareBookmarkPositions, ANNOTATION_LIMITS, pickAnnotations, type Bookmark } from '../history/run-annotations.ts';
import { MAX_BRANCHES, type TraceDigest } from '../history/branch.ts';
import type { Run, RunBranch } from '../history/run.ts';
import {
  ENGINE_VERSION,
  isOldEngine,
  KNOWN_ENGINES,
  maxSessionsPerClient,
  unsupportedSwitchError,
  type DiskRow,
  type InputJournalEntry,
  type WorldConfig,
} from '../sim/index.ts';
import { PROTOCOL_DEFINITIONS, termsOf } from '../sim/protocol/protocol-catalog.ts';
import { documentStampSchema } from './document-stamp.ts';
import { quoteForError, isJsonObject, rejectTrace, type JsonObject } from './read-lines.ts';
import { RUN_DATA_LIMITS, eventNumberSchema as count, nodeIdSchema } from './value-schemas.ts';
import {
  introductionSchema,
  lectureEndSchema,
  lectureSchema,
  authorSchema,
  bookmarkSchema,
  branchSchema,
  diskRecordFormatOf,
  diskRowSchema,
  notationSchema,
  runNotesSchema,
  submittedCodeSchema,
  storedConfigSchema,
  studentIdSchema,
  runSubjectSchema,
  titleSchema,
  traceJournalEntrySchema,
  validateWithSchema,
  storedStoryIdSchema,
} from './schema.ts';
import { upgradeTraceHeader } from './upgrade.ts';
import { FIRST_TRACE_FILE_VERSION, TRACE_FILE_VERSION, MAX_UNVERIFIED_EVENTS, TRACE_FORMAT, type TraceFile } from './version.ts';
import { findRunHeaderError } from '../sim/validate-input.ts';
import { hasStoryProtocol, withStoredStory } from './story-start.ts';

// Schemas for the lines of the current trace file version. The header is validated in parts so that errors name the exact field.

export const traceHeaderLineSchema = v.strictObject({
  format: v.literal(TRACE_FORMAT),
  version: count,
  engine: count,
  title: titleSchema,
  author: authorSchema,
  notes: runNotesSchema,
  notation: v.exactOptional(notationSchema),
  lecture: v.exactOptional(lectureSchema),
  lectureEnd: v.exactOptional(lectureEndSchema),
  privateNotes: v.exactOptional(runNotesSchema),
  submittedCode: v.exactOptional(submittedCodeSchema),
  introduction: v.exactOptional(introductionSchema),
  scripted: v.exactOptional(count),
  student: v.exactOptional(studentIdSchema),
  storyId: v.exactOptional(storedStoryIdSchema),
  subject: v.exactOptional(runSubjectSchema),
  document: v.exactOptional(documentStampSchema),
  seed: count,
  config: v.unknown(),
});
export const traceDiskLineSchema = v.strictObject({ type: v.literal('disk'), node: nodeIdSchema });
export const traceBookmarkLineSchema = v.strictObject({ type: v.literal('bookmark'), ...bookmarkSchema.entries });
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

interface PartialBranch {
  readonly branch: RunBranch;
  readonly journal: InputJournalEntry[];
  readonly digests: TraceDigest[];
  readonly bookmarks: Bookmark[];
}

/** Parses one file. Call `readLine` for each line, then `finish`. Both throw `TraceFormatError`. */
export class TraceReader {
  private header: TraceHeader | null = null;
  private readonly disks: DiskRow[][] = [];
  private readonly branches = new Map<number, PartialBranch>();
  private lines = 0;
  private inputs = 0;
  private bookmarks = 0;
  private current: number | null = null;

  readLine(line: JsonObject): void {
    this.lines++;
    if (this.header === null) return this.readHeader(line);
    if (this.current !== null) this.reject('found data after the end line; expected the end of the file.');
    switch (line['type']) {
      case 'disk':
        return this.readDisk(line);
      case 'row':
        return this.readRow(line);
      case 'branch':
        return this.readBranch(line);
      case 'bookmark':
        return this.readBookmark(line);
      case 'input':
        return this.readInput(line);
      case 'digest':
        return this.readDigest(line);
      case 'end':
        return this.readEnd(line);
      default:
        this.reject(`found type ${quoteJson(line['type'])}; expected disk, row, branch, bookmark, input, digest or end.`);
    }
  }

  /** Runs the checks that need all lines of the trace file. */
  finish(): TraceFile {
    if (this.header === null) rejectTrace('The file is empty; expected a Synod trace.');
    if (this.current === null) rejectTrace(`The file is truncated after line ${this.lines}; expected a line of type end.`);
    const { config, scripted, student, storyId, subject } = this.header;
    const error = findRunHeaderError({ config, disks: this.disks });
    if (error !== null) rejectTrace(error);
    const used = maxSessionsPerClient({ config, disks: this.disks });
    if (used > RUN_DATA_LIMITS.sessionsUsed)
      rejectTrace(
        `The disks: found session number ${formatInteger(used)} of a client; expected at most ${formatInteger(RUN_DATA_LIMITS.sessionsUsed)}, to leave numbers for new sessions.`,
      );
    const open = [...this.branches.values()];
    const inputs = open[0]?.journal.length ?? 0;
    if (scripted !== undefined && scripted > inputs)
      rejectTrace(
        `Line 1: found ${formatInteger(scripted)} scripted inputs; expected at most ${formatInteger(inputs)}, the number of inputs in the first branch.`,
      );
    const run: Run = {
      ...pickAnnotations({ ...this.header, bookmarks: open.flatMap((b) => b.bookmarks) }),
      header: {
        config,
        ...(this.disks.length === 0 ? {} : { disks: this.disks }),
        ...(scripted === undefined ? {} : { scripted }),
        ...(student !== undefined && { student }),
        ...(subject && { subject }),
      },
      branches: open.map((b) => b.branch),
      journal: new Map(open.map((b) => [b.branch.id, b.journal])),
      current: this.current,
    };
    return {
      run: { ...run, header: withStoredStory(run, storyId) },
      digests: new Map(open.filter((b) => b.digests.length > 0).map((b) => [b.branch.id, b.digests])),
    };
  }

  private reject(reason: string): never {
    rejectTrace(`Line ${this.lines}: ${reason}`);
  }

  private rejectIf(reason: string | null): void {
    if (reason !== null) this.reject(reason);
  }

  private parse<T>(schema: v.GenericSchema<unknown, T>, found: unknown): T {
    const parsed = validateWithSchema(schema, `Line ${this.lines}`, found);
    return parsed.ok ? parsed.value : rejectTrace(parsed.error);
  }

  private readHeader(line: JsonObject): void {
    const { format, version } = line;
    if (format !== TRACE_FORMAT)
      this.reject(
        `found format ${typeof format === 'string' ? quoteForError(format) : quoteJson(format)}; expected “${TRACE_FORMAT}”. This file is not a Synod trace.`,
      );
    if (typeof version === 'number' && version > TRACE_FILE_VERSION)
      this.reject(`found file version ${version}; expected at most ${TRACE_FILE_VERSION}. A newer Synod wrote this file.`);
    if (typeof version !== 'number' || !Number.isInteger(version) || version < FIRST_TRACE_FILE_VERSION)
      this.reject(`found file version ${quoteJson(version)}; expected ${FIRST_TRACE_FILE_VERSION} to ${TRACE_FILE_VERSION}.`);
    // The seed and the engine version move into the configuration.
    const { seed, engine, config: found, ...header } = this.parse(traceHeaderLineSchema, upgradeTraceHeader(version, line));
    const seeded = isJsonObject(found) ? { ...found, seed: Object.hasOwn(found, 'seed') ? 'a second time' : seed } : found;
    const config = { ...this.parse(v.object({ config: storedConfigSchema }), { config: seeded }).config, engine };
    if (!KNOWN_ENGINES.includes(engine)) {
      const cause = isOldEngine(engine) ? '' : ' A newer Synod made this run.';
      this.reject(`found a run of engine ${engine}; expected ${KNOWN_ENGINES[0]} to ${ENGINE_VERSION}.${cause}`);
    }
    this.rejectIf(unsupportedSwitchError(config));
    if (header.storyId && !hasStoryProtocol(header.storyId, config))
      this.reject(`found the story “${header.storyId}”; expected a story of ${termsOf(config).title}.`);
    this.header = { ...header, config };
  }

  private readDisk(line: JsonObject): void {
    const disk = this.parse(traceDiskLineSchema, line);
    const next = this.disks.length + 1;
    if (next > RUN_DATA_LIMITS.nodes || disk.node !== next)
      this.reject(
        `found the disk of ${spellNode(disk.node)}; expected ${next > RUN_DATA_LIMITS.nodes ? 'no further disk' : `that of ${spellNode(next)}`}.`,
      );
    this.disks.push([]);
  }

  private readRow({ type: _type, ...rest }: JsonObject): void {
    const rows = this.disks.at(-1) ?? this.reject('found a row; expected a line of type disk before it.');
    const row = this.parse(diskRowSchema, rest);
    const last = rows.at(-1)?.lsn ?? 0;
    if (row.lsn <= last) this.reject(`found record ${row.lsn} after record ${last}; expected a higher number.`);
    const { protocol } = this.header!.config;
    const { record } = row;
    if (record.type !== 'identity' && diskRecordFormatOf(record) !== PROTOCOL_DEFINITIONS.get(protocol).records)
      this.reject(`found a record of type ${record.type}; expected one that ${termsOf({ protocol }).title} writes.`);
    rows.push(row);
  }

  private readBranch({ type: _type, ...rest }: JsonObject): void {
    const b = this.parse(branchSchema, rest);
    if (this.branches.size >= MAX_BRANCHES) this.reject(`found too many branches; expected at most ${MAX_BRANCHES}.`);
    if (this.branches.has(b.id)) this.reject(`found branch ${b.id} a second time; expected it once.`);
    this.checkPlacement(b);
    this.branches.set(b.id, { branch: b, journal: [], digests: [], bookmarks: [] });
  }

  private checkPlacement(b: RunBranch): void {
    if (b.tip < b.forkEvent) this.reject(`found tip ${b.tip} below fork event ${b.forkEvent}; expected at least ${b.forkEvent}.`);
    if (b.parent === null) {
      if (this.branches.size === 0 && b.forkEvent === 0) return;
      this.reject('found a branch without a parent; expected a parent for every branch but the first, which begins at event 0.');
    }
    const parent = this.branches.get(b.parent) ?? this.reject(`found parent ${b.parent}; expected a branch that an earlier line defines.`);
    if (b.forkEvent > parent.branch.tip)
      this.reject(`found a fork at event ${b.forkEvent}; expected one up to ${parent.branch.tip}, the tip of branch ${b.parent}.`);
  }

  private readBookmark(line: JsonObject): void {
    const { type: _type, ...bookmark } = this.parse(traceBookmarkLineSchema, line);
    const { branch, bookmarks } = this.findBranch(bookmark.branch);
    if (++this.bookmarks > ANNOTATION_LIMITS.bookmarks)
      this.reject(`found too many bookmarks; expected at most ${ANNOTATION_LIMITS.bookmarks}.`);
    const first = branch.parent === null ? 0 : branch.forkEvent + 1; // A bookmark at the event where a branch forks belongs to the parent branch.
    if (bookmark.event < first || bookmark.event > branch.tip)
      this.reject(`found a bookmark at event ${bookmark.event}; expected one from ${first} to ${branch.tip}, of branch ${branch.id}.`);
    const last = bookmarks.at(-1);
    if (last !== undefined && compareBookmarkPositions(bookmark, last) <= 0)
      this.reject(`found a bookmark at event ${bookmark.event} after one at ${last.event}; expected a later one.`);
    bookmarks.push(bookmark);
  }

  private readInput({ type: _type, branch: id, ...rest }: JsonObject): void {
    const { branch, journal } = this.findBranch(id);
    if (++this.inputs > RUN_DATA_LIMITS.inputs)
      this.reject(`found too many inputs; expected at most ${formatInteger(RUN_DATA_LIMITS.inputs)}.`);
    const entry = this.parse(traceJournalEntrySchema, rest);
    const { event, at } = entry;
    if (event < branch.forkEvent || event >= branch.tip)
      this.reject(
        `found an input at event ${event}; expected one from ${branch.forkEvent} to ${branch.tip - 1}, the events of branch ${branch.id}.`,
      );
    const last = journal.at(-1);
    if (last !== undefined && event <= last.event) this.reject(`found event ${event} after event ${last.event}; expected a later one.`);
    if (last !== undefined && at < last.at) this.reject(`found time ${at} after time ${last.at}; expected a later one.`);
    journal.push(entry);
  }

  private readDigest(line: JsonObject): void {
    const { branch: id, event, digest } = this.parse(traceDigestLineSchema, line);
    const b = this.findBranch(id);
    const { branch, digests } = b;
    const last = digests.at(-1)?.event ?? -1;
    if (event <= last) this.reject(`found the digest of event ${event} after that of ${last}; expected a later one.`);
    if (event > branch.tip)
      this.reject(`found the digest of event ${event}; expected one up to ${branch.tip}, the tip of branch ${branch.id}.`);
    this.rejectIf(findDigestGap(b, event));
    digests.push({ event, digest: parseInt(digest, 16) });
  }

  private findBranch(id: unknown): PartialBranch {
    const found = typeof id === 'number' ? this.branches.get(id) : undefined;
    return found ?? this.reject(`found branch ${quoteJson(id)}; expected a branch that an earlier line defines.`);
  }

  private readEnd(line: JsonObject): void {
    const { current, lines } = this.parse(traceEndLineSchema, line);
    if (lines !== this.lines - 1)
      this.reject(`found ${this.lines - 1} lines before the end line; expected ${lines}. Part of the file is missing.`);
    if (!this.branches.has(current))
      this.reject(`found branch ${current} as the current one; expected a branch that an earlier line defines.`);
    for (const b of this.branches.values()) this.rejectIf(findDigestGap(b, b.branch.tip));
    this.current = current;
  }
}

const quoteJson = (value: unknown): string => quoteForError(JSON.stringify(value) ?? 'none');

// Returns an error if too many consecutive events have no digest, because opening the file must replay them.
function findDigestGap({ branch, digests }: PartialBranch, event: number): string | null {
  const from = digests.at(-1)?.event ?? branch.forkEvent;
  if (event - from <= MAX_UNVERIFIED_EVENTS) return null;
  return `found no digest of branch ${branch.id} between events ${from} and ${event}; expected one at least every ${formatInteger(MAX_UNVERIFIED_EVENTS)}.`;
}
