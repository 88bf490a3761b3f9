// Starts the eviction of runs, and the code for stored lectures once there is one.
import { useContentItems } from '../../../ui/state/content/content.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { listStoredLectures } from '../../../ui/state/lecture/stored-lectures.ts';
import { runTransition } from '../../../ui/state/playback/transitions.ts';
import { evictRuns } from '../../../ui/state/runs/discard-run.ts';

export function watchStoredRuns(): void {
  useRunState.subscribe(({ run }, before) => {
    if (run?.storage.kind === 'indexeddb' && before.run !== null && run.id !== before.run.id) void evictRuns();
  });
  const followLectures = (): void => {
    if (listStoredLectures().length === 0) return;
    unsubscribe();
    void runTransition(async () => (await import('../../../ui/state/lecture/follow-stored-lecture.ts')).followStoredLectures());
  };
  const unsubscribe = useContentItems.subscribe(followLectures);
  followLectures();
}
