import { Suspense } from 'react';
import { useInstructionPanel } from '../../state/feature-registry.ts';
import { lazyComponent } from '../../state/lazy-component.ts';
import { useRunState } from '../../state/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';

const ScenarioSuggestions = lazyComponent(async () => (await import('./ScenarioSuggestions.tsx')).ScenarioSuggestions);

/** Lessons, assignments and lectures have their own instructions, and a suggestion could give their answers away. */
export function useShowsSuggestions(): boolean {
  const hasSuggestions = useRunState(({ run }) => run?.suggestions !== undefined && run.lecture === undefined);
  const hasQuestion = useRunState(({ run }) => run?.bookmarks.some(({ question }) => question !== undefined) === true);
  const allowsHints = useUiState((c) => c.hints);
  return useInstructionPanel() === null && hasSuggestions && !hasQuestion && allowsHints;
}

/** Shows the suggestions of the run's scenario, if it has any. */
export function SuggestionsSlot() {
  const run = useRunState((s) => s.run);
  if (!useShowsSuggestions()) return null;
  return (
    <Suspense>
      <ScenarioSuggestions key={run!.id} suggestions={run!.suggestions!} />
    </Suspense>
  );
}
