// Whether the user is only viewing a run from a file, a link or My runs. Such a run never gets new events without a notice.
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { engine } from '../engine/engine-client.ts';
import { readLocalJson, writeLocalJson } from '../persistence/local-storage.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { useRunState } from '../engine/run-state.ts';
import { useUiState } from '../ui-state.ts';
import { offerAtEndOfOldRun } from './old-run.ts';
import { getPermissions } from '../page/permissions.ts';

const STORAGE_KEY = 'synod.viewed-run';

/** The ID of the saved run that was opened last, until the user acts in it or lengthens it. */
let viewedRun = readLocalJson(STORAGE_KEY);

export function setViewedRun(id: string | null): void {
  if (id !== viewedRun) writeLocalJson(STORAGE_KEY, id);
  viewedRun = id;
}

/** The runs of stories, lessons and assignments exist to be continued. */
export function isViewingSavedRun({ run, frame } = useRunState.getState()): boolean {
  return (
    run?.id === viewedRun && useUiState.getState().lesson === '' && assignedBookmark(run) === undefined && frame?.board?.story === undefined
  );
}

/** `keepPlaying` continues beyond the end of the saved run. */
export function watchSavedRun(keepPlaying: () => void): void {
  let isOpeningSavedRun = false;
  engine.requestListeners.add((type) => {
    if (type === 'open-trace' || type === 'open-run') isOpeningSavedRun = true;
    else if (type === 'open-scenario' || type === 'open-config' || type === 'move-run' || type === 'start') isOpeningSavedRun = false;
  });
  useRunState.subscribe((now, before) => {
    const { run } = now;
    if (run === null || before.run === null) return;
    if (run.session !== before.run.session) return setViewedRun(isOpeningSavedRun ? run.id : null);
    if (!isViewingSavedRun(now)) return;
    const savedEnd = before.run.branches.find(({ id }) => id === run.branches.find((b) => b.current)?.id)?.tipEvent;
    if (run.acts !== before.run.acts || savedEnd === undefined) {
      setViewedRun(null);
      dismissNotice('recorded-end');
    } else if (run.tipEvent > savedEnd) {
      setViewedRun(null);
      showNotice({ id: 'recorded-end', title: 'The run continues beyond its recorded end', text: 'New events are added to this copy.' });
    } else if (
      before.playing &&
      !before.live &&
      !now.playing &&
      now.live &&
      now.frame?.violation === null &&
      getPermissions().showsAdvice
    ) {
      dismissNotice('alone');
      if (offerAtEndOfOldRun()) return;
      showNotice({
        id: 'recorded-end',
        title: 'End of the recorded run',
        text: 'Keep playing to simulate new events, or press Home to go back to the start.',
        action: { label: 'Keep playing', run: keepPlaying },
      });
    }
  });
}
