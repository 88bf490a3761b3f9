// The button over a message that waits for the user. A click delivers the message, and a right click or a long press opens its menu.
import { useEffect, useRef, type ComponentProps, type CSSProperties, type MouseEvent, type PointerEvent } from 'react';
import { describeInFlightMessage } from '../../../core/view/describe-cluster.ts';
import type { MessageViewModel } from '../../../core/view/frame.ts';
import { sendInputAndSettle } from '../../state/controls/actions.ts';

/** Safari on iOS sends no `contextmenu` event for a long press. */
const LONG_PRESS_MS = 500;

interface WaitingMessageTargetProps extends Pick<ComponentProps<'button'>, 'onPointerMove' | 'onMouseLeave' | 'onFocus' | 'onBlur'> {
  readonly flight: MessageViewModel;
  readonly isSelected: boolean;
  readonly style: CSSProperties;
  readonly onOpenMenu: (button: HTMLElement) => void;
}

export function WaitingMessageTarget({ flight, isSelected, style, onOpenMenu, ...handlers }: WaitingMessageTargetProps) {
  const press = useRef({ timer: 0, isLong: false, isDelivering: false });
  const endPress = (): void => clearTimeout(press.current.timer);
  useEffect(() => endPress, []);

  const startPress = ({ button, currentTarget }: PointerEvent<HTMLElement>): void => {
    endPress();
    press.current.isLong = false;
    if (button !== 0) return;
    press.current.timer = window.setTimeout(() => {
      press.current.isLong = true;
      onOpenMenu(currentTarget);
    }, LONG_PRESS_MS);
  };
  const deliver = async ({ currentTarget, detail }: MouseEvent<HTMLElement>): Promise<void> => {
    const isKeyboard = detail === 0;
    if (press.current.isDelivering || (press.current.isLong && !isKeyboard)) return;
    const board = currentTarget.closest('.board')!;
    press.current.isDelivering = true;
    await sendInputAndSettle({ kind: 'deliver', flight: flight.id });
    press.current.isDelivering = false;
    // The board draws the new frame in the next animation frame.
    if (isKeyboard) requestAnimationFrame(() => requestAnimationFrame(() => focusNextTarget(board, flight)));
  };
  const description = describeInFlightMessage(flight);
  return (
    <button
      type="button"
      className="board-target"
      style={style}
      data-flight={flight.id}
      {...handlers}
      data-waiting
      data-selected={isSelected || undefined}
      aria-label={description}
      title={`${description}. Right-click or hold to drop or duplicate it.`}
      onClick={(event) => void deliver(event)}
      onPointerDown={startPress}
      onPointerUp={endPress}
      onPointerLeave={endPress}
      onPointerCancel={endPress}
      onTouchEnd={(event) => press.current.isLong && event.cancelable && event.preventDefault()}
      onContextMenu={(event) => {
        event.preventDefault();
        event.stopPropagation();
        onOpenMenu(event.currentTarget);
      }}
    />
  );
}

/** Moves the focus to the oldest waiting message, or else to the receiver of the delivered one. */
function focusNextTarget(board: Element, { id, to }: MessageViewModel): void {
  const next = board.querySelector<HTMLElement>(`[data-waiting]:not([data-flight="${id}"])`);
  (next ?? board.querySelector<HTMLElement>(`[data-card="${to}"]`))?.focus();
}
