// Drawer for the model checker, which explores the states reachable from the playhead. The exploration runs in a worker
// (features/explore/state/exploration.ts).
import { Link } from 'lucide-react';
import { useExploration } from '../state/exploration.ts';
import { copyExplorationLink } from '../state/exploration-links.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { MigrateRunPrompt } from '../../../ui/panels/start/MigrateRunPrompt.tsx';
import { ExploreForm } from './ExploreForm.tsx';
import { ExplorationResults } from './ExplorationResults.tsx';
import { describeExplorationStatus } from './explore-labels.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { Button } from '../../../ui/kit/Button.tsx';
import './explore.css';

export function ExploreDrawer() {
  const exploring = useExploration();
  const legacyEngine = useRunState((s) => s.earlierEngine);
  // The model checker does not support runs on an older engine version.
  if (legacyEngine !== null) return <MigrateRunPrompt version={legacyEngine} />;
  return (
    <div className="kit-form explore">
      <ExploreForm exploring={exploring} />
      <Status className="unseen">{describeExplorationStatus(exploring)}</Status>
      {exploring.stage === 'failed' && (
        <p className="explore-failed" role="alert">
          {exploring.error}
        </p>
      )}
      {exploring.from !== null && exploring.frame !== null && (
        <ExplorationResults from={exploring.from} frame={exploring.frame} request={exploring.options} />
      )}
      {exploring.stage === 'done' && (
        <Button icon={Link} onClick={() => void copyExplorationLink(exploring.explored!)}>
          Copy a link to this exploration
        </Button>
      )}
    </div>
  );
}
