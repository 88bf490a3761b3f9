// Boundaries around the parts of the page, so that a part that is loading or has failed does not affect the others.
import { Suspense, use, type ReactNode } from 'react';
import { reportDisplayError } from '../state/run-state.ts';
import { Button } from './Button.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import { PanelCloseContext } from './Panel.tsx';

interface BoundaryProps {
  /** Shown while the children's code loads. */
  readonly loading?: ReactNode;
  readonly children: ReactNode;
}

interface PanelBoundaryProps extends BoundaryProps {
  /** Closes the failed panel. Defaults to the PanelClose context. */
  readonly onClose?: (() => void) | undefined;
}

/** Error and loading boundary for a panel or drawer. An error replaces its contents. */
export function PanelBoundary({ loading = null, onClose, children }: PanelBoundaryProps): ReactNode {
  const closePanel = use(PanelCloseContext);
  return (
    <ErrorBoundary fallback={(error, retry) => <PanelError error={error} retry={retry} close={onClose ?? closePanel} />}>
      <Suspense fallback={loading}>{children}</Suspense>
    </ErrorBoundary>
  );
}

/** Error and loading boundary for a dialog, popup or bar. An error removes the children and shows a notice. */
export function NoticeBoundary({ loading = null, onError, children }: BoundaryProps & { readonly onError?: () => void }): ReactNode {
  const report = (error: Error): void => {
    reportDisplayError(error);
    onError?.();
  };
  return (
    <ErrorBoundary fallback={() => null} onError={report}>
      <Suspense fallback={loading}>{children}</Suspense>
    </ErrorBoundary>
  );
}

interface PanelErrorProps {
  readonly error: Error;
  readonly retry: () => void;
  readonly close: (() => void) | null;
}

function PanelError({ error, retry, close }: PanelErrorProps): ReactNode {
  return (
    <div className="kit-panel-error" role="alert">
      <p className="kit-panel-error-title">This panel could not be shown</p>
      <p>Your run is not affected, and the rest of the page still works.</p>
      <div>
        <Button onClick={retry}>Try again</Button>
        <Button onClick={() => location.reload()}>Reload the page</Button>
        {close !== null && <Button onClick={close}>Close</Button>}
      </div>
      <code>{error.message}</code>
    </div>
  );
}
