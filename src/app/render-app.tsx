// Renders the app and installs the theme, shortcuts and console API. Shared by all entry points, which supply the fonts and the engine.
import '../ui/tokens.css';
import '../ui/base.css';
import '../ui/kit/layout.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx';
import { installFocusRecovery } from '../ui/kit/focus-restore.ts';
import { Shell } from './shell/Shell.tsx';
import { installConsoleApi } from './console.ts';
import { FatalErrorScreen } from './FatalErrorScreen.tsx';
import { installShortcuts } from './keyboard.ts';
import { applyAppearance } from './theme.ts';
import { startBoardRequests } from '../ui/state/board-request.ts';

export function renderApp(): void {
  applyAppearance();
  installShortcuts();
  startBoardRequests();
  installFocusRecovery();
  installConsoleApi();
  createRoot(document.getElementById('root')!).render(
    <StrictMode>
      <ErrorBoundary fallback={(error, retry) => <FatalErrorScreen error={error} retry={retry} />}>
        <Shell />
      </ErrorBoundary>
    </StrictMode>,
  );
}
