// The notices, above the time bar at the right, each until it is dismissed. On a phone they have a line of their own, so that they cover nothing, and
// all but errors go by themselves.
import { dismissNotice, useRunState } from '../../ui/state/run-state.ts';
import { Notices } from '../../ui/kit/Notices.tsx';
import { useLayoutMode } from '../../ui/kit/layout-mode.ts';

export function NoticeArea() {
  const notices = useRunState((s) => s.notices);
  const phone = useLayoutMode() === 'phone';
  // That another tab has the run is said by a band, for as long as it is so.
  const shown = notices.filter((n) => n.id !== 'storage-read-only');
  return (
    <div className="notice-area">
      <Notices notices={shown} passing={phone} onDismiss={dismissNotice} />
    </div>
  );
}
