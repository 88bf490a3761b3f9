// Starts the eviction of runs, and the code for stored lectures once there is one.
import { contentItemsOfKind } from '../../../ui/state/content/content-items.ts';
import { contentStore, useContentItems } from '../../../ui/state/content/content.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { runTransition } from '../../../ui/state/playback/transitions.ts';

// The first load includes this file, so the rest loads on demand.
const evictRuns = async (): Promise<void> => (await import('../../../ui/state/runs/discard-run.ts')).evictRuns();

export function watchStoredRuns(): void {
  useRunState.subscribe(({ run }, before) => {
    if (run?.storage.kind === 'indexeddb' && before.run !== null && run.id !== before.run.id) void evictRuns();
  });
  const followLectures = (): void => {
    if (contentItemsOfKind(contentStore.items, 'lecture').length === 0) return;
    unsubscribe();
    void runTransition(async () => (await import('../../../ui/state/lecture/follow-stored-lecture.ts')).followStoredLectures());
  };
  const unsubscribe = useContentItems.subscribe(followLectures);
  followLectures();
}
