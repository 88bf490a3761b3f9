// The page's notices. They are in the header, or at the top of an embed.
import { NoticeList } from '../../ui/kit/Notices.tsx';
import { dismissNotice } from '../../ui/state/page/notices.ts';
import { useOpenDialogs } from '../../ui/state/page/open-dialogs.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';

export function PageNotices() {
  const notices = useRunState((s) => s.notices);
  const isDialogOpen = useOpenDialogs(({ closers }) => closers.length > 0);
  // A banner already shows that the run is open in another tab.
  const shown = notices.filter((n) => n.id !== 'storage-read-only' && !(isDialogOpen && n.showsInDialog === true));
  return <NoticeList notices={shown} transient onDismiss={dismissNotice} />;
}
