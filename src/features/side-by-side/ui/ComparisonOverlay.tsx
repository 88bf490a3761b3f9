// Loads the side-by-side view when a comparison is requested.
import { NoticeBoundary } from '../../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { useCloseOnBack } from '../../../ui/state/page/open-dialogs.ts';
import { closeComparison, useComparisonRequest } from '../state/open-comparison.ts';

const ComparisonDialog = lazyComponent(async () => (await import('./ComparisonDialog.tsx')).ComparisonDialog);

export function ComparisonOverlay() {
  const { request } = useComparisonRequest();
  return (
    request !== null && (
      <NoticeBoundary loading={<CloseOnBack />} onError={closeComparison}>
        <ComparisonDialog request={request} />
      </NoticeBoundary>
    )
  );
}

/** The browser's Back button must not leave the run while the view's code loads. */
function CloseOnBack() {
  useCloseOnBack(closeComparison);
  return null;
}
