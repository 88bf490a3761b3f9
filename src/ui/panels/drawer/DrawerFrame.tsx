// The open drawer, with its title and tabs. Its content is loaded on first use.
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { ChartSpline, X } from 'lucide-react';
import { PanelBoundary } from '../../kit/Boundaries.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { Segmented } from '../../kit/ChoiceControls.tsx';
import { closeDrawer, openDrawer } from '../../state/ui-state.ts';
import { ToolButton } from '../../kit/Button.tsx';
import { captureFocusChain, restoreFocus } from '../../kit/focus.ts';
import { featureRegistry, type DrawerName } from '../../state/feature-registry.ts';
import { listDrawerTabs } from './drawer-groups.ts';
import './drawer.css';
import { describeRequirement, useDrawerRequestCount } from '../../state/controls/commands.ts';
import { modeSupports } from '../../../core/sim/protocol/mode.ts';
import { useMode } from '../../state/engine/run-mode.ts';

interface DrawerFrameProps {
  readonly name: DrawerName;
  readonly isSheet: boolean;
  /** A drawer that was restored on page load must not take focus. */
  readonly isRestored: boolean;
}

export function DrawerFrame({ name, isSheet, isRestored }: DrawerFrameProps) {
  const frame = useDrawerFocus(name, isRestored);
  const { title, Content, requires } = featureRegistry.drawers.get(name)!;
  const mode = useMode();
  const isAvailable = (drawer: DrawerName): boolean => modeSupports(mode, featureRegistry.drawers.get(drawer)!.requires);
  const tabs = listDrawerTabs(name)
    .filter(isAvailable)
    .map((value) => {
      const drawer = featureRegistry.drawers.get(value)!;
      return { value, label: drawer.tabLabel ?? drawer.title };
    });
  return (
    <aside
      ref={frame}
      id="drawer"
      className="drawer"
      data-drawer={name}
      data-sheet={isSheet || undefined}
      aria-label={title}
      data-part="drawer"
    >
      <header className="drawer-head">
        <h2 className={tabs.length > 1 ? 'unseen' : undefined}>{title}</h2>
        {tabs.length > 1 && <Segmented bare label="Section" value={name} options={tabs} onChange={openDrawer} />}
        {name === 'numbers' && <CommandButton command="measure" size="sm" icon={ChartSpline} tooltipSide="bottom" />}
        <ToolButton icon={X} label={`Close ${title}`} keys="clear" onClick={closeDrawer} />
      </header>
      {/* Keyed by name, so that a newly opened drawer starts scrolled to the top. Focusable, so that it can be scrolled by keyboard even without focusable content. */}
      <div key={name} className="drawer-body" tabIndex={0} role="group" aria-label={`${title}, contents`}>
        <PanelBoundary loading={<p className="drawer-waiting">Loading</p>}>
          {isAvailable(name) ? <Content /> : <p className="drawer-waiting">{describeRequirement(requires!)}</p>}
        </PanelBoundary>
      </div>
    </aside>
  );
}

/** Moves focus into the drawer when it opens, and restores focus when it closes. */
function useDrawerFocus(name: DrawerName, isRestored: boolean): RefObject<HTMLElement | null> {
  const ref = useRef<HTMLElement>(null);
  const requestCount = useDrawerRequestCount();
  useLayoutEffect(() => {
    const frame = ref.current!;
    const from = captureFocusChain(frame);
    return () => {
      if (frame.contains(document.activeElement)) restoreFocus(from);
    };
  }, []);
  useLayoutEffect(() => {
    // Switching drawers with the drawer's own tabs leaves focus on the tabs.
    if ((isRestored && requestCount === 0) || ref.current!.contains(document.activeElement)) return;
    ref.current!.querySelector<HTMLElement>('.drawer-body')!.focus();
  }, [name, isRestored, requestCount]);
  return ref;
}
