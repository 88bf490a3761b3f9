// The open menu and the tooltip.
import { useEffect, type ReactNode } from 'react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { useMenu } from '../../ui/kit/Menu.tsx';
import { loadSecondStage, secondStageComponent } from '../../ui/panels/load-second-stage.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';

const MenuPopup = secondStageComponent((stage) => stage.MenuPopup);
const TooltipPopup = secondStageComponent((stage) => stage.TooltipPopup);

/** The second stage would delay the engine's download and the opening of a link. Only an open menu requests it that early. */
export function Popups(): ReactNode {
  const hasFrame = useRunState((s) => s.frame !== null);
  const hasOpenedMenu = useMenu((m) => m.menu !== null);
  useEffect(() => {
    if (hasOpenedMenu) void loadSecondStage();
  }, [hasOpenedMenu]);
  if (!hasFrame && !hasOpenedMenu) return null;
  return (
    <NoticeBoundary>
      <MenuPopup />
      <TooltipPopup />
    </NoticeBoundary>
  );
}
