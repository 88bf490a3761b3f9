// Panels and sections, their placeholders, and the boundaries that keep a part that is loading or has failed from affecting the others.
import { EyeOff, X, type LucideIcon } from 'lucide-react';
import { Component, createContext, Suspense, use, useId, type ReactNode, type ComponentProps, type ComponentType } from 'react';
import { listFeatureHooks, type FeatureHooks } from '../state/feature-registry.ts';
import { useIsHiddenByQuestion, type AnswerSource } from '../state/open-question.ts';
import { reportDisplayError } from '../state/run-state.ts';
import { Button, ToolButton } from './Button.tsx';
import './panel.css';

/** Callback that closes the enclosing panel, provided by the shell. Null if the panel cannot be closed. */
export const PanelCloseContext = createContext<(() => void) | null>(null);

export interface PanelProps {
  readonly title: string;
  /** Replaces the visible title. The title remains available to screen readers. */
  readonly heading?: ReactNode;
  /** Secondary text shown next to the title. */
  readonly note?: ReactNode;
  /** Controls at the right end of the header. */
  readonly actions?: ReactNode;
  /** Removes the body's padding and scrolling, for diagrams and virtual lists. */
  readonly flush?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

export function Panel({ title, heading, note, actions, flush = false, className, children }: PanelProps) {
  const id = useId();
  const close = use(PanelCloseContext);
  return (
    <section className={`kit-panel${className === undefined ? '' : ` ${className}`}`} aria-labelledby={id}>
      <header className="kit-panel-head">
        <h2 id={id} className={heading === undefined ? undefined : 'unseen'}>
          {title}
        </h2>
        {heading}
        {note !== undefined && <div className="kit-panel-note">{note}</div>}
        <div className="kit-panel-actions">
          {actions}
          {close !== null && <ToolButton icon={X} label={`Close ${title}`} onClick={close} />}
        </div>
      </header>
      <div className="kit-panel-body" data-flush={flush || undefined}>
        {children}
      </div>
    </section>
  );
}

interface SectionProps {
  readonly title: string;
  readonly note?: ReactNode;
  /** The name by which the command palette finds the section. */
  readonly setting?: string;
  readonly children: ReactNode;
}

/** A titled section inside a drawer or panel. */
export function Section({ title, note, setting, children }: SectionProps) {
  const id = useId();
  return (
    <section className="kit-section" aria-labelledby={id} data-setting={setting}>
      <h3 id={id}>
        {title}
        {note !== undefined && <span className="kit-section-note">{note}</span>}
      </h3>
      {children}
    </section>
  );
}

export interface EmptyStateProps {
  readonly icon?: LucideIcon;
  readonly title: string;
  readonly text?: ReactNode;
  readonly action?: ReactNode;
}

/** Placeholder for an empty view, with a hint and an optional action. */
export function EmptyState({ icon: Icon, title, text, action }: EmptyStateProps) {
  return (
    <div className="kit-empty">
      {Icon !== undefined && <Icon className="kit-empty-icon" aria-hidden />}
      <p className="kit-empty-title">{title}</p>
      {text !== undefined && <p>{text}</p>}
      {action}
    </div>
  );
}

/** Replaces a panel's content while it could give away the answer to an open question. */
export function HiddenByQuestion({ source, children }: { readonly source: AnswerSource; readonly children: ReactNode }): ReactNode {
  return useIsHiddenByQuestion(source) ? <EmptyState icon={EyeOff} title="Hidden until the question is answered" /> : children;
}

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

type SlotName = 'BoardHint' | 'BrokenLineResult' | 'Overlay' | 'PathItemEnd';

/** Renders the components that features provide under the name `slot`. */
export function FeatureSlot<Name extends SlotName>({
  slot,
  ...props
}: { readonly slot: Name } & ComponentProps<NonNullable<FeatureHooks[Name]>>) {
  const components = listFeatureHooks(slot) as readonly ComponentType[];
  return (
    <Suspense>
      {components.map((Content, i) => (
        <Content key={i} {...props} />
      ))}
    </Suspense>
  );
}
