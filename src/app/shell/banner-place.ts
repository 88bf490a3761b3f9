// Where the guided view shows its banners. The place is fixed when a run opens, so that a later banner does not move the board.
import { create } from 'zustand';
import { isUnsafeConfig } from '../../core/sim/config/unsafe-config.ts';
import { useEditorNavigation } from '../../addons/build-paxos/state/editor-navigation.ts';
import { useRunState, isOldRun } from '../../ui/state/engine/run-state.ts';
import { useUiState } from '../../ui/state/ui-state.ts';
import { isElectionTimeoutTooShort } from '../../core/sim/config/election-time.ts';

/** `row` is above the board, `header` replaces the run's title, and `lesson` is the top of the lesson's panel. */
type BannerPlace = 'row' | 'header' | 'lesson';

interface OpenedRun {
  readonly session: string | null;
  readonly hadBanner: boolean;
}

const useOpenedRun = create<OpenedRun>(() => ({ session: null, hadBanner: false }));

// A run's first frame arrives with the run or after it.
useRunState.subscribe(({ run, frame }, before) => {
  if (run === null || frame === null || frame === before.frame || run.session === useOpenedRun.getState().session) return;
  const hadBanner =
    run.readOnly ||
    isOldRun({ run }) ||
    isUnsafeConfig(frame.config) ||
    isElectionTimeoutTooShort(frame) ||
    run.marks.some(({ kind }) => kind === 'violation');
  useOpenedRun.setState({ session: run.session, hadBanner });
});

/** Whether the row keeps its height even at steps without a banner. */
export function useReservesBannerRow(): boolean {
  const hasBrokenLine = useRunState(({ run, original }) => run !== null && original?.of === run.id);
  // The editor opens many runs, and needs the height.
  const isEditing = useEditorNavigation((s) => s.isOpen);
  return (useOpenedRun(({ hadBanner }) => hadBanner) || hasBrokenLine) && !isEditing;
}

export function useBannerPlace(): BannerPlace {
  const reservesRow = useReservesBannerRow();
  return useUiState(({ embed, lesson }) => {
    // An embed has neither a header nor a lesson's panel.
    if (embed) return 'row';
    if (lesson !== '') return 'lesson';
    return reservesRow ? 'row' : 'header';
  });
}
