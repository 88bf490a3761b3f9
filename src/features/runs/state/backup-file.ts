// The backup file: one JSON document with a checksum for each entry. docs/reference/browser-storage.md describes the format.
import * as v from 'valibot';
import { jsonChecksum, ok, errorResult, type Result } from '../../../base/index.ts';
import { parseJsonFile, type JsonLimits } from '../../../core/trace/parse-json-file.ts';
import { isValidContentItem } from '../../../ui/state/content/content-items.ts';
import type { NamedDraft } from '../../../ui/state/persistence/form-drafts.ts';
import { decodeText, decodeTextStart, describeInvalidText } from '../../../runtime/files/decode-text.ts';
import { parsePreferences, pickCrossTabPreferences, type StoredPreferences } from '../../../ui/state/persistence/preferences.ts';

const FORMAT = 'synod-backup';
/** Version 3 can have the annotations of trace version 10. */
const VERSION = 3;
/** Just below the longest string that Chromium can hold. */
export const MAX_BACKUP_BYTES = 500_000_000;
const SNIFF_BYTES = 1_000;

export interface BackupFileContents {
  /** Run records in the format of runtime/storage/run-backup.ts, which validates them. */
  readonly runs: readonly unknown[];
  readonly items: readonly (readonly [key: string, value: unknown])[];
  /** The unfinished input of forms. A file without the field has none. */
  readonly drafts?: readonly NamedDraft[];
  readonly preferences: Partial<StoredPreferences>;
}

export interface ParsedBackup extends Required<BackupFileContents> {
  /** Number of entries in the backup file that were skipped because they are damaged. */
  readonly damaged: number;
}

/** Writes the backup file as pure ASCII, so that a change of text encoding cannot corrupt it. */
export function writeBackup({ runs, items, drafts = [], preferences }: BackupFileContents): Blob {
  const entries = (values: readonly unknown[]): string[] =>
    values.map((data, i) => `${i === 0 ? '' : ','}\n${asciiJson({ sum: jsonChecksum(data), data })}`);
  const head = `{"format":"${FORMAT}","version":${VERSION},"preferences":${asciiJson(preferences)},`;
  return new Blob(
    [head, '\n"items":[', ...entries(items), '],\n"drafts":[', ...entries(drafts), '],\n"runs":[', ...entries(runs), ']}\n'],
    { type: 'application/json' },
  );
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
  items: v.array(v.unknown()),
  runs: v.array(v.unknown()),
  drafts: v.optional(v.array(v.unknown())),
  preferences: v.optional(v.unknown()),
});
const EntrySchema = v.object({ sum: v.string(), data: v.unknown() });
const ItemSchema = v.tuple([v.string(), v.unknown()]);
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
    const runs = intactData(found.runs);
    const items = intactData(found.items).filter(
      (item): item is [string, unknown] => v.is(ItemSchema, item) && isValidContentItem(item[0], item[1]),
    );
    const { drafts: draftEntries = [] } = found;
    const drafts = intactData(draftEntries).filter((draft) => v.is(DraftSchema, draft));
    const damaged = found.runs.length + found.items.length + draftEntries.length - runs.length - items.length - drafts.length;
    return ok({ runs, items, drafts, preferences: pickCrossTabPreferences(parsePreferences(found.preferences)), damaged });
  } catch {
    return errorResult(DAMAGED);
  }
}

const intactData = (entries: readonly unknown[]): unknown[] =>
  entries.flatMap((entry) => (v.is(EntrySchema, entry) && entry.sum === jsonChecksum(entry.data) ? [entry.data] : []));
