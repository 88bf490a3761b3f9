// What can be done with the run as a whole: a picture with its word below, as on the rail. The word goes where there is no room for it.
import { IconButton, type IconButtonProps } from '../../ui/kit/Button.tsx';

interface HeaderActProps extends IconButtonProps {
  /** Part of the label. */
  readonly word: string;
}

export function HeaderAct({ word, ...rest }: HeaderActProps) {
  return (
    <IconButton {...rest} look="quiet" tooltipSide="bottom" className="shell-act">
      <span className="shell-act-word">{word}</span>
    </IconButton>
  );
}
