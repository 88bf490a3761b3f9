// Buttons, chips and the keyboard shortcuts that they show.
import type { LucideIcon } from 'lucide-react';
import type { ComponentPropsWithRef, ReactNode } from 'react';
import {
  findShortcut,
  formatShortcutKey,
  getCommand,
  isCharacterKey,
  resolveAppCommandText,
  runCommand,
  toAriaKeyShortcuts,
  type ShortcutKey,
} from '../state/commands.ts';
import type { CommandId } from '../state/feature-registry.ts';
import { useLock, useProtocolTexts, useRunState, type Permissions } from '../state/run-state.ts';
import { useUiState } from '../state/ui-state.ts';
import { Tooltip } from './Tooltip.tsx';
import './kit.css';

interface BaseButtonProps extends Omit<ComponentPropsWithRef<'button'>, 'type'> {
  readonly icon?: LucideIcon | undefined;
  readonly type?: 'button' | 'submit';
  /** Visual variant. 'primary' marks the main action, 'quiet' has no border, and 'danger' marks a destructive action. */
  readonly variant?: 'plain' | 'primary' | 'quiet' | 'danger';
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
  const lock = useLock(needs);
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

/** A command supplies the label, icon, tooltip, shortcut, availability and action. Props override these values. */
interface CommandButtonProps extends Omit<ButtonProps, 'keys' | 'onClick'> {
  readonly command: CommandId;
  readonly label?: string;
}

function useButtonProps({ command, disabled = false, ...overrides }: CommandButtonProps): ButtonProps & { readonly label: string } {
  const { label, icon, tooltip, needs, isEnabled } = getCommand(command);
  const texts = useProtocolTexts();
  const enabled = useRunState((state) => isEnabled?.(state) ?? true);
  return {
    label,
    icon,
    tooltip: tooltip && resolveAppCommandText(tooltip, texts),
    keys: command,
    needs,
    disabled: disabled || !enabled,
    onClick: () => runCommand(command),
    ...overrides,
  };
}

export function CommandButton(props: CommandButtonProps) {
  const { label, children = label, ...rest } = useButtonProps(props);
  return <Button {...rest}>{children}</Button>;
}

export function CommandIconButton(props: CommandButtonProps) {
  return <IconButton {...useButtonProps(props)} />;
}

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

export function KeyHint({ shortcut }: { readonly shortcut: CommandId }) {
  const key = useEnabledShortcut(shortcut);
  return key !== undefined && <KeyCap value={key} />;
}

export const KeyCap = ({ value }: { readonly value: ShortcutKey }) => <kbd className="kit-key">{formatShortcutKey(value)}</kbd>;

/** Returns the command's keyboard shortcut, or undefined if it has none or the user has disabled it. */
export function useEnabledShortcut(command: CommandId | undefined): ShortcutKey | undefined {
  const key = command === undefined ? undefined : findShortcut(command)?.key;
  return useUiState((c) => (key !== undefined && (c.letterKeys || !isCharacterKey(key)) ? key : undefined));
}
