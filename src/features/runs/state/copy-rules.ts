// Says for each field of a `Copy` how a restore moves it to this site, and how it merges it with this browser's record.
import type { Copy, CopyStart } from '../../../core/documents/copy.ts';
import { laterStampOf } from '../../../core/trace/document-stamp.ts';
import { moveRunId } from '../../../core/documents/run-ids.ts';
import type { Match } from '../model/restore-match.ts';
import type { RestoreDraft } from './restore-draft.ts';

interface Merging {
  readonly ours: Copy;
  /** Its IDs are already converted to this site. */
  readonly theirs: Copy;
  /** The record whose version of the document the copy has afterwards. */
  readonly current: Copy;
  readonly isSameSite: boolean;
}

interface FieldRule<Value> {
  readonly move: 'unchanged' | ((value: Value & {}, match: Match, draft: RestoreDraft) => Value);
  /** `with-version` takes the value of `Merging.current`. */
  readonly merge: 'with-version' | ((merging: Merging) => Value);
}

const moveStart = (start: CopyStart, draft: RestoreDraft): CopyStart =>
  start.parts === undefined ? start : { ...start, parts: start.parts.map((run) => draft.runIdOf(run)) };

const COPY_RULES: { readonly [Field in keyof Required<Copy>]: FieldRule<Copy[Field]> } = {
  site: { move: (_site, { copy }, draft) => draft.siteOf(copy), merge: 'with-version' },
  purpose: { move: 'unchanged', merge: 'with-version' },
  maker: { move: 'unchanged', merge: 'with-version' },
  document: {
    move: 'unchanged',
    merge: ({ ours, theirs, current: { document } }) =>
      document !== undefined && ours.document?.checksum === theirs.document?.checksum
        ? { ...document, stamp: laterStampOf(ours.document?.stamp, theirs.document?.stamp) }
        : document,
  },
  replaced: {
    move: 'unchanged',
    merge: ({ ours, theirs, current }) =>
      [...new Set([...ours.replaced, ...theirs.replaced, ours.document?.checksum ?? ''])].filter(
        (checksum) => checksum !== '' && checksum !== current.document?.checksum,
      ),
  },
  // Another site may have another course. The hook `onBackupRestored` decides that.
  item: {
    move: (item, { copy }, draft) => (draft.siteOf(copy) === copy!.site ? item : undefined),
    merge: ({ ours, current, isSameSite }) => (isSameSite ? current : ours).item,
  },
  start: { move: (start, _match, draft) => moveStart(start, draft), merge: 'with-version' },
  answers: { move: 'unchanged', merge: ({ ours, theirs }) => ({ ...theirs.answers, ...ours.answers }) },
  // Two copies that share under one stamp would give different contents the same revision.
  shared: {
    move: (shared, { isDuplicate }) => (isDuplicate ? undefined : shared),
    merge: ({ ours, theirs }) => (laterStampOf(ours.shared?.stamp, theirs.shared?.stamp) === ours.shared?.stamp ? ours : theirs).shared,
  },
  source: { move: (run, _match, draft) => draft.runIdOf(run), merge: ({ ours, theirs }) => ours.source ?? theirs.source },
  restored: { move: 'unchanged', merge: ({ theirs }) => theirs.restored },
  restoredFrom: {
    move: (id, _match, { site }) => moveRunId(id, site),
    merge: ({ ours, theirs }) => ours.restoredFrom ?? theirs.restoredFrom,
  },
  // A duplicate has a session of its own.
  firstSession: {
    move: (session, { isDuplicate }) => (isDuplicate ? undefined : session),
    merge: ({ ours, theirs }) => ours.firstSession ?? theirs.firstSession,
  },
  update: { move: 'unchanged', merge: 'with-version' },
  rewrite: {
    move: ({ session, start, archive }, { from }, draft) => ({
      session: draft.sessionOf(from, session),
      start: moveStart(start, draft),
      archive: draft.runIdOf(archive),
    }),
    merge: 'with-version',
  },
};

function mapFields(valueOf: (rule: FieldRule<unknown>, field: keyof Copy) => unknown): Copy {
  const entries = Object.entries(COPY_RULES).map(([field, rule]) => [field, valueOf(rule as FieldRule<unknown>, field as keyof Copy)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined)) as Copy;
}

/** A copy that the user has made, and that has no received version, needs no record. */
const isBlank = ({ purpose, document }: Copy): boolean => purpose === 'own' && document === undefined;

export function restoreCopy(match: Match, draft: RestoreDraft): void {
  const { id, copy, takesVersion } = match;
  if (copy === undefined) return;
  const theirs = mapFields(({ move }, field) =>
    move === 'unchanged' || copy[field] === undefined ? copy[field] : move(copy[field], match, draft),
  );
  const ours = draft.find('copy', id);
  if (ours === undefined) {
    if (!isBlank(theirs) || (theirs.shared ?? theirs.source ?? theirs.restored) !== undefined) draft.set('copy', id, theirs);
    return;
  }
  const current = takesVersion || (isBlank(ours) && !isBlank(theirs)) ? theirs : ours;
  const merging = { ours, theirs, current, isSameSite: theirs.site === copy.site };
  draft.set(
    'copy',
    id,
    mapFields(({ merge }, field) => (merge === 'with-version' ? current[field] : merge(merging))),
  );
}
