// Shows notices at the right above the timeline until they are dismissed. On phones they get their own row so that they cover nothing, and
// all but errors dismiss automatically.
import { dismissNotice, useRunState } from '../../ui/state/run-state.ts';
import { NoticeList } from '../../ui/kit/Notices.tsx';
import { useLayoutMode } from '../../ui/kit/layout-mode.ts';
import { useOpenDialogs } from '../../ui/kit/open-dialogs.ts';

export function NoticeArea() {
  const notices = useRunState((s) => s.notices);
  const phone = useLayoutMode() === 'phone';
  const isDialogOpen = useOpenDialogs(({ closers }) => closers.length > 0);
  // A banner already shows that the run is open in another tab.
  const shown = notices.filter((n) => n.id !== 'storage-read-only' && !(isDialogOpen && n.showsInDialog === true));
  return (
    <div className="notice-area">
      <NoticeList notices={shown} transient={phone} onDismiss={dismissNotice} />
    </div>
  );
}
