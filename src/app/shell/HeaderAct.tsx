// Header button with a caption below its icon, like the rail buttons. The caption is hidden when space is short.
import { IconButton, type IconButtonProps } from '../../ui/kit/Button.tsx';

interface HeaderActProps extends IconButtonProps {
  /** Visible caption. Must be part of the accessible label. */
  readonly word: string;
}

export function HeaderAct({ word, ...rest }: HeaderActProps) {
  return (
    <IconButton {...rest} look="quiet" tooltipSide="bottom" className="shell-act">
      <span className="shell-act-word">{word}</span>
    </IconButton>
  );
}
