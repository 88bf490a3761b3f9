// Loads the code of menus and tooltips when the user approaches one. A visitor who only follows the story needs neither.
import { useEffect, useState, type ReactNode } from 'react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { useMenu } from '../../ui/kit/Menu.tsx';
import { useTooltipStore } from '../../ui/kit/Tooltip.tsx';
import { useUiState } from '../../ui/state/ui-state.ts';

async function loadPopups(): Promise<ReactNode> {
  const [{ MenuPopup }, { TooltipPopup }] = await Promise.all([
    import('../../ui/kit/MenuPopup.tsx'),
    import('../../ui/kit/TooltipPopup.tsx'),
    import('../../ui/panels/guided/board-menu.ts'),
  ]);
  return (
    <NoticeBoundary>
      <MenuPopup />
      <TooltipPopup />
    </NoticeBoundary>
  );
}

/** Becomes true at the first key press, or when the pointer or the focus reaches the board, the header or a menu's button. */
function useIsMenuLikely(): boolean {
  const [isLikely, setLikely] = useState(false);
  useEffect(() => {
    if (isLikely) return undefined;
    const listeners = new AbortController();
    const check = ({ type, target }: Event): void => {
      if (type === 'keydown' || (target instanceof Element && target.closest('.board, header, [aria-haspopup=menu]') !== null))
        setLikely(true);
    };
    for (const type of ['pointermove', 'pointerdown', 'focusin', 'keydown'])
      window.addEventListener(type, check, { capture: true, signal: listeners.signal });
    return () => listeners.abort();
  }, [isLikely]);
  return isLikely;
}

export function Popups(): ReactNode {
  const hasMenu = useMenu((m) => m.open);
  const hasTooltip = useTooltipStore((s) => s.tip !== null);
  const showsAllPanels = useUiState((c) => c.view === 'panels');
  const isNeeded = useIsMenuLikely() || hasMenu || hasTooltip || showsAllPanels;
  // With a lazy component, React would delay the first menu by up to 300 ms.
  const [popups, setPopups] = useState<ReactNode>(null);
  useEffect(() => {
    if (isNeeded) void loadPopups().then(setPopups);
  }, [isNeeded]);
  return popups;
}
