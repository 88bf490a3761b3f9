import type { LucideIcon } from 'lucide-react';
import type { ComponentPropsWithRef } from 'react';
import type { CommandId } from '../state/feature-registry.ts';
import { useLockReason } from '../state/controls/locks.ts';
import type { Permissions } from '../state/engine/run-state.ts';
import { toAriaKeyShortcuts } from '../state/controls/shortcut.ts';
import { useEnabledShortcut } from './KeyHint.tsx';
import { Tooltip } from './Tooltip.tsx';
import { useWaitingClick } from './use-waiting-click.ts';
import './kit.css';

interface BaseButtonProps extends Omit<ComponentPropsWithRef<'button'>, 'type'> {
  readonly icon?: LucideIcon | undefined;
  readonly type?: 'button' | 'submit';
  /** Visual variant. 'primary' marks the main action, 'quiet' has no border, 'link' is underlined text, and 'danger' marks a destructive action. */
  readonly variant?: 'plain' | 'primary' | 'quiet' | 'link' | 'danger';
  readonly size?: 'sm' | 'md' | 'lg';
  /** Whether a toggle button is on. Undefined for an ordinary button. */
  readonly pressed?: boolean | undefined;
  /** Shows this command's keyboard shortcut. To run the command as well, use CommandButton. */
  readonly keys?: CommandId | undefined;
  readonly tooltipSide?: 'top' | 'right' | 'bottom' | 'left';
}

export interface ButtonProps extends BaseButtonProps {
  /** One sentence that describes the action. An `IconButton` shows its label by default. */
  readonly tooltip?: string | undefined;
  /** Without these permissions, the button is disabled and its tooltip gives the reason. */
  readonly needs?: Permissions | undefined;
}

interface IconButtonProps extends ButtonProps {
  readonly label: string;
}

export function Button({ tooltip: description, tooltipSide = 'top', needs, ...rest }: ButtonProps) {
  const lock = useLockReason(needs);
  const tooltip = lock ?? description;
  const button = <BaseButton {...rest} {...(lock !== undefined && { 'aria-disabled': true, onClick: undefined })} />;
  if (tooltip === undefined) return button;
  return (
    <Tooltip text={tooltip} keys={rest.keys} side={tooltipSide}>
      {button}
    </Tooltip>
  );
}

export function IconButton({ label, tooltip = label, ...rest }: IconButtonProps) {
  return <Button {...rest} tooltip={tooltip} aria-label={label} data-icon-only="" />;
}

/** A small, borderless icon button for toolbars and pagers. */
export const ToolButton = (props: IconButtonProps) => <IconButton variant="quiet" size="sm" {...props} />;

function BaseButton({ icon: Icon, variant = 'plain', size = 'md', pressed, keys, className, children, ...rest }: BaseButtonProps) {
  const key = useEnabledShortcut(keys);
  const click = useWaitingClick(rest.onClick);
  return (
    <button
      type="button"
      className={`kit-button${className === undefined ? '' : ` ${className}`}`}
      data-look={variant}
      data-size={size}
      aria-pressed={pressed}
      aria-keyshortcuts={key === undefined ? undefined : toAriaKeyShortcuts(key)}
      {...rest}
      {...click}
    >
      {Icon !== undefined && <Icon className="kit-icon" aria-hidden />}
      {children}
    </button>
  );
}
