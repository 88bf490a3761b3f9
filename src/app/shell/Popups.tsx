// The open menu and the tooltip.
import type { ReactNode } from 'react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { useMenu } from '../../ui/kit/Menu.tsx';
import { secondStageComponent } from '../../ui/panels/load-second-stage.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';

const MenuPopup = secondStageComponent((stage) => stage.MenuPopup);
const TooltipPopup = secondStageComponent((stage) => stage.TooltipPopup);

/** Before the first frame, the second stage would delay the engine's download, so only a menu may request it. */
export function Popups(): ReactNode {
  const hasFrame = useRunState((s) => s.frame !== null);
  const hasOpenedMenu = useMenu((m) => m.menu !== null);
  if (!hasFrame && !hasOpenedMenu) return null;
  return (
    <NoticeBoundary>
      <MenuPopup />
      <TooltipPopup />
    </NoticeBoundary>
  );
}
