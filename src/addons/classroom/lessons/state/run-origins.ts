// Records which published item each stored run is a copy of. The record is not part of the run, so files and links never contain it.
import { isValidContentItem, type ContentItem } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { findRunSource, setRunSource } from '../../../../ui/state/runs/run-sources.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';

export function findRunOrigin(run: string | undefined): ContentItem<'origin'> | null {
  const origin = contentStore.items.get(`origin/${run}`);
  return isValidContentItem(`origin/${run}`, origin) ? (origin as ContentItem<'origin'>) : null;
}

export const setRunOrigin = (run: string, origin: ContentItem<'origin'> | null): void =>
  contentStore.edit(`origin/${run}`, findRunOrigin(run), origin);

/** Makes another run the student's copy of the item or the file, if the first run was one. */
export function moveRunOrigin(from: string, to: string): void {
  const source = findRunSource(from);
  if (source !== null) {
    setRunSource(to, source);
    setRunSource(from, {});
  }
  const origin = findRunOrigin(from);
  if (origin === null) return;
  setRunOrigin(to, origin);
  setRunOrigin(from, null);
}

/**
 * Opens a trace as a new run that has the origin of the open run. The link, file or course address of the assignment then continues
 * whichever attempt was used last. Resolves to whether the trace opened.
 */
export async function openNewAttempt(file: { readonly name: string; readonly text: string }): Promise<boolean> {
  const earlier = useRunState.getState().run?.id;
  const [origin, source] = [findRunOrigin(earlier), findRunSource(earlier)];
  if (!(await openTraceFile(file)).ok) return false;
  const { id, storage } = useRunState.getState().run!;
  if (origin !== null) setRunOrigin(id, origin);
  const isFileUnknown = source === null || source.file?.kind === 'submission';
  if (storage.kind === 'indexeddb') setRunSource(id, isFileUnknown ? { isAttempt: true } : source);
  return true;
}
