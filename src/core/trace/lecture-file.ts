// The file of a lecture with several parts: a title, and a run file for each part. docs/reference/files.md describes the format.
import * as v from 'valibot';
import { errorResult, ok, type Result } from '../../base/index.ts';
import { ANNOTATION_LIMITS } from '../history/run-annotations.ts';
import { documentStampSchema, type DocumentStamp } from './document-stamp.ts';
import { parseJsonFile, type JsonLimits } from './parse-json-file.ts';
import { MAX_JSON_DEPTH } from './read-lines.ts';
import { validateWithSchema } from './schema.ts';

const FORMAT = 'synod-lecture';
const VERSION = 1;

export const LECTURE_FILE_EXTENSION = '.synod-lecture.json';
export const MAX_LECTURE_PARTS = 100;

export interface LectureFile {
  readonly title: string;
  readonly document?: DocumentStamp | undefined;
  /** The trace of each part, in the order of presentation. */
  readonly parts: readonly string[];
}

export const writeLectureFile = ({ title, document, parts }: LectureFile): string =>
  `${JSON.stringify({ format: FORMAT, version: VERSION, title, document, parts }, null, 1)}\n`;

const HeaderSchema = v.object({ format: v.literal(FORMAT), version: v.pipe(v.number(), v.integer(), v.minValue(1)) });
const StampSchema = v.object({ document: v.optional(documentStampSchema) });
const BodySchema = v.object({ title: v.string(), parts: v.array(v.string()) });

/** A valid file has little more than one value for each part. */
const JSON_LIMITS: JsonLimits = { depth: MAX_JSON_DEPTH, values: 100 * MAX_LECTURE_PARTS };

/** Checks the list only. The reader of traces checks each part when it opens. */
export function readLectureFile(text: string, name: string): Result<LectureFile> {
  const json = parseJsonFile(text, name, JSON_LIMITS);
  if (!json.ok) return json;
  const header = validateWithSchema(HeaderSchema, name, json.value);
  if (!header.ok) return header;
  if (header.value.version > VERSION) return errorResult(`${name} was made by a newer version of Synod. Update Synod and try again.`);
  if (!v.is(BodySchema, json.value)) return errorResult(`${name} needs a text in "title", and a list of texts in "parts".`);
  const { title, parts } = json.value;
  if (title.length > ANNOTATION_LIMITS.title)
    return errorResult(`The title in ${name} is longer than the limit of ${ANNOTATION_LIMITS.title} characters.`);
  if (parts.length === 0) return errorResult(`${name} has no parts.`);
  if (parts.length > MAX_LECTURE_PARTS) return errorResult(`${name} has more than the limit of ${MAX_LECTURE_PARTS} parts.`);
  const stamped = validateWithSchema(StampSchema, name, json.value);
  return stamped.ok ? ok({ title, ...stamped.value, parts }) : stamped;
}
