// The page's notices. They are in the header, or at the bottom of an embed.
import { NoticeBar } from '../../ui/kit/NoticeBar.tsx';
import { useOpenDialogs } from '../../ui/state/page/open-dialogs.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';

export function PageNotices() {
  const notices = useRunState((s) => s.notices);
  const isDialogOpen = useOpenDialogs(({ closers }) => closers.length > 0);
  // A banner already shows that the run is open in another tab.
  const shown = notices.filter((n) => n.id !== 'storage-read-only' && !(isDialogOpen && n.showsInDialog === true));
  return <NoticeBar notices={shown} />;
}
