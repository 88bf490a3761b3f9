// Reads student submissions from files, folders and archives, for the page and the CLI. Every file yields either its text or an error
// message.
import { errorMessageOf, formatInteger } from '../../../../base/index.ts';
import { decodeTextStart } from '../../../../runtime/files/decode-text.ts';
import { isZip } from '../../../../runtime/files/zip-format.ts';
import {
  submissionAuthorOf,
  EXPECTED_SUBMISSION_MESSAGE,
  readSubmissionContent,
  makeUnusableSubmission,
  refuseInvalidText,
  type SubmissionContent,
} from './submission-content.ts';
import { findSubmissionOwners, type SubmissionOwner, type SubmissionPathSegment } from './submission-owners.ts';
import { FILE_HEADER_BYTES, openZip, type ByteSource } from './zip-reader.ts';

export interface SubmissionInputFile {
  /** File path, including folders. */
  readonly path: string;
  readonly source: ByteSource;
  /** Number of leading folders in `path` that are ancestors of the file or folder selected for upload. */
  readonly parentFolders?: number;
}

export interface SubmissionFile extends SubmissionContent, SubmissionOwner {
  /** File path. An archive appears in the path like a folder. */
  readonly path: string;
  readonly size: number;
  readonly inArchive: boolean;
  /** The index of the input file that contained this file. */
  readonly inputIndex: number;
}

const MB = 1_000_000;
export const SUBMISSION_LIMITS = {
  files: 50_000,
  archiveDepth: 3,
  fileBytes: 64 * MB,
  /** Size limit for a nested archive, which is decompressed into memory. */
  innerArchiveBytes: 1_000 * MB,
  /** Limit on the total text of all runs, which stays in memory. */
  textBytes: 300 * MB,
  /** Limit on the total size of fully read files, which bounds the import time. */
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
export async function readSubmissions(
  inputFiles: readonly SubmissionInputFile[],
  limits = SUBMISSION_LIMITS,
): Promise<readonly SubmissionFile[]> {
  const reader = new SubmissionReader(limits);
  for (const [inputIndex, { path, source, parentFolders }] of inputFiles.entries())
    await reader.read({ path, parts: partsOf(path, parentFolders), inputIndex, depth: 0 }, source);
  const { found } = reader;
  const owners = findSubmissionOwners(
    found.map((file) => ({
      parts: file.parts,
      author: submissionAuthorOf(file),
      isSystem: file.kind === 'system' && SYSTEM_FILE.test(file.path),
    })),
  );
  return found
    .map(({ parts: _, depth, ...file }, i): SubmissionFile => ({ ...file, ...owners[i]!, inArchive: depth > 0 }))
    .sort((a, b) => (a.path < b.path ? -1 : a.path > b.path ? 1 : 0));
}

function partsOf(path: string, parentFolders = 0): readonly SubmissionPathSegment[] {
  const names = splitPath(path);
  const folders = names.slice(0, -1).map((name, i): SubmissionPathSegment => ({ name, kind: i < parentFolders ? 'parent' : 'folder' }));
  return [...folders.slice(0, MAX_PATH_PARTS), { name: names.at(-1) ?? path, kind: 'file' }];
}

interface FileLocation {
  readonly path: string;
  readonly parts: readonly SubmissionPathSegment[];
  readonly inputIndex: number;
  /** Number of archives that enclose the file. */
  readonly depth: number;
}

class SubmissionReader {
  readonly found: (FileLocation & SubmissionContent & { readonly size: number })[] = [];
  private readonly limits: typeof SUBMISSION_LIMITS;
  private readonly used = { files: 0, textBytes: 0, readBytes: 0 };

  constructor(limits: typeof SUBMISSION_LIMITS) {
    this.limits = limits;
  }

  async read(location: FileLocation, source: ByteSource): Promise<void> {
    const { name } = location.parts.at(-1)!;
    const describeFailure = (error: unknown): string => `${name} cannot be read: ${errorMessageOf(error).replace(/\.$/, '')}.`;
    const contents = await this.contentsOf(location, name, source).catch((error: unknown) => [
      location.depth > 0 ? damagedFileError(name) : makeUnusableSubmission(describeFailure(error)),
    ]);
    for (const content of contents) {
      const isSystem = content.kind === 'unusable' && (name === 'index.html' || SYSTEM_FILE.test(location.path));
      const system: SubmissionContent = { kind: 'system', text: null, refusal: `${name} is a system or index file, not a run.` };
      this.found.push({ ...location, size: source.size, ...(isSystem ? system : content) });
    }
  }

  private async contentsOf(location: FileLocation, name: string, source: ByteSource): Promise<readonly SubmissionContent[]> {
    const head = await source.read(0, FILE_HEADER_BYTES);
    if (isZip(head)) return this.readArchive(location, name, source);
    if (decodeTextStart(head) === null) return [refuseInvalidText(name)];
    const sizeError = this.checkSize(name, source.size, this.limits.fileBytes);
    if (sizeError !== null) return [sizeError];
    const contents = readSubmissionContent(source.size <= FILE_HEADER_BYTES ? head : await source.read(0, source.size), name);
    const overLimit = overLimitError(name, `${formatMegabytes(this.limits.textBytes)} of runs`);
    return contents.map((content) => (this.reserve('textBytes', content.text?.length ?? 0) ? content : overLimit));
  }

  /** Adds the archive's files to `found`, or returns an error if the archive cannot be opened. */
  private async readArchive(location: FileLocation, name: string, source: ByteSource): Promise<readonly SubmissionContent[]> {
    const { path, parts, inputIndex, depth } = location;
    if (depth === this.limits.archiveDepth)
      return [makeUnusableSubmission(`${name} is nested inside ${depth} other archives. Unpack it first.`)];
    const sizeError = depth === 0 ? null : this.checkSize(name, source.size, this.limits.innerArchiveBytes);
    if (sizeError !== null) return [sizeError];
    const archive = await openZip(source).catch(() => null);
    if (archive === null) return [damagedFileError(name)];
    const { paths } = archive;
    if (paths.length === 0) return [makeUnusableSubmission(`${name} is an empty archive; expected submissions in it.`)];
    if (isOfficeDocument(name, paths)) return [makeUnusableSubmission(`${name} is an Office document; ${EXPECTED_SUBMISSION_MESSAGE}`)];
    if (!this.reserve('files', paths.length)) return [overLimitError(name, `${formatInteger(this.limits.files)} files`)];
    const outer = parts.with(-1, { name, kind: 'archive' });
    for (const file of archive.files())
      await this.read(
        { path: `${path}/${file.path}`, parts: [...outer, ...partsOf(file.path)], inputIndex, depth: depth + 1 },
        file.source,
      );
    return [];
  }

  private checkSize(name: string, size: number, maxBytes: number): SubmissionContent | null {
    if (size > maxBytes) return makeUnusableSubmission(`${name} is larger than the limit of ${formatMegabytes(maxBytes)}.`);
    return this.reserve('readBytes', size) ? null : overLimitError(name, `${formatMegabytes(this.limits.readBytes)} of unpacked files`);
  }

  private reserve(budget: keyof SubmissionReader['used'], amount: number): boolean {
    if (this.used[budget] + amount > this.limits[budget]) return false;
    this.used[budget] += amount;
    return true;
  }
}

/** Office documents are ZIP archives with a manifest. */
const isOfficeDocument = (name: string, paths: readonly string[]): boolean =>
  !/\.zip$/i.test(name) && (paths.includes('[Content_Types].xml') || paths.includes('mimetype'));

const formatMegabytes = (bytes: number): string => `${formatInteger(bytes / MB)} MB`;
const damagedFileError = (name: string): SubmissionContent =>
  makeUnusableSubmission(
    `${name} cannot be unpacked: it is damaged, incomplete, password-protected or compressed with an unsupported method.`,
  );
const overLimitError = (name: string, limit: string): SubmissionContent =>
  makeUnusableSubmission(`${name} exceeds the limit of ${limit} per class. Grade it separately.`);
