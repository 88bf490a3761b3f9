// Relates what the user has shared to the run, lecture or assignment from which it came.
import type { Copy, DocumentVersion } from '../../../core/documents/copy.ts';
import { engine } from '../engine/engine-client.ts';

/** Whether the version was shared from this copy. */
export const isOriginalOf = (copy: Copy | null, { stamp }: DocumentVersion): boolean =>
  stamp !== undefined && copy?.shared?.stamp.editor === stamp.editor;

/** Returns the checksum that the teacher copy of a stored run would have now, or null if the run cannot be read. */
export async function readSharedChecksum(run: string): Promise<string | null> {
  try {
    return (await engine.request('identify-file', await engine.request('shared-run', { run }))).document.checksum;
  } catch {
    return null;
  }
}
