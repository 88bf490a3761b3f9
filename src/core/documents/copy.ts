// A document is a run, an assignment, a lecture or a lesson that somebody has shared. A copy is what one user has stored of it.
import * as v from 'valibot';
import { jsonChecksum, sameJson } from '../../base/index.ts';
import { documentStampSchema } from '../trace/document-stamp.ts';
import type { WorkFingerprint } from './work.ts';

const DocumentVersionSchema = v.object({
  /** A submission is an assignment with somebody's work or student ID. A `lecture` has parts, each of which is a `run`. */
  kind: v.picklist(['run', 'assignment', 'submission', 'lecture', 'lesson']),
  /** A checksum of the content, which is the same for a file and its link. It is '' if the content that was received is unknown. */
  checksum: v.string(),
  /** Handwritten files, and those of releases up to 0.6.0, have none. */
  stamp: v.optional(documentStampSchema),
  title: v.string(),
  /** What suggests that a file without a stamp is another version: usually the title. It is '' if nothing does. */
  subject: v.string(),
});

export type DocumentVersion = v.InferOutput<typeof DocumentVersionSchema>;

/** What the copy was like before the user worked on it. */
const CopyStartSchema = v.object({
  /** A `WorkFingerprint`. */
  work: v.record(v.string(), v.string()),
  /** The received trace, without digests, from which an update tells the user's work apart. It is '' if it is large or unknown. */
  trace: v.string(),
  /** The runs of a lecture's parts. */
  parts: v.optional(v.array(v.string())),
});

export type CopyStart = v.InferOutput<typeof CopyStartSchema>;

/** Any change to a lesson's stored text is work, even one that no student would see. The first stage needs this, but must not load work.ts. */
export const fingerprintOfLesson = (text: string): WorkFingerprint => ({ steps: jsonChecksum(text) });

/** The record of a stored run, lecture or lesson, under the same ID. One that the user has made and never shared needs none. */
export const CopySchema = v.object({
  /** The site's URL path or its course's ID. */
  site: v.string(),
  /**
   * - `own`: the user has made it.
   * - `received`: a file, a link or a course continues it. Each attempt at an assignment is such a copy.
   * - `earlier`: it has the work that an update could not carry over.
   * - `graded`: a student's submission, which the teacher has opened while grading.
   * - `scratch`: Synod has made it for a step of a lesson, a control or a tool.
   */
  purpose: v.picklist(['own', 'received', 'earlier', 'graded', 'scratch']),
  /** What has made a `scratch` run, and may replace it. A control's run has Synod's default settings, or inherits those of the previous run. */
  maker: v.optional(v.picklist(['lesson', 'rule-editor', 'default-control', 'inherited-control'])),
  /** The latest version that the copy has received. */
  document: v.optional(DocumentVersionSchema),
  /** The checksums of the versions that updates have replaced. */
  replaced: v.array(v.string()),
  /** The course's item that keeps the copy up to date, and a checksum of that item's text. */
  item: v.optional(v.object({ id: v.string(), checksum: v.string() })),
  start: CopyStartSchema,
  /** The index of the chosen answer, by `questionKeyOf`. */
  answers: v.record(v.string(), v.number()),
  /** The stamp under which the user last shared the copy, and a checksum of what was shared. */
  shared: v.optional(v.object({ stamp: documentStampSchema, content: v.string() })),
  /** The run from which this one was made. */
  source: v.optional(v.string()),
  /** The origin, time and work fingerprint of the most recently restored state. `lineage.ts` explains the fields. */
  restored: v.optional(v.object({ origin: v.string(), savedAt: v.number(), work: v.record(v.string(), v.string()) })),
  /** Set if a restore has stored the copy under another ID than this one, as it does with a duplicate. */
  restoredFrom: v.optional(v.string()),
  /** The session that the run had before its first update. It identifies a run that a release up to 0.6.0 has restored under a new ID. */
  firstSession: v.optional(v.string()),
  /** The trace of `document`, until it has been merged into the run. */
  update: v.optional(v.string()),
  /** Set while an update rewrites the run. If the run no longer has this `session`, the rewrite has happened, and it has this `start`. */
  rewrite: v.optional(v.object({ session: v.string(), start: CopyStartSchema, archive: v.string() })),
});

export type Copy = v.InferOutput<typeof CopySchema>;

export const makeCopy = (site: string, purpose: Copy['purpose'], fields: Partial<Copy> = {}): Copy => ({
  replaced: [],
  start: { work: {}, trace: '' },
  answers: {},
  ...fields,
  site,
  purpose,
});

/** Records a new version. The checksum of the previous one stays known, so that its file or link still finds the copy. */
export function setVersion(copy: Copy, document: DocumentVersion): void {
  const replaced = new Set([...copy.replaced, copy.document?.checksum ?? '']);
  for (const checksum of ['', document.checksum]) replaced.delete(checksum);
  copy.replaced = [...replaced];
  copy.document = document;
}

/** Applies the fields that one tab has changed from `before` to `after` to the record that another tab has stored meanwhile. */
export function mergeCopies(current: Copy, before: Copy, after: Copy): Copy {
  const changed = (Object.keys(CopySchema.entries) as (keyof Copy)[]).filter((field) => !sameJson(before[field], after[field]));
  return {
    ...current,
    ...Object.fromEntries(changed.map((field) => [field, after[field]])),
    answers: { ...current.answers, ...after.answers },
  };
}
