// The backup file: one JSON document with a checksum for each entry. docs/reference/files.md describes the format.
import * as v from 'valibot';
import { errorMessageOf, jsonChecksum, ok, errorResult, type Result } from '../../../base/index.ts';
import { parseJsonFile, type JsonLimits } from '../../../core/trace/parse-json-file.ts';
import { isValidContentItem } from '../../../ui/state/content/content-items.ts';
import type { NamedDraft } from '../../../ui/state/persistence/form-drafts.ts';
import { decodeText, decodeTextStart, describeInvalidText } from '../../../runtime/files/decode-text.ts';
import { parsePreferences, pickCrossTabPreferences, type StoredPreferences } from '../../../ui/state/persistence/preferences.ts';
import { lastViewedPositionSchema } from '../../../runtime/host/position-schema.ts';
import { siteOfRunId } from '../../../core/documents/run-ids.ts';
import type * as Conversion from '../../../ui/state/documents/migrations/convert-backup.ts';
import type { SiteWork } from './site-work.ts';

const FORMAT = 'synod-backup';
/** Version 3 adds the records of copies, the positions, and where and when the backup was made. */
const VERSION = 3;
/** Just below the longest string that Chromium can hold. */
export const MAX_BACKUP_BYTES = 500_000_000;
const SNIFF_BYTES = 1_000;

export interface BackupFileContents extends SiteWork {
  /** The unfinished input of forms. */
  readonly drafts: readonly NamedDraft[];
  readonly preferences: Partial<StoredPreferences>;
}

export interface ParsedBackup extends Omit<BackupFileContents, 'site'> {
  /** Null for a backup of version 1 or 2 that has no runs. */
  readonly site: string | null;
  /** Number of entries in the backup file that were skipped because they are damaged. */
  readonly damaged: number;
}

/** Writes the backup file as pure ASCII, so that a change of text encoding cannot corrupt it. */
export function writeBackup({ site, browser, savedAt, preferences, items, positions, drafts, runs }: BackupFileContents): Blob {
  const head = asciiJson({ format: FORMAT, version: VERSION, site, browser, savedAt, preferences }).slice(0, -1);
  const lists = Object.entries({ items, positions, drafts, runs }).flatMap(([name, values]) => [
    `,\n"${name}":[`,
    ...values.map((data, i) => `${i === 0 ? '' : ','}\n${asciiJson({ sum: jsonChecksum(data), data })}`),
    ']',
  ]);
  return new Blob([head, ...lists, '}\n'], { type: 'application/json' });
}

const asciiJson = (value: unknown): string =>
  JSON.stringify(value).replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);

const readBytes = async (file: Blob): Promise<Uint8Array> => new Uint8Array(await file.arrayBuffer());

/** Looks for the format name only at the start and end of the file. It may be at the end if a tool reordered the JSON keys. */
export async function isBackupFile(file: Blob): Promise<boolean> {
  const ends = decodeTextStart(await readBytes(new Blob([file.slice(0, SNIFF_BYTES), file.slice(SNIFF_BYTES).slice(-SNIFF_BYTES)]))) ?? '';
  return /^\s*\{[^]*"format"\s*:\s*"synod-backup"/.test(ends);
}

const HeaderSchema = v.object({ format: v.literal(FORMAT), version: v.number() });
const BodySchema = v.object({
  site: v.optional(v.string()),
  browser: v.optional(v.string()),
  savedAt: v.optional(v.pipe(v.number(), v.finite())),
  items: v.array(v.unknown()),
  positions: v.optional(v.array(v.unknown())),
  runs: v.array(v.unknown()),
  drafts: v.optional(v.array(v.unknown())),
  preferences: v.optional(v.unknown()),
});
const EntrySchema = v.object({ sum: v.string(), data: v.unknown() });
const ItemSchema = v.tuple([v.string(), v.unknown()]);
const PositionSchema = v.tuple([v.string(), lastViewedPositionSchema]);
const DraftSchema = v.tuple([v.string(), v.looseObject({})]);
const DAMAGED = 'The backup is incomplete or damaged. Copy or download it again.';

/** The records of Synod have more than 20 characters for each object or list, so only another file is that dense. */
const jsonLimitsOf = (text: string): JsonLimits => ({ depth: 100, containers: 1_000_000 + Math.floor(text.length / 10) });

export async function readBackup(file: Blob): Promise<Result<ParsedBackup>> {
  if (file.size > MAX_BACKUP_BYTES) return errorResult(`The backup is larger than the limit of ${MAX_BACKUP_BYTES / 1e6} MB.`);
  try {
    const text = decodeText(await readBytes(file));
    if (text === null) return errorResult(describeInvalidText('The backup'));
    const json = parseJsonFile(text, 'The backup', jsonLimitsOf(text));
    if (!json.ok) return json;
    const found = json.value;
    if (!v.is(HeaderSchema, found)) return errorResult(DAMAGED);
    if (found.version > VERSION) return errorResult('The backup was made by a newer version of Synod. Update Synod and try again.');
    if (!v.is(BodySchema, found)) return errorResult(DAMAGED);
    const { browser, savedAt, drafts: draftEntries = [], positions: positionEntries = [] } = found;
    const runs = intactData(found.runs);
    const saved = intactData(found.items).filter((item) => v.is(ItemSchema, item));
    const converted = found.version < VERSION ? await convertItems({ items: saved, runs }) : saved;
    const items = converted.filter(([key, value]) => isValidContentItem(key, value));
    const positions = intactData(positionEntries).filter((position) => v.is(PositionSchema, position));
    const drafts = intactData(draftEntries).filter((draft) => v.is(DraftSchema, draft));
    const entries = [found.runs, found.items, converted, positionEntries, draftEntries].flat().length;
    const damaged = entries - [runs, saved, items, positions, drafts].flat().length;
    const preferences = pickCrossTabPreferences(parsePreferences(found.preferences));
    return ok({ site: found.site ?? findSite(runs), browser, savedAt, runs, items, positions, drafts, preferences, damaged });
  } catch (error) {
    return errorResult(`The backup could not be read. ${errorMessageOf(error)}`);
  }
}

const convertItems: typeof Conversion.convertBackupItems = async (backup) =>
  (await import('../../../ui/state/documents/migrations/convert-backup.ts')).convertBackupItems(backup);

const findSite = (runs: readonly unknown[]): string | null =>
  runs.flatMap((run) => (v.is(v.object({ id: v.string() }), run) && siteOfRunId(run.id)) || [])[0] ?? null;

const intactData = (entries: readonly unknown[]): unknown[] =>
  entries.flatMap((entry) => (v.is(EntrySchema, entry) && entry.sum === jsonChecksum(entry.data) ? [entry.data] : []));
