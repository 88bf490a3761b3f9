import { NoticeBoundary } from '../../../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../../../ui/state/page/lazy-component.ts';
import { useUpdatePrompt } from '../state/update-prompt.ts';

const LazyUpdateRunDialog = lazyComponent(async () => (await import('./UpdateRunDialog.tsx')).UpdateRunDialog);

export function UpdateRunPrompt() {
  const { question } = useUpdatePrompt();
  return (
    question !== null && (
      <NoticeBoundary onError={() => question.answer('cancel')}>
        <LazyUpdateRunDialog {...question} />
      </NoticeBoundary>
    )
  );
}
