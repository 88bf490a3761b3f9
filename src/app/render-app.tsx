// Renders the app and installs the theme, shortcuts and console API. Shared by all entry points, which supply the design tokens,
// the fonts and the engine.
import '../ui/base.css';
import '../ui/kit/layout.css';
import { StrictMode, type ReactNode } from 'react';
import type { Root } from 'react-dom/client';
import { ErrorBoundary } from '../ui/kit/Boundaries.tsx';
import { startBoardRequests } from '../ui/state/engine/board-request.ts';
import { watchNotation } from '../ui/state/page/notation.ts';
import { installFocusRecovery } from '../ui/kit/focus.ts';
import { saveRunAsFile } from '../ui/state/runs/save-run.ts';
import { Shell } from './shell/Shell.tsx';
import { StartScreen } from './StartScreen.tsx';
import { installConsoleApi } from './console.ts';
import { installShortcuts } from './keyboard.ts';
import { applyAppearance } from './theme.ts';
import { Button } from '../ui/kit/Button.tsx';
import './failure.css';
import { watchDefaultSpeed } from '../ui/state/playback/speed.ts';
import { watchSavedRun } from '../ui/state/runs/saved-run.ts';
import { startPlayback } from '../ui/state/playback/playback.ts';
import { installAutoPause } from './auto-pause.ts';
import { startNodeColors } from '../ui/state/page/node-colors.ts';

export function renderApp(root: Root): void {
  applyAppearance();
  watchNotation();
  installShortcuts();
  startBoardRequests();
  startNodeColors();
  watchDefaultSpeed();
  watchSavedRun(() => void startPlayback());
  installAutoPause();
  installFocusRecovery();
  installConsoleApi();
  root.render(
    <StrictMode>
      <ErrorBoundary fallback={(error, retry) => <FatalErrorScreen error={error} retry={retry} />}>
        <StartScreen />
        <Shell />
      </ErrorBoundary>
    </StrictMode>,
  );
}

/** Replaces the page after a rendering error that no panel's boundary caught. The engine runs in its worker and is not affected. */
function FatalErrorScreen({ error, retry }: { readonly error: Error; readonly retry: () => void }): ReactNode {
  return (
    <main className="failure" data-watchable role="alert">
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
