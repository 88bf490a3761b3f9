// Boundaries that keep a part of the page that is loading or has failed from affecting the others.
import { Component, Suspense, use, type ReactNode } from 'react';
import { reportDisplayError } from '../state/page/error-reports.ts';
import { Button } from './Button.tsx';
import { PanelCloseContext } from './Panel.tsx';
import './panel.css';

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
    <div className="kit-panel-error" data-watchable role="alert">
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

interface ErrorBoundaryProps {
  /** Rendered in place of the children after an error. `retry` mounts the children again. */
  readonly fallback: (error: Error, retry: () => void) => ReactNode;
  readonly onError?: (error: Error) => void;
  readonly children: ReactNode;
}

interface ErrorBoundaryState {
  readonly error: Error | null;
}

const toError = (thrown: unknown): Error => (thrown instanceof Error ? thrown : new Error(String(thrown)));

/** Catches errors from rendering, effects and lazy loading in a subtree. */
export class ErrorBoundary extends Component<ErrorBoundaryProps, ErrorBoundaryState> {
  override state: ErrorBoundaryState = { error: null };

  static getDerivedStateFromError(thrown: unknown): ErrorBoundaryState {
    return { error: toError(thrown) };
  }

  override componentDidCatch(thrown: unknown): void {
    this.props.onError?.(toError(thrown));
  }

  override render(): ReactNode {
    const { error } = this.state;
    return error === null ? this.props.children : this.props.fallback(error, () => this.setState({ error: null }));
  }
}
