// Explains that a run uses a legacy engine, and offers to migrate it to the current engine.
import { useState } from 'react';
import { migrateToCurrentEngine } from '../../state/run-files.ts';
import { Button } from '../../kit/Button.tsx';
import './start.css';

export function MigrateRunPrompt({ version }: { readonly version: number }) {
  const [migrating, setMigrating] = useState(false);
  const migrate = async (): Promise<void> => {
    setMigrating(true);
    await migrateToCurrentEngine();
    setMigrating(false);
  };
  return (
    <>
      <p className="migrate-intro">
        Engine {version} made this run and goes on with it, so that it stays as it was. Newer rules and tools need today’s engine. There the
        same inputs may lead to other events; the run as it is stays among My runs.
      </p>
      <Button disabled={migrating} onClick={() => void migrate()}>
        {migrating ? 'One moment' : 'Move to today’s engine'}
      </Button>
    </>
  );
}
