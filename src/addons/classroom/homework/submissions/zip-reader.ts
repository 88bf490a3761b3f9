// Reads a ZIP archive one entry at a time, so that memory use does not depend on the size of the archive.
import { unzipRaw, type ZipEntry } from 'unzipit';
import { decodeStrictly } from '../../../../base/decode-strictly.ts';

/** Random access to a file's bytes. A read past the end returns fewer bytes. */
export interface ByteSource {
  readonly size: number;
  readonly read: (offset: number, length: number) => Promise<Uint8Array<ArrayBuffer>>;
}

export const blobSource = (blob: Blob): ByteSource => ({
  size: blob.size,
  read: async (offset, length) => new Uint8Array(await blob.slice(offset, offset + length).arrayBuffer()),
});

/** Reading up to this many bytes from the start of a large entry does not decompress the rest. */
export const FILE_HEADER_BYTES = 4_096;
const SMALL_ENTRY_BYTES = 65_536;
const BACKSLASH = 0x5c;

export interface ZipArchive {
  /** The paths inside the archive, with forward slashes. */
  readonly paths: readonly string[];
  /** Creates each ZIP entry's reader on demand, so that its decompressed bytes are freed when iteration moves on. */
  readonly files: () => Iterable<{ readonly path: string; readonly source: ByteSource }>;
}

/** Entries with the same name are all kept. @throws if the archive's directory is damaged */
export async function openZip(source: ByteSource): Promise<ZipArchive> {
  const length = await lengthWithoutPadding(source);
  const { entries } = await unzipRaw({ getLength: () => Promise.resolve(length), read: source.read });
  const files = entries
    .map((entry) => ({ entry, path: decodeName(entry).replaceAll('\\', '/') }))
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

/**
 * An archive does not record the code page of a name that is not UTF-8. Escaping its bytes keeps different students apart. In such a name,
 * a backslash can be the second byte of a character.
 */
const decodeName = (entry: ZipEntry): string =>
  unicodePath(entry) ??
  decodeStrictly(entry.nameBytes) ??
  Array.from(entry.nameBytes, (byte) =>
    byte < 0x80 && byte !== BACKSLASH ? String.fromCharCode(byte) : `%${byte.toString(16).toUpperCase()}`,
  ).join('');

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
