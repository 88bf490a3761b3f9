// Pill-shaped label for a status or count. Renders as a button if `onClick` is set.
import type { LucideIcon } from 'lucide-react';
import type { ComponentPropsWithRef, ReactNode } from 'react';
import './kit.css';

export interface ChipProps extends Omit<ComponentPropsWithRef<'button'>, 'type'> {
  readonly tone?: 'plain' | 'ok' | 'warn' | 'bad';
  readonly icon?: LucideIcon | undefined;
  /** ID of the node whose color the chip uses. */
  readonly node?: number | undefined;
  readonly children: ReactNode;
}

/** Pill-shaped label for a status or count. Renders as a button if `onClick` is set. */
export function Chip({ tone = 'plain', icon: Icon, node, children, onClick, className, ...rest }: ChipProps) {
  const content = (
    <>
      {Icon !== undefined && <Icon className="kit-icon" aria-hidden />}
      {children}
    </>
  );
  const shared = { className: `kit-chip${className === undefined ? '' : ` ${className}`}`, 'data-tone': tone, 'data-node': node };
  // A non-interactive chip still forwards the ref and handlers that a tooltip trigger needs.
  return onClick === undefined ? (
    <span {...shared} {...(rest as ComponentPropsWithRef<'span'>)}>
      {content}
    </span>
  ) : (
    <button type="button" {...shared} onClick={onClick} {...rest}>
      {content}
    </button>
  );
}
