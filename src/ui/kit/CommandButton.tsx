// Buttons that take their label, icon, tooltip, shortcut, availability and action from a command. Props override these values.
import { getCommand, resolveAppCommandText, runCommand, isCommandOffered, type Watchable } from '../state/controls/commands.ts';
import type { CommandId } from '../state/feature-registry.ts';
import { useRunState } from '../state/engine/run-state.ts';
import { Button, IconButton, type ButtonProps } from './Button.tsx';
import { useTerms } from '../state/engine/run-mode.ts';

/** A command supplies the label, icon, tooltip, shortcut, availability and action. Props override these values. */
interface CommandButtonProps extends Omit<ButtonProps, 'keys' | 'onClick'> {
  readonly command: CommandId;
  readonly label?: string;
}

interface ResolvedProps extends ButtonProps {
  readonly label: string;
  readonly 'data-watchable': Watchable | undefined;
}

function useButtonProps({ command, disabled = false, ...overrides }: CommandButtonProps): ResolvedProps {
  const { label, icon, tooltip, needs, watchable, isEnabled } = getCommand(command);
  const texts = useTerms();
  const enabled = useRunState((state) => isEnabled?.(state) ?? true);
  return {
    label,
    icon,
    tooltip: tooltip && resolveAppCommandText(tooltip, texts),
    keys: command,
    needs,
    'data-watchable': watchable,
    disabled: disabled || !enabled,
    onClick: () => runCommand(command),
    ...overrides,
  };
}

export function CommandButton(props: CommandButtonProps) {
  const { label, children = label, ...rest } = useButtonProps(props);
  const isOffered = useRunState((state) => isCommandOffered(props.command, state));
  return isOffered && <Button {...rest}>{children}</Button>;
}

export function CommandIconButton(props: CommandButtonProps) {
  const buttonProps = useButtonProps(props);
  const isOffered = useRunState((state) => isCommandOffered(props.command, state));
  return isOffered && <IconButton {...buttonProps} />;
}
