// Records which published item each stored run is a copy of. The record is not part of the run, so files and links never contain it.
import { isValidContentItem, type ContentItem } from '../../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';

export function findRunOrigin(run: string | undefined): ContentItem<'origin'> | null {
  const origin = contentStore.items.get(`origin/${run}`);
  return isValidContentItem(`origin/${run}`, origin) ? (origin as ContentItem<'origin'>) : null;
}

export const setRunOrigin = (run: string, origin: ContentItem<'origin'> | null): void =>
  contentStore.edit(`origin/${run}`, findRunOrigin(run), origin);

/** Makes another run the student's copy of the item, if the first run was one. */
export function moveRunOrigin(from: string, to: string): void {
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
  const origin = findRunOrigin(useRunState.getState().run?.id);
  if (!(await openTraceFile(file)).ok) return false;
  if (origin !== null) setRunOrigin(useRunState.getState().run!.id, origin);
  return true;
}
