import type { LucideIcon } from 'lucide-react';
import type { ReactNode } from 'react';
import './panel.css';

export interface EmptyStateProps {
  readonly icon?: LucideIcon;
  readonly title: string;
  readonly text?: ReactNode;
  readonly action?: ReactNode;
  /** Lets the keyboard scroll a placeholder that has no action to focus. */
  readonly isFocusable?: boolean;
}

/** Placeholder for an empty view, with a hint and an optional action. */
export function EmptyState({ icon: Icon, title, text, action, isFocusable }: EmptyStateProps) {
  return (
    <div className="kit-empty" tabIndex={isFocusable ? 0 : undefined}>
      {Icon !== undefined && <Icon className="kit-empty-icon" aria-hidden />}
      <p className="kit-empty-title">{title}</p>
      {text !== undefined && <p>{text}</p>}
      {action}
    </div>
  );
}
