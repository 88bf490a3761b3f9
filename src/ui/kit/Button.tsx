import type { ComponentPropsWithRef, ReactElement } from 'react';
import type { LucideIcon } from 'lucide-react';
import { useActiveKey } from './KeyHint.tsx';
import { Tooltip } from './Tooltip.tsx';
import type { CommandId } from '../state/feature-registry.ts';
import { toAriaKeyShortcuts } from '../state/shortcut.ts';
import './kit.css';

interface BaseButtonProps extends Omit<ComponentPropsWithRef<'button'>, 'type'> {
  readonly icon?: LucideIcon | undefined;
  readonly type?: 'button' | 'submit';
  /** Visual variant. 'primary' marks the main action, 'quiet' has no border, and 'danger' marks a destructive action. */
  readonly variant?: 'plain' | 'primary' | 'quiet' | 'danger';
  readonly size?: 'sm' | 'md' | 'lg';
  /** State of a toggle button. */
  readonly pressed?: boolean | undefined;
  /** Shows this command's key. To run the command as well, use CommandButton. */
  readonly keys?: CommandId | undefined;
  readonly tooltipSide?: 'top' | 'right' | 'bottom' | 'left';
}

export interface ButtonProps extends BaseButtonProps {
  /** One sentence that describes the action. */
  readonly tooltip?: string | undefined;
}

export interface IconButtonProps extends BaseButtonProps {
  readonly label: string;
  /** Tooltip text. Defaults to the label. */
  readonly tooltip?: string | undefined;
}

export function Button({ tooltip, tooltipSide, ...rest }: ButtonProps) {
  const button = <BaseButton {...rest} />;
  return withTooltip(button, tooltip, rest.keys, tooltipSide);
}

export function IconButton({ label, tooltip, tooltipSide, ...rest }: IconButtonProps) {
  const button = <BaseButton {...rest} aria-label={label} data-icon-only="" />;
  return withTooltip(button, tooltip ?? label, rest.keys, tooltipSide);
}

function BaseButton({ icon: Icon, variant = 'plain', size = 'md', pressed, keys, className, children, ...rest }: BaseButtonProps) {
  const key = useActiveKey(keys);
  return (
    <button
      type="button"
      className={`kit-button${className === undefined ? '' : ` ${className}`}`}
      data-look={variant}
      data-size={size}
      aria-pressed={pressed}
      aria-keyshortcuts={key === undefined ? undefined : toAriaKeyShortcuts(key)}
      {...rest}
    >
      {Icon !== undefined && <Icon className="kit-icon" aria-hidden />}
      {children}
    </button>
  );
}

function withTooltip(button: ReactElement, text: string | undefined, keys: CommandId | undefined, side: BaseButtonProps['tooltipSide']) {
  if (text === undefined) return button;
  return (
    <Tooltip text={text} keys={keys} {...(side === undefined ? {} : { side })}>
      {button}
    </Tooltip>
  );
}
