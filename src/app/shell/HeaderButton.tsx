// Header button with a caption below its icon, like the rail buttons. The caption is hidden when space is short.
import { IconButton, type IconButtonProps } from '../../ui/kit/Button.tsx';

interface HeaderButtonProps extends IconButtonProps {
  /** Visible caption. Must be part of the accessible label. */
  readonly caption: string;
}

export function HeaderButton({ caption, ...rest }: HeaderButtonProps) {
  return (
    <IconButton {...rest} variant="quiet" tooltipSide="bottom" className="shell-act">
      <span className="shell-act-word">{caption}</span>
    </IconButton>
  );
}
