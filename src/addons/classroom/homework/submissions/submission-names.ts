// Parses the names that learning platforms give to files and folders when a teacher downloads all submissions.

export const SPREADSHEET_NAME = /\.([ct]sv|xls[xm]?|ods)$/i;

export interface ParsedSubmissionName {
  readonly name: string;
  /** The learning platform's ID for the student or group. It is '' for Moodle's default group, and for an unknown login. */
  readonly id: string;
  readonly late: boolean;
  /** Distinguishes students, even if `id` is unknown. */
  readonly key: string;
  /** Blackboard only: each end of `key` that follows an underscore, longest first. One of them is the login. */
  readonly possibleLogins?: readonly string[];
}

const DISTINCTIVE_PATTERNS: readonly RegExp[] = [
  // Moodle (mod/assign/classes/downloader.php): `Ada Lovelace_4711_assignsubmission_file`, as a folder or as the prefix of a file.
  // With anonymous submissions, every name is the site's word for "Participant".
  /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]/,
  // Blackboard: `Homework 3_alovelace_attempt_2026-03-01-12-00-00_run.synod.json`. The login is the ID.
  /^(?<titleAndLogin>_*[^_]+_.+?)_attempt_\d{4}(?:-\d{2}){5}(?:[_.]|$)/,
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
    const { name, id = '', late, titleAndLogin } = pattern.exec(fileName.slice(0, MAX_NAME_LENGTH).normalize())?.groups ?? {};
    if (titleAndLogin !== undefined) return parseTitleAndLogin(titleAndLogin);
    if (name !== undefined) return { name: name.trim(), id, late: late !== undefined, key: `${name}_${id}` };
  }
  return null;
}

/** Parses a Moodle, Blackboard or Brightspace name. */
export const parseLmsFileName = (fileName: string): ParsedSubmissionName | null => parse(DISTINCTIVE_PATTERNS, fileName);

/** Blackboard joins the assignment's title and the login with an underscore, and both may contain underscores. */
function parseTitleAndLogin(key: string): ParsedSubmissionName {
  const possibleLogins = [...key.matchAll(/(?<=.)_(?=.)/g)].map(({ index }) => key.slice(index + 1));
  const id = possibleLogins.length === 1 ? possibleLogins[0]! : '';
  return { name: id || key, id, late: false, key, possibleLogins };
}

/** Returns the titles that are certain, because a Blackboard file name with that title has only one possible login. */
export const findBlackboardTitles = (names: readonly ParsedSubmissionName[]): ReadonlySet<string> =>
  new Set(names.flatMap(({ key, id, possibleLogins }) => (possibleLogins?.length === 1 ? [key.slice(0, -id.length)] : [])));

/** Takes the login that follows one of the `titles` of the same download. */
export function withBlackboardLogin(parsed: ParsedSubmissionName, titles: ReadonlySet<string>): ParsedSubmissionName {
  const id = parsed.possibleLogins?.find((login) => titles.has(parsed.key.slice(0, -login.length)));
  return id === undefined ? parsed : { ...parsed, name: id, id };
}

/** Ordinary names such as `cs_451_2026_fall.zip` also match the Canvas LMS pattern, so the caller must check the context. */
export const parseCanvasLmsFileName = (fileName: string): ParsedSubmissionName | null => parse(CANVAS_PATTERNS, fileName);
