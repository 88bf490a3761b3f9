// Where the page shows its banners. The place is fixed when a run opens, so that a later banner does not move the board.
import { create } from 'zustand';
import { isUnsafeConfig } from '../../core/sim/config/unsafe-config.ts';
import { useEditorNavigation } from '../../addons/build-paxos/state/editor-navigation.ts';
import { useRunState, isOldRun } from '../../ui/state/engine/run-state.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isElectionTimeoutTooShort } from '../../core/sim/config/election-time.ts';

/** `row` is above the board, `header` is the place of the notices, and `lesson` is the top of the lesson's panel. */
type BannerPlace = 'row' | 'header' | 'lesson';

interface OpenedRun {
  readonly session: string | null;
  readonly hadBanner: boolean;
}

const useOpenedRun = create<OpenedRun>(() => ({ session: null, hadBanner: false }));

// A run's first frame arrives with the run or after it.
useRunState.subscribe(({ run, frame }, before) => {
  if (run === null || frame === null || frame === before.frame || run.session === useOpenedRun.getState().session) return;
  const hadBanner = run.readOnly || isOldRun({ run }) || isUnsafeConfig(frame.config) || isElectionTimeoutTooShort(frame);
  useOpenedRun.setState({ session: run.session, hadBanner });
});

/** Whether the row keeps its height even at steps without a banner. */
function useReservesBannerRow(): boolean {
  const hasBrokenLine = useRunState(({ run, original }) => run !== null && original?.of === run.id);
  // The editor opens many runs, and needs the height.
  const isEditing = useEditorNavigation((s) => s.isOpen);
  return (useOpenedRun(({ hadBanner }) => hadBanner) || hasBrokenLine) && !isEditing;
}

export function useBannerPlace(): BannerPlace {
  const reservesRow = useReservesBannerRow();
  return useUiState(({ embed, lesson, view }) => {
    // In an embed and in All panels, no lesson's panel stands beside the board.
    if (lesson !== '' && view === 'guided' && !embed) return 'lesson';
    return reservesRow ? 'row' : 'header';
  });
}
