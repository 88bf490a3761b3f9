// Reads student submissions from files, folders and archives, for the page and the CLI. Every file yields either its text or an error
// message.
import { grouped } from '../../../base/units.ts';
import { binaryKindOf } from '../../../ui/state/file-text.ts';
import { authorOf, EXPECTED_RUN, readContent, unusable, type Content } from './hand-in-content.ts';
import { findOwners, type Owner, type PathPart } from './hand-in-owners.ts';
import { HEAD_BYTES, isZip, openZip, type ByteSource } from './zip-reader.ts';

export interface BroughtFile {
  /** File path, including folders. */
  readonly path: string;
  readonly source: ByteSource;
  /** How many leading folders of `path` lie above the file or folder that the teacher selected. */
  readonly parentFolders?: number;
}

export interface HandIn extends Content, Owner {
  /** File path. An archive appears in the path like a folder. */
  readonly path: string;
  readonly size: number;
  readonly inArchive: boolean;
  /** The index of the input file that contained this file. */
  readonly inputIndex: number;
}

const MB = 1_000_000;
export const HAND_IN_LIMITS = {
  files: 50_000,
  archiveDepth: 3,
  fileBytes: 64 * MB,
  /** Size limit for a nested archive, which is decompressed into memory. */
  innerArchiveBytes: 1_000 * MB,
  /** Limit on the total text of all runs, which stays in memory. */
  textBytes: 300 * MB,
  /** Bounds the time spent on files that are read completely. */
  readBytes: 8_000 * MB,
};
const MAX_PATH_PARTS = 40;

/**
 * Matches files added by an operating system. `index.html` is handled separately: platforms add one, but it may also be a student's only
 * file.
 */
const SYSTEM_FILE = /(^|[/\\])(__MACOSX[/\\].*|\.[^/\\]*|~\$[^/\\]*|Thumbs\.db|desktop\.ini)$/i;

export const splitPath = (path: string): readonly string[] => path.split(/[/\\]/).filter((name) => name !== '' && name !== '.');

/** Returns the files sorted by path. */
export async function readHandIns(brought: readonly BroughtFile[], limits = HAND_IN_LIMITS): Promise<readonly HandIn[]> {
  const reader = new ClassReader(limits);
  for (const [inputIndex, { path, source, parentFolders }] of brought.entries())
    await reader.read({ path, parts: partsOf(path, parentFolders), inputIndex, depth: 0 }, source);
  const { found } = reader;
  const owners = findOwners(
    found.map((file) => ({ parts: file.parts, author: authorOf(file), isSystem: file.kind === 'system' && SYSTEM_FILE.test(file.path) })),
  );
  return found
    .map(({ parts: _, depth, ...file }, i): HandIn => ({ ...file, ...owners[i]!, inArchive: depth > 0 }))
    .sort((a, b) => (a.path < b.path ? -1 : a.path > b.path ? 1 : 0));
}

function partsOf(path: string, parentFolders = 0): readonly PathPart[] {
  const names = splitPath(path);
  const folders = names.slice(0, -1).map((name, i): PathPart => ({ name, kind: i < parentFolders ? 'parent' : 'folder' }));
  return [...folders.slice(0, MAX_PATH_PARTS), { name: names.at(-1) ?? path, kind: 'file' }];
}

interface Location {
  readonly path: string;
  readonly parts: readonly PathPart[];
  readonly inputIndex: number;
  /** Number of archives that enclose the file. */
  readonly depth: number;
}

class ClassReader {
  readonly found: (Location & Content & { readonly size: number })[] = [];
  private readonly limits: typeof HAND_IN_LIMITS;
  private readonly used = { files: 0, textBytes: 0, readBytes: 0 };

  constructor(limits: typeof HAND_IN_LIMITS) {
    this.limits = limits;
  }

  async read(location: Location, source: ByteSource): Promise<void> {
    const { name } = location.parts.at(-1)!;
    const contents = await this.contentsOf(location, name, source).catch((error: unknown) => {
      const message = error instanceof Error ? error.message : String(error);
      return [location.depth > 0 ? damaged(name) : unusable(`${name} cannot be read: ${message.replace(/\.$/, '')}.`)];
    });
    for (const content of contents) {
      const isSystem = content.kind === 'unusable' && (name === 'index.html' || SYSTEM_FILE.test(location.path));
      const system: Content = { kind: 'system', text: null, refusal: `${name} is a system or index file, not a run.` };
      this.found.push({ ...location, size: source.size, ...(isSystem ? system : content) });
    }
  }

  private async contentsOf(location: Location, name: string, source: ByteSource): Promise<readonly Content[]> {
    const head = await source.read(0, HEAD_BYTES);
    if (isZip(head)) return this.readArchive(location, name, source);
    const binaryKind = binaryKindOf(head);
    if (binaryKind !== null) return [unusable(`${name} is ${binaryKind}; ${EXPECTED_RUN}`)];
    const refusal = this.checkSize(name, source.size, this.limits.fileBytes);
    if (refusal !== null) return [refusal];
    const contents = readContent(source.size <= HEAD_BYTES ? head : await source.read(0, source.size), name);
    return contents.map((content) =>
      this.reserve('textBytes', content.text?.length ?? 0) ? content : overLimit(name, `${megabytes(this.limits.textBytes)} of runs`),
    );
  }

  /** Adds the archive's files to `found`, or returns an error if the archive cannot be opened. */
  private async readArchive({ path, parts, inputIndex, depth }: Location, name: string, source: ByteSource): Promise<readonly Content[]> {
    if (depth === this.limits.archiveDepth) return [unusable(`${name} is nested inside ${depth} other archives. Unpack it first.`)];
    const refusal = depth === 0 ? null : this.checkSize(name, source.size, this.limits.innerArchiveBytes);
    if (refusal !== null) return [refusal];
    const archive = await openZip(source).catch(() => null);
    if (archive === null) return [damaged(name)];
    const { paths } = archive;
    if (paths.length === 0) return [unusable(`${name} is an empty archive; expected hand-ins in it.`)];
    if (isOfficeDocument(name, paths)) return [unusable(`${name} is an Office document; ${EXPECTED_RUN}`)];
    if (!this.reserve('files', paths.length)) return [overLimit(name, `${grouped(this.limits.files)} files`)];
    const outer = parts.with(-1, { name, kind: 'archive' });
    for (const file of archive.files())
      await this.read(
        { path: `${path}/${file.path}`, parts: [...outer, ...partsOf(file.path)], inputIndex, depth: depth + 1 },
        file.source,
      );
    return [];
  }

  private checkSize(name: string, size: number, maxBytes: number): Content | null {
    if (size > maxBytes) return unusable(`${name} is larger than the limit of ${megabytes(maxBytes)}.`);
    return this.reserve('readBytes', size) ? null : overLimit(name, `${megabytes(this.limits.readBytes)} of unpacked files`);
  }

  private reserve(budget: keyof ClassReader['used'], amount: number): boolean {
    if (this.used[budget] + amount > this.limits[budget]) return false;
    this.used[budget] += amount;
    return true;
  }
}

/** Office documents are ZIP archives with a manifest. */
const isOfficeDocument = (name: string, paths: readonly string[]): boolean =>
  !/\.zip$/i.test(name) && (paths.includes('[Content_Types].xml') || paths.includes('mimetype'));

const megabytes = (bytes: number): string => `${grouped(bytes / MB)} MB`;
const damaged = (name: string): Content =>
  unusable(`${name} cannot be unpacked: it is damaged, incomplete, password-protected or compressed with an unsupported method.`);
const overLimit = (name: string, limit: string): Content =>
  unusable(`${name} exceeds the limit of ${limit} per class. Grade it separately.`);
