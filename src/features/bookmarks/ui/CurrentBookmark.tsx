import { Suspense } from 'react';
import { lazyComponent } from '../../../ui/kit/lazy-component.ts';
import { useInstructionPanel } from '../../../ui/state/active-guide.ts';
import { useRunState } from '../../../ui/state/run-state.ts';

const BookmarkCard = lazyComponent(async () => (await import('./BookmarkCard.tsx')).BookmarkCard);

/** Shows the bookmark at the playhead, unless the active side panel already shows bookmarks. */
export function CurrentBookmark() {
  const hasBookmarks = useRunState((s) => (s.run?.bookmarks.length ?? 0) > 0);
  const guide = useInstructionPanel();
  return <Suspense fallback={null}>{hasBookmarks && guide?.showsBookmarks !== true && <BookmarkCard />}</Suspense>;
}
