import { useLayoutMode } from '../../kit/layout-mode.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { useUiState } from '../../state/ui-state.ts';
import { secondStageComponent } from '../load-second-stage.ts';

const ScenarioSuggestions = secondStageComponent((stage) => stage.ScenarioSuggestions);

/** A run with bookmarks is a lecture or an assignment, whose answers a suggestion could give away. */
export function useShowsSuggestions(): boolean {
  const allowsHints = useUiState((c) => c.hints && c.lecture === 'off');
  return useRunState(({ run }) => run?.suggestions !== undefined && run.bookmarks.length === 0) && allowsHints;
}

/** Shows the suggestions of the run's scenario, if it has any. */
export function SuggestionsSlot() {
  const run = useRunState((s) => s.run);
  // On a phone, a violation's long caption needs the space that the suggestions take.
  const isAtViolation = useRunState((s) => s.frame?.board?.step?.kind === 'violation');
  const isPhone = useLayoutMode() === 'phone';
  if (!useShowsSuggestions() || (isPhone && isAtViolation)) return null;
  return <ScenarioSuggestions key={run!.id} suggestions={run!.suggestions!} />;
}
