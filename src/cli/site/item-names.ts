// Derives the address and the default title of a published item from its file's name.
import { basename, extname } from 'node:path';
import { titleToLessonId } from '../../base/index.ts';
import { isMediaFile } from './media-formats.ts';

const ORDER_PREFIX = /^\d\d[-_. ]+(?=.)/;

const stemOf = (path: string): string => basename(path).replace(/(\.synod)?\.\w+$/i, '');

/** Two leading digits only set the order, so that reordering a course keeps its addresses. */
export const itemNameOf = (path: string): string => stemOf(path).replace(ORDER_PREFIX, '');

/** The exports of a run have the run's name, so the ID of a media file keeps its extension. */
function toId(name: string, path: string): string {
  const id = titleToLessonId(name);
  return id !== '' && isMediaFile(path) ? id.normalize() + extname(path).toLowerCase() : id;
}

/**
 * If names differ only in their leading digits, the lowest number gets the plain ID and the others keep their digits. Adding `02-lecture`
 * a week after `01-lecture` then changes no address.
 */
export function nameItem(path: string, allPaths: readonly string[]): { readonly id: string; readonly defaultTitle: string } {
  const plainIdOf = (each: string): string => toId(itemNameOf(each), each);
  const numberOf = (each: string): number => (ORDER_PREFIX.test(stemOf(each)) ? parseInt(stemOf(each), 10) : -1);
  const plainId = plainIdOf(path);
  const namesakes = allPaths.filter((other) => other !== path && plainIdOf(other) === plainId);
  return {
    id: namesakes.some((other) => numberOf(other) < numberOf(path)) ? toId(stemOf(path), path) : plainId,
    defaultTitle: namesakes.length > 0 ? titleOfFile(path) : toTitle(itemNameOf(path)),
  };
}

/** Keeps the leading digits, so that numbered files get distinct titles. */
export const titleOfFile = (path: string): string => toTitle(stemOf(path)) || 'Untitled';

function toTitle(name: string): string {
  // A name with spaces is already written as a title.
  const words = name.includes(' ') ? name : name.replaceAll(/[-_]+/g, ' ').trim();
  return words.normalize().replace(/^\p{Ll}/u, (letter) => letter.toUpperCase());
}
