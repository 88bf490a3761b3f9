// The stamp by which a file or a link says which document it is a version of. It belongs to the file, and not to the run in it.
import * as v from 'valibot';
import { toTraceLine } from './trace-line.ts';

const tokenSchema = v.pipe(v.string(), v.regex(/^[0-9a-z]{1,32}$/, 'expected up to 32 lowercase letters and digits'));

export const documentStampSchema = v.strictObject({
  /** The same in all versions of the document, whatever their titles. */
  id: tokenSchema,
  /** Identifies the stored copy from which this version was shared. */
  editor: tokenSchema,
  /** Increases with each version that this editor shares. The revisions of two editors have no order. */
  revision: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
});

export type DocumentStamp = Readonly<v.InferOutput<typeof documentStampSchema>>;

/** Of two stamps for the same content, returns the one that tells more about later versions. */
export const laterStampOf = (known: DocumentStamp | undefined, other: DocumentStamp | undefined): DocumentStamp | undefined =>
  known === undefined || (other?.editor === known.editor && other.revision > known.revision) ? other : known;

/** Splits a valid trace after its header line. */
function splitHeader(trace: string): readonly [header: Readonly<Record<string, unknown>>, rest: string] {
  const [line] = /^\s*[^\n]*/.exec(trace)!;
  // Trimming removes a byte order mark.
  return [JSON.parse(line.trim()) as Record<string, unknown>, trace.slice(line.length)];
}

/** Returns the stamp of a valid trace, without reading the rest of it. */
export const findStamp = (trace: string): DocumentStamp | undefined => splitHeader(trace)[0]['document'] as DocumentStamp | undefined;

/** Sets or removes the stamp of a valid trace of the current file version. */
export function withStamp(trace: string, document: DocumentStamp | undefined): string {
  const [header, rest] = splitHeader(trace);
  return toTraceLine({ ...header, document }) + rest;
}

/** Gives `rewritten` the stamp of the valid trace from which it was made. Use it if both are the same document. */
export const withStampOf = (original: string, rewritten: string): string => withStamp(rewritten, findStamp(original));
