// Derives the address and the default title of a published item from its file's name.
import { basename, extname } from 'node:path';
import { titleToLessonId } from '../../base/index.ts';
import { kindLabelOf, type CourseEntry } from '../../addons/classroom/learn/model/course.ts';
import { isMediaFile } from './media-formats.ts';

const ORDER_PREFIX = /^\d\d[-_. ]+(?=.)/;

/** A browser appends a number in parentheses to a second download. */
const STUDENT_COPY_SUFFIX = /(?<=.)[-_ ]+\(?student[-_ ]copy\)?( ?\(\d+\))?$/i;

const withoutCopySuffix = (name: string): string => name.replace(STUDENT_COPY_SUFFIX, '');

const stemOf = (path: string): string => basename(path).replace(/(\.synod(-lecture)?)?\.\w+$/i, '');

/** Two leading digits only set the order, so that reordering a course keeps its addresses. */
const itemNameOf = (path: string): string => stemOf(path).replace(ORDER_PREFIX, '');

/** The exports of a run have the run's name, so the ID of a media file keeps its extension. */
function toId(name: string, path: string): string {
  const id = titleToLessonId(name);
  return id !== '' && isMediaFile(path) ? id.normalize() + extname(path).toLowerCase() : id;
}

interface PublishedFile {
  readonly path: string;
  readonly kind: CourseEntry['kind'];
}

export interface ItemName {
  readonly id: string;
  readonly aliases: readonly string[];
  /** The ID that releases up to 0.3.0 gave the file. */
  readonly releasedId: string;
  readonly defaultTitle: string;
}

interface IdCandidates extends PublishedFile {
  readonly releasedId: string;
  /** The released ID without the suffix of a student copy. */
  readonly shortId: string;
  /** The name from which the default title is made. */
  readonly titleName: string;
}

/** Among files of the same name, an earlier kind gets the short ID. */
const KIND_PRIORITY: readonly CourseEntry['kind'][] = ['Run', 'Assignment', 'Lesson'];

/**
 * Names the files, in their order. If two compete for a short ID, the one without a suffix keeps it, as in a release, and the other
 * appends its kind. Files of the same name and kind get the same ID, which the caller reports.
 */
export function nameItems(files: readonly PublishedFile[]): readonly ItemName[] {
  const all = files.map((file) => findIdCandidates(file, files));
  return all.map((file) => {
    const { path, releasedId, shortId, titleName } = file;
    const others = all.filter((other) => other !== file);
    const rivals = others.filter((other) => other.shortId === shortId);
    if (shortId === '' || rivals.some(({ kind }) => kind === file.kind) || (rivals.length === 0 && shortId === releasedId))
      return { id: releasedId, aliases: [], releasedId, defaultTitle: toTitle(titleName) };
    const idWithKind = `${shortId}-${kindLabelOf(file).toLowerCase()}`;
    const canAppendKind = !isMediaFile(path) && !others.some((other) => other.shortId === idWithKind);
    const longId = canAppendKind ? idWithKind : releasedId;
    const id = rivals.some((rival) => rankOf(rival) < rankOf(file)) ? longId : shortId;
    const aliases = [...new Set([releasedId, shortId, longId])].filter((alias) => alias !== id);
    return { id, aliases, releasedId, defaultTitle: toTitle(withoutCopySuffix(titleName)) };
  });
}

/** A part is named after its title, so that reordering a lecture keeps its addresses even without the earlier site. */
export function nameParts(titles: readonly string[]): readonly string[] {
  const names = new Set<string>();
  for (const title of titles) {
    const stem = titleToLessonId(title) || 'part';
    let name = stem;
    for (let number = 2; names.has(name); number++) name = `${stem}-${number}`;
    names.add(name);
  }
  return [...names];
}

const rankOf = ({ kind, releasedId, shortId }: IdCandidates): number =>
  (releasedId === shortId ? 0 : KIND_PRIORITY.length) + KIND_PRIORITY.indexOf(kind);

/**
 * If names differ only in their leading digits, the lowest number gets the plain ID and the others keep their digits. Adding `02-lecture`
 * a week after `01-lecture` then changes no address.
 */
function findIdCandidates({ path, kind }: PublishedFile, files: readonly PublishedFile[]): IdCandidates {
  const plainIdOf = (each: string): string => toId(itemNameOf(each), each);
  const numberOf = (each: string): number => (ORDER_PREFIX.test(stemOf(each)) ? parseInt(stemOf(each), 10) : -1);
  const namesakes = files.filter((other) => plainIdOf(other.path) === plainIdOf(path) && numberOf(other.path) !== numberOf(path));
  const name = namesakes.some((other) => numberOf(other.path) < numberOf(path)) ? stemOf(path) : itemNameOf(path);
  const releasedId = toId(name, path);
  const titleName = namesakes.length > 0 ? stemOf(path) : name;
  return { path, kind, releasedId, shortId: toId(withoutCopySuffix(name), path) || releasedId, titleName };
}

/** Keeps the leading digits, so that numbered files get distinct titles. */
export const titleOfFile = (path: string): string => toTitle(withoutCopySuffix(stemOf(path))) || 'Untitled';

function toTitle(name: string): string {
  // A name with spaces is already written as a title.
  const words = name.includes(' ') ? name : name.replaceAll(/[-_]+/g, ' ').trim();
  return words.normalize().replace(/^\p{Ll}/u, (letter) => letter.toUpperCase());
}
