// Renders the app and installs the theme, shortcuts and console API. Shared by all entry points, which supply the fonts and the engine.
import '../ui/tokens.css';
import '../ui/base.css';
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { ErrorBoundary } from '../ui/kit/ErrorBoundary.tsx';
import { keepFocus } from '../ui/kit/focus-back.ts';
import { Shell } from './shell/Shell.tsx';
import { installConsole } from './console.ts';
import { Failure } from './Failure.tsx';
import { listenToKeys } from './keyboard.ts';
import { applyLook } from './look.ts';

export function drawPage(): void {
  applyLook();
  listenToKeys();
  keepFocus();
  installConsole();
  createRoot(document.getElementById('root')!).render(
    <StrictMode>
      <ErrorBoundary fallback={(error, retry) => <Failure error={error} retry={retry} />}>
        <Shell />
      </ErrorBoundary>
    </StrictMode>,
  );
}
