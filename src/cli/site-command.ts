// `synod site`: validates a course folder, and writes the app and the course as a static site.
import { isAbsolute, join, relative } from 'node:path';
import { kindLabelOf, listCourseEntries, type Course } from '../addons/classroom/learn/model/course.ts';
import { UserFacingError } from '../runtime/host/rejected-error.ts';
import { UsageError } from './arguments.ts';
import { resolveCurrentDist } from './built-page.ts';
import { EXIT_CODES, type CommandOptions, type ExitCode } from './commands.ts';
import { holdInterrupts } from './interrupts.ts';
import { printStderr, printStdout } from './output.ts';
import { withProgress } from './progress-reporter.ts';
import { continueCourse } from './site/continue-course.ts';
import { selectCourseFiles, type CourseSelection } from './site/course-files.ts';
import { SETTINGS_FILE } from './site/course-settings.ts';
import { readCourse } from './site/read-course.ts';
import { suggestList } from './site/suggest-list.ts';
import { readPublishedCourse, requireSiteFolder, writeSite } from './site/write-site.ts';
import { resolveLinks } from './input-protection.ts';

const NO_ID_NOTICE =
  'The course has no ID, so students’ work is stored under the site’s path. If that path can change, as in Moodle, add a line “id NAME” to course.txt, with a name that no other course on the server has.';

export async function siteCommand({ files: [folder], out, progress }: CommandOptions<'site'>): Promise<ExitCode> {
  if (out === '-' || (out === null && folder === undefined)) throw new UsageError('site needs --out with a folder, or a course to check.');
  if (out !== null && folder !== undefined && (isInside(out, folder) || isInside(resolveLinks(out), resolveLinks(folder))))
    throw new UsageError(`The course ${folder} is inside ${out}, so all its files would be uploaded. Choose another folder for --out.`);
  try {
    if (out !== null) requireSiteFolder(out);
    const selection = folder === undefined ? null : selectCourseFiles(folder);
    if (selection?.settings.list === null) return await offerList(folder!, selection, progress);
    for (const path of selection?.unlistedPaths ?? []) printStderr(`Not published: ${path}: ${SETTINGS_FILE} does not list it.`);
    const reading = selection === null ? null : await withProgress('site', progress, (reporter) => readCourse(selection, reporter));
    const errors = reading?.errors ?? [];
    if (errors.length > 0) {
      printStderr(`${errors.join('\n')}\nNothing was written. Correct the errors, or remove these files from the list.`);
      return EXIT_CODES.problemFound;
    }
    const { course, warnings } = planPublication(reading?.course ?? null, out);
    const entries = course === null ? null : listCourseEntries(course);
    if (entries?.length === 0) printStderr(`warning: ${folder} has no run, lesson or assignment to publish.`);
    if (out !== null) {
      const appFolder = resolveCurrentDist();
      await holdInterrupts(() => writeSite(appFolder, course, out, reading?.mediaFiles));
      if (course !== null && course.id === undefined) printStderr(NO_ID_NOTICE);
      for (const warning of warnings) printStderr(`warning: ${warning}`);
    }
    for (const { id, kind, title } of entries ?? []) printStdout(`${`#course=${id}`.padEnd(32)} ${kindLabelOf({ kind })}: ${title}`);
    if (out === null) printStderr('The course has no errors. To write the site, add --out FOLDER.');
    else printStderr(`Wrote the site to ${out}. Upload this folder to a web server, or preview it with the command lab --site ${out}.`);
    return EXIT_CODES.success;
  } catch (error) {
    throw error instanceof Error && 'syscall' in error ? new UserFacingError(`The site was not completed: ${error.message}.`) : error;
  }
}

/** Returns the course that replaces the one in `out`, and what the site loses by that. */
function planPublication(listed: Course | null, out: string | null): { course: Course | null; warnings: readonly string[] } {
  const published = out === null ? null : readPublishedCourse(out);
  const earlier = published?.ok === true ? published.value : undefined;
  const warnings = published?.ok === false ? [`${published.error} The earlier addresses of renamed files and parts were not kept.`] : [];
  if (listed === null) {
    if (earlier !== undefined)
      warnings.push(
        `no course was given, so “${earlier.title}” was removed from ${out}. To restore it, repeat the command with the course's folder.`,
      );
    return { course: null, warnings };
  }
  const { course, losses } = continueCourse(listed, earlier);
  return { course, warnings: losses.length === 0 ? warnings : [`${losses.join('; ')}.`] };
}

/** Only the list goes to standard output. */
async function offerList(folder: string, { unlistedPaths, errors }: CourseSelection, progress: boolean): Promise<ExitCode> {
  const { lines, omissions } = await withProgress('site', progress, (reporter) => suggestList(unlistedPaths, reporter));
  for (const message of [...errors, ...omissions.map((omission) => `Not suggested: ${omission}`)]) printStderr(message);
  const advice =
    lines.length === 0
      ? 'Add a line “publish FILE” for each file that students may see.'
      : 'Copy the lines of the files that students may see into it:';
  printStderr(`Nothing was written, because Synod publishes only the files that ${join(folder, SETTINGS_FILE)} lists. ${advice}`);
  for (const line of lines) printStdout(line);
  return EXIT_CODES.problemFound;
}

function isInside(parent: string, child: string): boolean {
  const path = relative(parent, child);
  return !/^\.\.([/\\]|$)/.test(path) && !isAbsolute(path);
}
