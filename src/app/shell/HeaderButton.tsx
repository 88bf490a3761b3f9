// Header button with a caption below its icon, as in the navigation rail. The caption is hidden when space is short.
import { IconButton, type IconButtonProps } from '../../ui/kit/Button.tsx';
import { CommandIconButton, type CommandButtonProps } from '../../ui/kit/CommandButton.tsx';

/** `caption` must be part of the accessible label. */
export function HeaderButton({ caption, ...props }: (IconButtonProps | CommandButtonProps) & { readonly caption: string }) {
  const style = {
    variant: 'quiet',
    tooltipSide: 'bottom',
    className: 'shell-act',
    children: <span className="shell-act-word">{caption}</span>,
  } as const;
  return 'command' in props ? <CommandIconButton {...props} {...style} /> : <IconButton {...props} {...style} />;
}
