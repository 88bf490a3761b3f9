// Selects the files of a course folder: those that `course.txt` lists.
import { readdirSync, statSync } from 'node:fs';
import { join, sep, win32 } from 'node:path';
import { errorResult, ok, type Result } from '../../base/index.ts';
import { nearestWord } from '../../base/nearest-word.ts';
import { catchRejection, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { readInputText } from '../files.ts';
import { parseCourseSettings, SETTINGS_FILE, type CourseSettings, type ListEntry } from './course-settings.ts';

interface CourseFile extends ListEntry {
  readonly path: string;
}

export interface CourseSelection {
  readonly settings: CourseSettings;
  readonly files: readonly CourseFile[];
  /** The visible files and folders that the list leaves out. */
  readonly unlistedPaths: readonly string[];
  readonly errors: readonly string[];
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

export function selectCourseFiles(folder: string): CourseSelection {
  if (!isFolder(folder)) throw new UserFacingError(`${folder} is not a folder; expected a folder of runs, lessons and assignments.`);
  const settingsPaths = listVisiblePaths(folder).filter((path) => path.toLowerCase() === join(folder, SETTINGS_FILE).toLowerCase());
  const paths = listVisiblePaths(folder).filter((path) => !settingsPaths.includes(path));
  const [settingsPath, ...otherSettingsPaths] = settingsPaths;
  const text = settingsPath === undefined ? ok('') : catchRejection(() => readInputText(settingsPath));
  const settings = parseCourseSettings(text.ok ? text.value : '', (name) => findListedFile(folder, name).ok);
  const errors = otherSettingsPaths.map((path) => `${path} is a second settings file; expected only ${settingsPath}.`);
  const reportError = (line: number, message: string): void => void errors.push(`${settingsPath}, line ${line}: ${message}`);
  if (!text.ok) errors.push(text.error);
  for (const { line, message } of settings.errors) reportError(line, message);

  const entriesByPath = new Map<string, ListEntry>();
  for (const entry of settings.list ?? []) {
    const path = findListedFile(folder, entry.name);
    const earlier = path.ok ? entriesByPath.get(path.value) : undefined;
    if (!path.ok) reportError(entry.line, path.error);
    else if (path.value === settingsPath) reportError(entry.line, `${SETTINGS_FILE} cannot list itself.`);
    else if (earlier !== undefined) reportError(entry.line, `“${entry.name}” is already listed on line ${earlier.line}.`);
    else entriesByPath.set(path.value, entry);
  }
  const files = [...entriesByPath].map(([path, entry]) => ({ ...entry, path }));
  return { settings, files, unlistedPaths: findUnlistedPaths(paths, [...entriesByPath.keys()]), errors };
}

function listVisiblePaths(folder: string): string[] {
  const { compare } = new Intl.Collator('en', { numeric: true });
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort(compare)
    .map((name) => join(folder, name));
}

/** A subfolder without listed files is returned as one path. */
function findUnlistedPaths(paths: readonly string[], listedPaths: readonly string[]): string[] {
  return paths.flatMap((path) => {
    if (listedPaths.includes(path)) return [];
    return listedPaths.some((listed) => listed.startsWith(path + sep)) ? findUnlistedPaths(listVisiblePaths(path), listedPaths) : [path];
  });
}

/** File systems differ in how they treat case and accents, so this compares the names itself. A list then means the same everywhere. */
function findListedFile(folder: string, name: string): Result<string> {
  const segments = name.split(/[/\\]/).filter((segment) => segment !== '' && segment !== '.');
  if (win32.isAbsolute(name) || segments.includes('..'))
    return errorResult(`found “${name}”; expected a relative path inside the course folder, without “..”.`);
  let path = folder;
  for (const segment of segments) {
    const names = isFolder(path) ? readdirSync(path) : [];
    const match = names.includes(segment) ? segment : names.find((each) => each.normalize() === segment.normalize());
    if (match === undefined) {
      const suggestion = suggestName(segment, names);
      return errorResult(`${path} has no “${segment}”${suggestion === undefined ? '' : `; perhaps you mean “${suggestion}”`}.`);
    }
    path = join(path, match);
  }
  return isFolder(path) ? errorResult(`“${name}” is a folder; expected a file. List each file on its own line.`) : ok(path);
}

function suggestName(typed: string, names: readonly string[]): string | undefined {
  const keyOf = (name: string): string => name.normalize().toLowerCase();
  const nearest = nearestWord(keyOf(typed), names.map(keyOf));
  return names.find((name) => keyOf(name).startsWith(`${keyOf(typed)}.`)) ?? names.find((name) => keyOf(name) === nearest);
}
