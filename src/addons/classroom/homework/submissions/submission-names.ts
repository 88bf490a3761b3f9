// Parses the names that learning platforms give to files and folders when a teacher downloads all submissions.
import { groupBy } from '../../../../base/index.ts';

export const SPREADSHEET_NAME = /\.([ct]sv|xls[xm]?|ods)$/i;

export interface ParsedSubmissionName {
  readonly name: string;
  /** The learning platform's ID for the student or group. Moodle's default group has no ID. */
  readonly id: string;
  readonly late: boolean;
  /** Distinguishes students, even if an underscore in a Blackboard user name makes `id` ambiguous. */
  readonly key: string;
  /** Assignment title in a Blackboard file name, otherwise ''. May include the start of a user name that has underscores. */
  readonly title: string;
}

const DISTINCTIVE_PATTERNS: readonly RegExp[] = [
  // Moodle (mod/assign/classes/downloader.php): `Ada Lovelace_4711_assignsubmission_file`, as a folder or as the prefix of a file.
  // With anonymous submissions, every name is the site's word for "Participant".
  /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]/,
  // Blackboard: `Homework 3_alovelace_attempt_2026-03-01-12-00-00_run.synod.json`. The user name is the ID.
  /^(?<prefix>(?<title>.+?)_(?<id>(?<name>[^_]+)))_attempt_\d{4}(?:-\d{2}){5}(?:[_.]|$)/,
  // Brightspace: `12345-67890 - Ada Lovelace - Mar 1, 2026 1200 PM`. The date's format depends on the teacher's locale.
  // A date with a time has at least three numbers, unlike the term in the course name `451-01 - Systems - Fall 2026`.
  /^(?<id>\d+(?:-\d+)?) - (?<name>.+?) - (?=\D*\d+\D+\d+\D+\d)(?:(?! - ).)*\d{4}/,
];

// Canvas (lib/content_zipper.rb): the student, then `_text.html`, `_link.html` or `_<file ID>_<file name>`.
const CANVAS_PATTERNS: readonly RegExp[] = [
  // Anonymous submission, such as `LATE_anon_x9YzQ_67890_run.synod.json`.
  /^(?<late>LATE_)?(?<name>anon_(?<id>[A-Za-z\d]+))_(?:\d+_.|(?:text|link)\.html$)/,
  // Named submission, such as `lovelaceada_LATE_12345_67890_run.synod.json`.
  /^(?<name>.+?)(?<late>_LATE|_late)?_(?<id>\d+)_(?:\d+_.|(?:text|link)\.html$)/,
];

/** File systems allow 255 characters. The limit keeps the patterns fast on longer names in an archive. */
const MAX_NAME_LENGTH = 500;

function parse(patterns: readonly RegExp[], fileName: string): ParsedSubmissionName | null {
  for (const pattern of patterns) {
    const { name, id = '', late, prefix, title = '' } = pattern.exec(fileName.slice(0, MAX_NAME_LENGTH).normalize())?.groups ?? {};
    if (name !== undefined) return { name: name.trim(), id, late: late !== undefined, key: prefix ?? `${name}_${id}`, title };
  }
  return null;
}

/** Parses a Moodle, Blackboard or Brightspace name. */
export const parseLmsFileName = (fileName: string): ParsedSubmissionName | null => parse(DISTINCTIVE_PATTERNS, fileName);

/** Returns the titles of the Blackboard files in one folder: the words that all names with the same first word start with. */
export function findBlackboardTitles(names: readonly ParsedSubmissionName[]): readonly string[] {
  const titles = names.flatMap(({ title }) => (title === '' ? [] : [title.split('_')]));
  return [...groupBy(titles, ([first]) => first).values()].map((group) =>
    group
      .reduce((common, words) =>
        common.slice(
          0,
          [...common, null].findIndex((word, i) => word !== words[i]),
        ),
      )
      .join('_'),
  );
}

/**
 * Blackboard joins the assignment title and the user name with an underscore, and both may contain underscores. Splits them after the title
 * that the files share. A number that follows it tells assignments apart, as in `HW_1` and `HW_2`.
 */
export function withFullBlackboardUserName(parsed: ParsedSubmissionName, titles: readonly string[]): ParsedSubmissionName {
  const title = titles.find((shared) => parsed.title.startsWith(`${shared}_`));
  if (title === undefined) return parsed;
  const id = parsed.key.slice(title.length + 1).replace(/^(\d{1,2}_)+/, '');
  return { ...parsed, name: id, id };
}

/** Ordinary names such as `cs_451_2026_fall.zip` also match the Canvas LMS pattern, so the caller must check the context. */
export const parseCanvasLmsFileName = (fileName: string): ParsedSubmissionName | null => parse(CANVAS_PATTERNS, fileName);
