import { useRunState } from '../../state/engine/run-state.ts';
import { useShownViolation } from '../../state/engine/shown-violation.ts';
import { useUiState } from '../../state/ui-state.ts';
import { secondStageComponent } from '../load-second-stage.ts';

const ScenarioSuggestions = secondStageComponent((stage) => stage.ScenarioSuggestions);

/** A run with bookmarks is a lecture or an assignment, whose answers a suggestion could give away. */
export function useShowsSuggestions(): boolean {
  const allowsHints = useUiState((c) => c.hints && c.lecture === 'off');
  return useRunState(({ run }) => run?.suggestions !== undefined && run.bookmarks.length === 0) && allowsHints;
}

/** Shows the suggestions of the run's scenario, if it has any. They describe the run as it opens, so a later violation ends them. */
export function SuggestionsSlot() {
  const run = useRunState((s) => s.run);
  const violation = useShownViolation();
  const isOutdated = violation !== null && violation.event >= (run?.introduction?.event ?? 0);
  if (!useShowsSuggestions() || isOutdated) return null;
  return <ScenarioSuggestions key={run!.id} suggestions={run!.suggestions!} />;
}
