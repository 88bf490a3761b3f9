// Buttons that take their label, icon, tooltip, shortcut, availability and action from a command. Props override these values.
import { getCommand, runCommand, resolveAppCommandText } from '../state/commands.ts';
import type { CommandId } from '../state/feature-registry.ts';
import { useRunState } from '../state/run-state.ts';
import { Button, IconButton, type ButtonProps } from './Button.tsx';
import { useProtocolTexts } from '../state/protocol-texts.ts';

interface CommandButtonProps extends Omit<ButtonProps, 'keys' | 'onClick'> {
  readonly command: CommandId;
  readonly label?: string;
}

function useButtonProps({ command, disabled = false, ...overrides }: CommandButtonProps): ButtonProps & { readonly label: string } {
  const { label, icon, tooltip, isEnabled } = getCommand(command);
  const texts = useProtocolTexts();
  const enabled = useRunState((state) => isEnabled?.(state) ?? true);
  return {
    label,
    icon,
    tooltip: tooltip && resolveAppCommandText(tooltip, texts),
    keys: command,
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
