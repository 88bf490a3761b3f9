// Main area of the guided view: the board, with a lesson, an assignment or the lecture notes beside it. On a phone, that panel takes
// turns with the explanation, and an open drawer takes the place of everything.
import { useEffect, useRef } from 'react';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { NoticeBoundary } from '../../ui/kit/Boundaries.tsx';
import { Button } from '../../ui/kit/Button.tsx';
import { useInstructionPanel } from '../../ui/state/feature-registry.ts';
import type { LayoutMode } from '../../ui/kit/layout-mode.ts';
import { GuidedView } from '../../ui/panels/guided/GuidedView.tsx';
import { Drawer } from '../../ui/panels/drawer/Drawer.tsx';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { selectPhoneTab, useUiState } from '../../ui/state/ui-state.ts';
import { StatusBanners } from './StatusBanners.tsx';
import { TeachingPanel } from './TeachingPanel.tsx';
import './guided-main.css';
import { useBannerPlace } from './banner-place.ts';

export function GuidedMain({ mode }: { readonly mode: LayoutMode }) {
  const embed = useUiState((c) => c.embed);
  const panel = useInstructionPanel();
  const guide = embed ? null : panel;
  // A lesson alternates between broken and correct runs. Its banners take room from its panel, not from the board.
  const hasBanners = useBannerPlace() === 'lesson';
  const isPhone = mode === 'phone';
  const hasSheet = useUiState((c) => c.drawer !== null) && isPhone && !embed;
  const isReading = useUiState((c) => c.phoneTab === 'lesson') && isPhone && guide !== null;
  const ref = useRef<HTMLDivElement>(null);
  const session = useRunState((s) => s.run?.session);
  // A small screen can scroll, and another run must not open with its board out of view.
  // The first run is skipped, because scrolling would force a layout before its first paint.
  useEffect(() => {
    const main = ref.current;
    return session === undefined ? undefined : () => main?.scrollTo(0, 0);
  }, [session]);
  return (
    <div ref={ref} className="guided-main" data-reading={isReading || undefined}>
      {guide !== null && (
        <div className="guided-guide" hidden={isPhone && (!isReading || hasSheet)}>
          <NoticeBoundary>{hasBanners && <StatusBanners />}</NoticeBoundary>
          <TeachingPanel guide={guide} />
        </div>
      )}
      {guide !== null && isPhone && !hasSheet && (
        <Button
          className="guided-fold"
          data-watchable
          size="sm"
          variant="quiet"
          icon={isReading ? ChevronDown : ChevronUp}
          aria-expanded={isReading}
          onClick={() => selectPhoneTab(isReading ? 'log' : 'lesson')}
        >
          <span>
            {isReading ? `Show the ${guide.coversBoard ? 'board' : 'caption and actions'}` : `Show the ${guide.tabLabel.toLowerCase()}`}
          </span>
          <NoticeBoundary>{guide.Badge && <guide.Badge />}</NoticeBoundary>
        </Button>
      )}
      {hasSheet ? <Drawer sheet /> : <GuidedView isPhone={isPhone} isReading={isReading} />}
    </div>
  );
}
