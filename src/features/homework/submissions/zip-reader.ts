// Reads a ZIP archive one entry at a time, so that memory use does not depend on the size of the archive.
import { unzipRaw, type ZipEntry } from 'unzipit';
import { decodeZipName, guessZipNameEncoding } from './zip-names.ts';

/** Random access to a file's bytes. A read past the end returns fewer bytes. */
export interface ByteSource {
  readonly size: number;
  readonly read: (offset: number, length: number) => Promise<Uint8Array<ArrayBuffer>>;
}

export const blobSource = (blob: Blob): ByteSource => ({
  size: blob.size,
  read: async (offset, length) => new Uint8Array(await blob.slice(offset, offset + length).arrayBuffer()),
});

interface ZipArchiveEntry {
  /** The path inside the archive, with forward slashes. */
  readonly path: string;
  readonly source: ByteSource;
}

/** Reading up to this many bytes from the start of a large entry does not decompress the rest. */
export const FILE_HEADER_BYTES = 4_096;
const SMALL_ENTRY_BYTES = 65_536;
const MAX_HINT_FILES = 40;

export const isZip = ([p, k, record]: Uint8Array): boolean => p === 0x50 && k === 0x4b && (record === 3 || record === 5);

export interface ZipArchive {
  readonly paths: readonly string[];
  /** Creates each ZIP entry's reader on demand, so that its decompressed bytes are freed when iteration moves on. */
  readonly files: () => Iterable<ZipArchiveEntry>;
}

/** Entries with the same name are all kept. @throws if the archive's directory is damaged */
export async function openZip(source: ByteSource): Promise<ZipArchive> {
  const length = await lengthWithoutPadding(source);
  const { entries } = await unzipRaw({ getLength: () => Promise.resolve(length), read: source.read });
  const names = await decodeNames(entries);
  const files = entries
    .map((entry, i) => ({ entry, path: names[i]!.replaceAll('\\', '/') }))
    .filter(({ entry, path }) => entry.size > 0 || !path.endsWith('/'));
  return {
    paths: files.map(({ path }) => path),
    *files() {
      for (const { entry, path } of files) yield { path, source: entrySource(entry) };
    },
  };
}

const END_RECORD = { signature: 0x06054b50, bytes: 22, commentLengthAt: 20, maxCommentBytes: 0xffff } as const;

/** Some downloads have stray bytes after the archive's end record, which unzipit rejects. */
async function lengthWithoutPadding({ size, read }: ByteSource): Promise<number> {
  const start = Math.max(0, size - END_RECORD.bytes - END_RECORD.maxCommentBytes);
  const tail = await read(start, size - start);
  const view = new DataView(tail.buffer, tail.byteOffset, tail.length);
  for (let at = tail.length - END_RECORD.bytes; at >= 0; at--)
    if (view.getUint32(at, true) === END_RECORD.signature)
      return Math.min(size, start + at + END_RECORD.bytes + view.getUint16(at + END_RECORD.commentLengthAt, true));
  return size;
}

async function decodeNames(entries: readonly ZipEntry[]): Promise<readonly string[]> {
  const names = entries.map((entry) => unicodePath(entry) ?? decodeZipName(entry.nameBytes, 'utf-8'));
  const legacy = entries.filter((_, i) => names[i] === null);
  const heads = await Promise.all(legacy.slice(0, MAX_HINT_FILES).map((entry) => readHead(entry).catch(() => new Uint8Array())));
  const hints = heads.map((head) => new TextDecoder().decode(head)).filter((text) => text.startsWith('{'));
  const legacyNames = legacy.map((entry) => entry.nameBytes);
  const encoding = guessZipNameEncoding(legacyNames, hints.join('\n'));
  return entries.map((entry, i) => names[i] ?? decodeZipName(entry.nameBytes, encoding)!);
}

/** The Unicode Path extra field (0x7075). unzipit parses the field but has no public accessor for it. */
const unicodePath = (entry: ZipEntry): string | undefined => (entry['_rawEntry'] as { readonly fileName?: string }).fileName;

function entrySource(entry: ZipEntry): ByteSource {
  let content: Promise<ArrayBuffer> | undefined;
  return {
    size: entry.size,
    async read(offset, length) {
      const headOnly = content === undefined && entry.size > SMALL_ENTRY_BYTES && offset + length <= FILE_HEADER_BYTES;
      const bytes = headOnly ? await readHead(entry) : new Uint8Array(await (content ??= entry.arrayBuffer()));
      return bytes.subarray(offset, offset + length);
    },
  };
}

async function readHead(entry: ZipEntry): Promise<Uint8Array<ArrayBuffer>> {
  const reader = (await entry.stream({ chunkSize: FILE_HEADER_BYTES })).getReader();
  const { value } = await reader.read();
  await reader.cancel();
  return new Uint8Array(value ?? []);
}
