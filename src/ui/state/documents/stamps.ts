// Gives what the user shares its stamp. Sharing the same content again gives the same stamp.
import { sameJson, jsonChecksum } from '../../../base/index.ts';
import { findAssignmentBookmark } from '../../../core/documents/student-copy.ts';
import { findStamp, withStamp, type DocumentStamp } from '../../../core/trace/document-stamp.ts';
import { randomId } from '../content/content-store.ts';
import { getPermissions } from '../page/permissions.ts';
import { editCopy, findCopy, readWork, setCopy } from './copies.ts';

/** Returns the stamp for the content that the copy `id` has now. `documentId` counts only if the copy belongs to no document yet. */
export function stampContent(id: string, content: unknown, documentId = randomId()): DocumentStamp | undefined {
  if (!getPermissions().keepsCopies) return undefined;
  if (findCopy(id) === null) setCopy(id, { purpose: 'own' });
  const [{ shared, document }, checksum] = [findCopy(id)!, jsonChecksum(content)];
  if (shared?.content === checksum) return shared.stamp;
  const stamp = {
    id: (shared ?? document)?.stamp?.id ?? documentId,
    editor: shared?.stamp.editor ?? randomId(),
    // A mere counter would fall behind the students' copies after the teacher has restored a backup.
    revision: Math.max(Math.floor(Date.now() / 1000), (shared?.stamp.revision ?? 0) + 1),
  };
  editCopy(id, (copy) => (copy.shared = { stamp, content: checksum }));
  return stamp;
}

/** `parts` are the stamped traces of the stored lecture's parts. A lecture that is passed on unchanged keeps the stamp that it came with. */
export function stampLecture(id: string, title: string, parts: readonly string[]): DocumentStamp | undefined {
  const { document, start } = findCopy(id) ?? {};
  const stamps = parts.map(findStamp);
  const isUnchanged =
    title === document?.title &&
    sameJson(
      stamps,
      start?.parts?.map((run) => findCopy(run)?.document?.stamp),
    );
  return (isUnchanged ? document.stamp : undefined) ?? stampContent(id, [title, stamps]);
}

/** A link has fewer digests than its file, and the last line counts them. */
const withoutDigests = (trace: string): string => trace.replace(/^\{"type":"(digest|end)".*\n/gm, '');

/** Stamps the complete trace of a stored run. Work on an assignment, and a run that is passed on unchanged, keep the stamp that they came with. */
export async function stampRun(run: string, trace: string): Promise<string> {
  const received = findCopy(run)?.document?.stamp;
  if (findAssignmentBookmark(trace) !== undefined) return withStamp(trace, received);
  const isUnchanged = received !== undefined && (await readWork(run))?.every((kind) => kind === 'answers') === true;
  return withStamp(trace, isUnchanged ? received : stampContent(run, withoutDigests(trace)));
}
