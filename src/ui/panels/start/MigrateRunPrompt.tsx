// Explains that a run uses an earlier engine, and offers to migrate it to the current engine.
import { useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { migrateToCurrentEngine } from '../../state/runs/open-run.ts';
import './start.css';

export function MigrateRunPrompt() {
  const version = useRunState((s) => s.earlierEngine);
  const [migrating, setMigrating] = useState(false);
  const migrate = async (): Promise<void> => {
    setMigrating(true);
    await migrateToCurrentEngine();
    setMigrating(false);
  };
  return (
    <>
      <p className="migrate-intro">
        This run uses engine {version} so that it replays unchanged, including that engine’s known bugs. On engine {ENGINE_VERSION}, the
        same inputs may produce different events. The original run stays in My runs.
      </p>
      <Button disabled={migrating} onClick={() => void migrate()}>
        {migrating ? 'Replaying…' : `Replay on engine ${ENGINE_VERSION} as a new run`}
      </Button>
    </>
  );
}
