// Writes the built app and a course to a folder. It replaces and deletes only files that an earlier call has written there.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { ok, type Result } from '../../base/index.ts';
import { parseJsonWithSchema } from '../../core/trace/schema.ts';
import { escapeHtml } from '../../core/trace/standalone-page.ts';
import { COURSE_FILE, CourseSchema, type Course } from '../../addons/classroom/learn/model/course.ts';
import { UserFacingError } from '../../runtime/host/rejected-error.ts';
import { describeInput } from '../input-protection.ts';

/** Lists the files of the site, one per line. */
const FILE_LIST = '.synod-site';

const listFiles = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.isFile())
    .map((name) => name.replaceAll(sep, '/'));

/** Throws unless the folder is new, has only hidden files such as `.git`, or holds an earlier site. */
export function requireSiteFolder(folder: string): void {
  if (!existsSync(folder) || existsSync(join(folder, FILE_LIST))) return;
  if (!statSync(folder).isDirectory()) throw new UserFacingError(`${folder} is a file; expected a folder.`);
  const other = readdirSync(folder).find((name) => !name.startsWith('.'));
  if (other !== undefined)
    throw new UserFacingError(`${folder} has files that Synod did not write, such as ${other}. Choose a new or empty folder.`);
}

/** Returns the course of the site in `folder`, or undefined if it has none. */
export function readPublishedCourse(folder: string): Result<Course | undefined> {
  const path = join(folder, COURSE_FILE);
  return existsSync(path) ? parseJsonWithSchema(CourseSchema, path, readFileSync(path, 'utf8')) : ok(undefined);
}

export function writeSite(
  appFolder: string,
  course: Course | null,
  folder: string,
  mediaFiles: ReadonlyMap<string, Buffer> = new Map(),
): void {
  requireSiteFolder(folder);
  const files = new Map<string, Buffer | string>(listFiles(appFolder).map((name) => [name, readFileSync(join(appFolder, name))]));
  if (course !== null) addCourse(files, course);
  for (const [name, content] of mediaFiles) files.set(name, content);
  mkdirSync(folder, { recursive: true });
  const listPath = join(folder, FILE_LIST);
  const listed = new Set(existsSync(listPath) ? readFileSync(listPath, 'utf8').split(/\r?\n/) : []);
  const present = listFiles(folder);
  const conflict = present.find((name) => files.has(name) && !listed.has(name));
  if (conflict !== undefined)
    throw new UserFacingError(`${join(folder, conflict)} would be replaced, but Synod did not write it. Move it.`);
  const obsolete = present.filter((name) => listed.has(name) && !files.has(name));
  for (const path of [FILE_LIST, ...files.keys(), ...obsolete].map((name) => join(folder, name))) {
    const input = describeInput(path);
    if (input !== null) throw new UserFacingError(`${path} is ${input}. Nothing was written. Choose another output folder.`);
  }
  // Listing the files first lets the next call complete an interrupted one.
  writeFileSync(listPath, [...files.keys(), ...obsolete].join('\n'));
  // The folder may be in use by a server, so the page comes after the assets that it names.
  const isAsset = (name: string): number => Number(name.includes('/'));
  for (const [name, content] of [...files].sort(([a], [b]) => isAsset(b) - isAsset(a))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  for (const name of obsolete) rmSync(join(folder, name));
  writeFileSync(listPath, [...files.keys()].join('\n'));
}

/**
 * The page announces the course's ID, title and notation in `courseMetaElement`, and the service worker contains the page as a JSON string.
 * The service worker does not know the course's file, so it never serves a stale copy of it.
 */
function addCourse(files: Map<string, Buffer | string>, course: Course): void {
  const id = course.id === undefined ? '' : ` data-id="${escapeHtml(course.id)}"`;
  const head = `<head><meta name="synod-course" content="${escapeHtml(course.title)}" data-notation="${escapeHtml(course.notation)}"${id}>`;
  const replaceHead = (name: string, text: string): unknown =>
    files.set(
      name,
      String(files.get(name)).replace('<head>', () => text),
    );
  replaceHead('index.html', head);
  replaceHead('offline.js', JSON.stringify(head).slice(1, -1));
  files.set(COURSE_FILE, JSON.stringify(course));
}
