import { IconButton, type IconButtonProps } from '../kit/Button.tsx';

/** A small, borderless icon button for toolbars and pagers. */
export const ToolButton = (props: IconButtonProps) => <IconButton variant="quiet" size="sm" {...props} />;
