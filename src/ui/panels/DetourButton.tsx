// The one button that ends a detour. It stands beside the caption, or in a panel where the layout shows no caption.
import type { ReactNode } from 'react';
import { Button } from '../kit/Button.tsx';
import { useLayoutMode } from '../kit/layout-mode.ts';
import { useDetour } from '../state/runs/detour.ts';
import { dismissNotice } from '../state/page/notices.ts';
import { afterTransitions } from '../state/playback/transitions.ts';
import { useUiState } from '../state/ui-state.ts';

export function DetourButton({ variant = 'plain' }: { readonly variant?: 'plain' | 'link' }): ReactNode {
  const detour = useDetour();
  if (detour === undefined) return null;
  const { from, goBack, tooltip } = detour;
  const leaveDetour = (): void => {
    dismissNotice('forked');
    void afterTransitions(goBack);
  };
  return (
    <div className="story-controls" data-watchable>
      <Button variant={variant} {...(from === 'story' && { needs: 'commands' })} {...(tooltip && { tooltip })} onClick={leaveDetour}>
        {`Back to the ${from}`}
      </Button>
    </div>
  );
}

export function PanelDetourButton(): ReactNode {
  const isPhone = useLayoutMode() === 'phone';
  return useUiState((ui) => isPhone || ui.view !== 'guided') && <DetourButton />;
}
