// Decides which student each file belongs to: by the platform's ID, or else by a folder that holds one student's work.
// When in doubt a file gets no owner, because a file without an owner has its own row and cannot be merged with another student's.
import { appendAt } from '../../../../base/index.ts';
import {
  findBlackboardTitles,
  parseCanvasLmsFileName,
  parseLmsFileName,
  withBlackboardLogin,
  type ParsedSubmissionName,
} from './submission-names.ts';
import { nameWordsOf } from '../model/student-id.ts';

export interface SubmissionPathSegment {
  readonly name: string;
  /** The kind `parent` marks a folder that contains the file or folder that the teacher selected for upload. */
  readonly kind: 'parent' | 'folder' | 'archive' | 'file';
}

export interface SubmissionFileLocation {
  readonly parts: readonly SubmissionPathSegment[];
  /** The author name recorded in the file, or null if the file is neither a trace nor lesson answers. */
  readonly author: string | null;
  readonly isSystem: boolean;
}

export interface SubmissionOwner {
  /** The student's name, or '' if the path does not identify a student. */
  readonly student: string;
  /** The student's ID on the learning platform, or ''. */
  readonly studentId: string;
  /** Identifies the student who submitted the file; '' if the student is unknown. */
  readonly studentKey: string;
  /** Blackboard only: the logins that the file name may contain, longest first. `studentId` is '' unless one of them is certain. */
  readonly possibleLogins?: readonly string[];
  readonly late: boolean;
}

export const UNKNOWN_SUBMISSION_OWNER: SubmissionOwner = { student: '', studentId: '', studentKey: '', late: false };

interface TreeNode extends SubmissionPathSegment {
  readonly path: string;
  readonly children: Map<string, TreeNode>;
  readonly files: SubmissionFileLocation[];
  /** True if several students have a folder with this name, such as `part1`. */
  hasSharedName?: boolean;
}

/** Generic file and folder names, which identify no student. Excludes Gradescope's per-student `submission_4711`. */
const GENERIC_NAME =
  /^(?!submission_\d{3})(late|on.?time|(re)?submissions?|hand.?ins?|homework|hw|assignment|section|class|tutorial|seminar|lab|src|code|docs?|reports?|runs?|files|images|screenshots|solutions?)([ _-]*\d+|[ _-]+[a-z])?$/i;

/** Returns the student who submitted each file, in the order of `files`. */
export function findSubmissionOwners(files: readonly SubmissionFileLocation[]): readonly SubmissionOwner[] {
  const owners = new Map<SubmissionFileLocation, SubmissionOwner>();
  const visit = (folder: TreeNode, isSelection: boolean): void => {
    const context = contextOf(folder, isSelection);
    for (const node of folder.children.values()) {
      // Skip macOS metadata entries, which repeat the students' file names.
      if (node.name === '__MACOSX' || node.name.startsWith('._')) continue;
      const owner = platformOwner(node, context) ?? canvasOwner(node, context) ?? folderOwner(node, context);
      if (owner === null) visit(node, node.kind === 'parent');
      else for (const file of node.files) owners.set(file, owner);
    }
  };
  const root = buildTree(files);
  markSharedNames(root);
  visit(root, true);
  return files.map((file) => owners.get(file) ?? UNKNOWN_SUBMISSION_OWNER);
}

function buildTree(files: readonly SubmissionFileLocation[]): TreeNode {
  const root: TreeNode = { name: '', kind: 'parent', path: '', children: new Map(), files: [...files] };
  for (const file of files) {
    let node = root;
    for (const part of file.parts) {
      const key = `${part.kind}/${part.name}`;
      const child: TreeNode = node.children.get(key) ?? { ...part, path: `${node.path}/${part.name}`, children: new Map(), files: [] };
      node.children.set(key, child);
      child.files.push(file);
      node = child;
    }
  }
  return root;
}

function markSharedNames(root: TreeNode): void {
  const foldersByName = new Map<string, TreeNode[]>();
  const collect = (node: TreeNode): void => {
    if (mayNameStudent(node)) appendAt(foldersByName, displayName(node), node);
    node.children.forEach(collect);
  };
  collect(root);
  for (const folders of foldersByName.values())
    if (folders.length > 1 && hasSeveralNamedAuthors(folders.flatMap(({ files }) => files)) && !folders.some(isNamedAfterAuthor))
      for (const folder of folders) folder.hasSharedName = true;
}

interface FolderContext {
  readonly path: string;
  /** True if this folder's entries are the top-level files and folders that the teacher selected. */
  readonly isSelection: boolean;
  readonly hasSeveralEntries: boolean;
  /** True if at least half of the subfolders hold several students, so all subfolders are probably course sections. */
  readonly hasSections: boolean;
  readonly blackboardTitles: ReadonlySet<string>;
  readonly hasSeveralCanvasIds: boolean;
  /** Distinct IDs in Canvas LMS file names do not prove distinct students: `cs_451_2026_a.zip` and `cs_452_2026_a.zip` also match. */
  readonly hasSeveralCanvasNames: boolean;
  readonly hasCanvasFile: boolean;
  readonly canvasFilesHaveSeveralAuthors: boolean;
}

/** Returns facts that help to interpret the names in a folder. `isSelection` is true if its entries are those that the teacher selected. */
function contextOf(folder: TreeNode, isSelection: boolean): FolderContext {
  const entries = entriesOf(folder);
  const canvasFiles = entries.filter((entry) => entry.kind === 'file' && canvasNameOf(entry) !== null);
  const subfolders = entries.filter(mayNameStudent);
  const sections = subfolders.filter((entry) => !isNamedAfterAuthor(entry) && containsClass(entry));
  // An assignment file or a README next to the class's folder must not cause that folder to be treated as one student's.
  const mayBeSubmission = ({ kind, files }: TreeNode): boolean =>
    isSelection ? kind === 'folder' : kind !== 'file' || files.some(({ author }) => author !== null);
  return {
    path: folder.path,
    hasSections: 2 * sections.length >= subfolders.length,
    isSelection,
    hasSeveralEntries: entries.filter(mayBeSubmission).length > 1,
    blackboardTitles: findBlackboardTitles(entries.flatMap((entry) => parseLmsFileName(entry.name) ?? [])),
    hasSeveralCanvasIds: isCanvasDownload(folder),
    hasSeveralCanvasNames: new Set(entries.flatMap((entry) => canvasNameOf(entry)?.name ?? [])).size > 1,
    hasCanvasFile: canvasFiles.length > 0,
    canvasFilesHaveSeveralAuthors: hasSeveralAuthors(canvasFiles.flatMap((entry) => entry.files)),
  };
}

const ownerFrom = ({ name, id, key, late, possibleLogins }: ParsedSubmissionName, scope = ''): SubmissionOwner => ({
  student: name,
  studentId: id,
  studentKey: scope + key,
  ...(possibleLogins !== undefined && { possibleLogins }),
  late,
});

function platformOwner(node: TreeNode, { blackboardTitles }: FolderContext): SubmissionOwner | null {
  const parsed = parseLmsFileName(node.name);
  // Exclude course folders such as `451 - Distributed Systems - 2026-03-01`, which look like Brightspace submission names.
  const isCourse = /^\d+ - /.test(node.name) && (node.kind === 'parent' || containsClass(node));
  return parsed === null || isCourse ? null : ownerFrom(withBlackboardLogin(parsed, blackboardTitles));
}

function canvasOwner(node: TreeNode, context: FolderContext): SubmissionOwner | null {
  const parsed = canvasNameOf(node);
  if (parsed === null) return null;
  const { hasSeveralCanvasIds, hasSeveralCanvasNames, hasCanvasFile, canvasFilesHaveSeveralAuthors, isSelection, path } = context;
  const isInDownload = !isSelection && (hasCanvasFile || (hasSeveralCanvasNames && !hasSeveralNamedAuthors(node.files)));
  // Canvas LMS lowercases student names, so `Screenshot_2026_03_01.png` is not a Canvas file name.
  const isStudent =
    node.kind === 'file'
      ? hasSeveralCanvasIds || (!canvasFilesHaveSeveralAuthors && !/^\p{Lu}/u.test(parsed.name))
      : (isInDownload && !containsDownload(node)) || ((hasSeveralCanvasIds || hasCanvasFile) && !containsClass(node));
  return isStudent ? ownerFrom(parsed, `${path}/`) : null;
}

function folderOwner(node: TreeNode, { isSelection, hasSeveralEntries, hasSections }: FolderContext): SubmissionOwner | null {
  if (!mayNameStudent(node) || (node.kind === 'archive' && isSelection) || entriesOf(node).length === 0) return null;
  const isStudent = isNamedAfterAuthor(node)
    ? hasSeveralEntries || !containsClass(node)
    : hasSeveralEntries &&
      !hasSections &&
      !containsClass(node) &&
      !entriesOf(node).some((entry) => entry.kind === 'folder' && isNamedAfterAuthor(entry));
  return isStudent && !containsDownload(node) ? { ...UNKNOWN_SUBMISSION_OWNER, student: displayName(node), studentKey: node.path } : null;
}

const entriesOf = (node: TreeNode): readonly TreeNode[] =>
  [...node.children.values()].filter(({ files }) => files.some((file) => !file.isSystem));

const displayName = ({ name }: TreeNode): string => name.replace(/\.zip$/i, '').normalize();

const mayNameStudent = (node: TreeNode): boolean =>
  (node.kind === 'folder' || node.kind === 'archive') && node.hasSharedName !== true && !GENERIC_NAME.test(displayName(node));

/** Canvas LMS renames only files, never folders. Generic names such as `hw_1_2026_ada.json` are rejected as chance matches. */
function canvasNameOf({ kind, name }: TreeNode): ParsedSubmissionName | null {
  const parsed = kind === 'file' || kind === 'archive' ? parseCanvasLmsFileName(name) : null;
  return parsed === null || GENERIC_NAME.test(parsed.name) ? null : parsed;
}

function isCanvasDownload(node: TreeNode): boolean {
  const names = entriesOf(node).flatMap((entry) => canvasNameOf(entry) ?? []);
  return new Set(names.map(({ id }) => id)).size > 1;
}

/** Photos such as `IMG_20260301_1200_a.jpg` also look like Canvas LMS names, so require a match that contains a run. */
const hasCanvasRun = (node: TreeNode): boolean =>
  entriesOf(node).some((entry) => canvasNameOf(entry) !== null && entry.files.some(({ author }) => author !== null));

const containsDownload = (node: TreeNode): boolean =>
  (isCanvasDownload(node) && hasCanvasRun(node)) ||
  entriesOf(node).some((entry) => parseLmsFileName(entry.name) !== null || containsDownload(entry));

function containsClass(node: TreeNode): boolean {
  const branches = (folder: TreeNode): boolean => entriesOf(folder).filter(mayNameStudent).length > 1 || entriesOf(folder).some(branches);
  return hasSeveralAuthors(node.files) || branches(node) || containsDownload(node);
}

/** Each run without an author name counts as a distinct author. */
const hasSeveralAuthors = (files: readonly SubmissionFileLocation[]): boolean =>
  new Set(files.flatMap(({ author }, i) => (author === null ? [] : [nameWordsOf(author).join(' ') || i]))).size > 1;

const hasSeveralNamedAuthors = (files: readonly SubmissionFileLocation[]): boolean =>
  hasSeveralAuthors(files.filter(({ author }) => author !== ''));

/** For example, folders `Lovelace` and `lovelace_ada` both match the author name Ada Lovelace. */
function isNamedAfterAuthor(node: TreeNode): boolean {
  const words = nameWordsOf(displayName(node));
  return words.length > 0 && node.files.some(({ author }) => author !== null && words.every((word) => nameWordsOf(author).includes(word)));
}
