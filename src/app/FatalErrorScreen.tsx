// Replaces the page after a rendering error that no panel's boundary caught. The engine runs in its worker and is not affected.
import type { ReactNode } from 'react';
import { saveRunAsFile } from '../ui/state/actions.ts';
import { Button } from '../ui/kit/Button.tsx';
import './failure.css';

export function FatalErrorScreen({ error, retry }: { readonly error: Error; readonly retry: () => void }): ReactNode {
  return (
    <main className="failure" role="alert">
      <h1>The page could not be shown</h1>
      <p>The error was “{error.message}”. Your run is not affected. Reload the page to continue, or save the run as a file.</p>
      <p className="kit-actions">
        <Button variant="primary" onClick={() => location.reload()}>
          Reload the page
        </Button>
        <Button onClick={() => void saveRunAsFile()}>Save the run</Button>
        <Button onClick={retry}>Try again</Button>
      </p>
      <details>
        <summary>Technical details</summary>
        <pre>{error.stack ?? error.message}</pre>
      </details>
    </main>
  );
}
