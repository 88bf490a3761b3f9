import { NoticeBoundary } from '../../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../../ui/state/page/lazy-component.ts';
import { useUpdatePrompt } from '../../../ui/state/documents/update-prompt.ts';

const LazyUpdateDialog = lazyComponent(async () => (await import('./UpdateDialog.tsx')).UpdateDialog);

export function UpdatePrompt() {
  const { question } = useUpdatePrompt();
  return (
    question !== null && (
      <NoticeBoundary onError={() => question.answer('cancel')}>
        <LazyUpdateDialog {...question} />
      </NoticeBoundary>
    )
  );
}
