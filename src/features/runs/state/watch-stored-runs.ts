// Starts the eviction of runs, the updates that wait for their runs, an interrupted restore, and the code for stored lectures.
import { contentItemsOfKind } from '../../../ui/state/content/content-items.ts';
import { contentStore } from '../../../ui/state/content/content.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { afterTransitions, runTransition } from '../../../ui/state/playback/transitions.ts';
import { currentSite } from '../../../ui/state/runs/tab-state.ts';
import { useContentItems } from '../../../ui/state/content/published-items.ts';

// The first load includes this file, so the rest loads on demand.
const evictRuns = async (): Promise<void> => (await import('../../../ui/state/runs/discard-run.ts')).evictRuns();

function resumeUpdateIfNeeded(): void {
  const isWaiting = useContentItems.getState().index.copy?.[useRunState.getState().run?.id ?? '']?.update !== undefined;
  const resume = async (): Promise<void> => (await import('../../../ui/state/documents/resume-update.ts')).resumeUpdate();
  if (isWaiting) void afterTransitions(() => runTransition(resume));
}

export function watchStoredRuns(): void {
  useRunState.subscribe(({ run }, before) => {
    if (run?.storage.kind === 'indexeddb' && before.run !== null && run.id !== before.run.id) void evictRuns();
    if (run?.id !== before.run?.id || run?.readOnly !== before.run?.readOnly) resumeUpdateIfNeeded();
  });
  // The engine may be ready before the records are.
  void contentStore.sync().then(async () => {
    resumeUpdateIfNeeded();
    if (useContentItems.getState().index.restoring?.[currentSite()]) await (await import('./backup.ts')).resumeRestore();
  });
  const followLectures = (): void => {
    if (contentItemsOfKind(contentStore.items, 'lecture').length === 0) return;
    unsubscribe();
    void runTransition(async () => (await import('../../../ui/state/lecture/follow-stored-lecture.ts')).followStoredLectures());
  };
  const unsubscribe = useContentItems.subscribe(followLectures);
  followLectures();
}
