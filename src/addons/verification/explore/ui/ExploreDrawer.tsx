// Drawer for the model checker, which explores the states reachable from the playhead. The exploration runs in a worker
// (addons/verification/explore/state/exploration.ts).
import { Link, Split, Square } from 'lucide-react';
import { useEffect } from 'react';
import { nodeName, sameJson } from '../../../../base/index.ts';
import { faultLabelOf, modelCheckerFaultsOf, type ModelCheckerFault } from '../../model/search/bounds.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { OldRunPrompt } from '../../../../ui/panels/OldRunPrompt.tsx';
import { useRunState, isOldRun } from '../../../../ui/state/engine/run-state.ts';
import {
  applySuggestedBounds,
  BASIC_FAULTS,
  copyExplorationLink,
  isExploring,
  setExplorationCondition,
  setExplorationFaultLimit,
  startExploring,
  stopExploring,
  useExploration,
  type ExplorationState,
} from '../state/exploration.ts';
import { describeExplorationStatus, ExplorationResults } from './ExplorationResults.tsx';
import { useMode, useTerms } from '../../../../ui/state/engine/run-mode.ts';
import { nameBugs } from '../../../../ui/panels/controls/field-values.ts';
import { suggestBounds } from '../model/suggested-bounds.ts';
import './explore.css';

const ADVANCED_FAULTS: readonly ModelCheckerFault[] = ['reads', 'changes', 'copies', 'retries', 'timers', 'waits'];
const BUDGET_OPTIONS = [0, 1, 2, 3];

/** In a run with a rule off, sets the bounds once to those that its violation needs, and says so. */
function BoundsForBug({ exploring }: { readonly exploring: ExplorationState }) {
  const config = useRunState((s) => s.frame?.config);
  const suggested = config === undefined ? null : suggestBounds(config);
  const isDue = !exploring.hasBoundsForRun && exploring.stage === 'idle';
  useEffect(() => {
    if (isDue && suggested !== null) applySuggestedBounds(suggested);
  }, [isDue, suggested]);
  if (config === undefined || config.switches.length === 0) return null;
  if (suggested === null)
    return (
      <p className="kit-sentence">
        A violation with {nameBugs(config.switches)} may need more steps than a search from a new cluster can cover. Start from a later
        event, after the faults that it needs.
      </p>
    );
  const bug = nameBugs([suggested.ruleSwitch]);
  return sameJson(suggested.faults, exploring.options.faults) ? (
    <p className="kit-sentence">These bounds are enough for {bug} to violate an invariant in a new cluster of three nodes.</p>
  ) : (
    <Button size="sm" disabled={isExploring(exploring)} onClick={() => applySuggestedBounds(suggested)}>
      Set the bounds for {bug}
    </Button>
  );
}

function ExploreForm({ exploring }: { readonly exploring: ExplorationState }) {
  const t = useTerms();
  const { options, isStopping, showsAllBounds } = exploring;
  const { config, hasLeader } = useMode();
  const isAvailable = (fault: ModelCheckerFault): boolean => modelCheckerFaultsOf(config).includes(fault);
  const busy = isExploring(exploring);
  const renderBudget = (fault: ModelCheckerFault) => (
    <Segmented
      key={fault}
      label={faultLabelOf(fault, config).label}
      sentence={faultLabelOf(fault, config).describe(t)}
      value={String(options.faults[fault])}
      options={[...new Set([...BUDGET_OPTIONS, options.faults[fault]])].map((n) => ({ value: String(n), label: n }))}
      disabled={busy}
      onChange={(value) => setExplorationFaultLimit(fault, Number(value))}
    />
  );
  return (
    <form
      className="kit-form"
      onSubmit={(e) => {
        e.preventDefault();
        if (!busy) void startExploring();
      }}
    >
      <p className="kit-sentence">
        Starting from the current event, the model checker tries every order in which messages can arrive or be lost. Set how many times
        each of these may also happen.
      </p>
      <div className="kit-form explore-faults">{BASIC_FAULTS.filter(isAvailable).map(renderBudget)}</div>
      <details
        className="explore-more"
        open={showsAllBounds}
        onToggle={(e) => useExploration.setState({ showsAllBounds: e.currentTarget.open })}
      >
        <summary>More bounds</summary>
        <div className="kit-form explore-faults">{ADVANCED_FAULTS.filter(isAvailable).map(renderBudget)}</div>
      </details>
      <BoundsForBug exploring={exploring} />
      <TextField
        label="Condition to reach (optional)"
        className="explore-question"
        placeholder={`${hasLeader ? 'leader' : 'chosen 1 on'} ${nodeName(3)}`}
        spellCheck={false}
        value={options.condition}
        disabled={busy}
        onChange={(e) => setExplorationCondition(e.target.value)}
      />
      {busy ? (
        <Button icon={Square} disabled={isStopping} data-key-target="explore" onClick={stopExploring}>
          {isStopping ? 'Stopping' : 'Stop'}
        </Button>
      ) : (
        <Button type="submit" variant="primary" icon={Split} data-key-target="explore">
          Try every order
        </Button>
      )}
    </form>
  );
}

export function ExploreDrawer() {
  const exploring = useExploration();
  if (useRunState(isOldRun)) return <OldRunPrompt />;
  return (
    <div className="kit-form explore">
      <ExploreForm exploring={exploring} />
      <Status className="unseen">{describeExplorationStatus(exploring)}</Status>
      {exploring.stage === 'failed' && (
        <p className="explore-failed" role="alert">
          {exploring.error}
        </p>
      )}
      {exploring.from !== null && exploring.report !== null && <ExplorationResults from={exploring.from} report={exploring.report} />}
      {exploring.stage === 'done' && (
        <Button icon={Link} onClick={() => void copyExplorationLink(exploring.from!)}>
          Copy a link to this exploration
        </Button>
      )}
    </div>
  );
}
