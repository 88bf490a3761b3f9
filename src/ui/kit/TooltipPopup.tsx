import { useEffect } from 'react';
import { Tooltip as Radix } from 'radix-ui';
import { KeyHint } from './KeyHint.tsx';
import { cancelTooltipClose, hideTooltip, scheduleTooltipClose, useTooltipStore, type TooltipState } from './Tooltip.tsx';
import './choose.css';

const TEXT_ID = 'tooltip-text';

export function TooltipPopup() {
  const tip = useTooltipStore((t) => t.tip);
  return tip !== null && <ActiveTooltip tip={tip} />;
}

function ActiveTooltip({ tip: { text, keys, side, anchor } }: { readonly tip: TooltipState }) {
  useEffect(() => {
    if (anchor.hasAttribute('aria-describedby') || anchor.getAttribute('aria-label') === text) return undefined;
    anchor.setAttribute('aria-describedby', TEXT_ID);
    return () => anchor.removeAttribute('aria-describedby');
  }, [anchor, text]);
  // A removed trigger gets no blur or pointerleave event.
  useEffect(() => {
    const hideIfRemoved = (): void => void (anchor.isConnected || hideTooltip());
    const observer = new MutationObserver(hideIfRemoved);
    observer.observe(document.body, { childList: true, subtree: true });
    hideIfRemoved();
    return () => observer.disconnect();
  }, [anchor]);
  const { left, top, width, height } = anchor.getBoundingClientRect();
  return (
    <Radix.Provider>
      <Radix.Root open onOpenChange={(isOpen) => !isOpen && hideTooltip()}>
        <Radix.Trigger asChild>
          <span className="kit-menu-anchor" style={{ left, top, width, height }} aria-hidden tabIndex={-1} />
        </Radix.Trigger>
        <Radix.Portal>
          <Radix.Content
            key={`${left} ${top}`}
            className="kit-tooltip"
            side={side}
            sideOffset={6}
            collisionPadding={8}
            onPointerEnter={cancelTooltipClose}
            onPointerLeave={scheduleTooltipClose}
          >
            <span id={TEXT_ID}>{text}</span>
            {keys !== undefined && <KeyHint shortcut={keys} />}
          </Radix.Content>
        </Radix.Portal>
      </Radix.Root>
    </Radix.Provider>
  );
}
