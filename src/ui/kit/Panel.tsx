// Titled panels and their sections.
import { X } from 'lucide-react';
import { createContext, use, useId, type ReactNode } from 'react';
import { ToolButton } from './Button.tsx';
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
