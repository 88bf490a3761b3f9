// Side drawer that holds the panel selected in the rail. Each panel is loaded on first use.
import { lazy, useEffect, useLayoutEffect, useRef, type ComponentType, type RefObject } from 'react';
import { ChartSpline, PlugZap, X } from 'lucide-react';
import { triggerPowerFailure } from '../../ui/state/actions.ts';
import { closeDrawer, openDialog, useUiState, type DrawerName } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/run-state.ts';
import { PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { Button, IconButton } from '../../ui/kit/Button.tsx';
import { restoreFocus, captureFocusChain } from '../../ui/kit/focus-restore.ts';
import { Segmented } from '../../ui/kit/Segmented.tsx';
import { CHECK_DRAWERS, CONTROL_DRAWERS, LESSON_DRAWERS, RUN_DRAWERS } from './NavigationRail.tsx';
import './drawer.css';

const Lessons = lazy(async () => ({ default: (await import('../../features/lessons/ui/LessonsDrawer.tsx')).LessonsDrawer }));
const Homework = lazy(async () => ({ default: (await import('../../features/homework/ui/HomeworkDrawer.tsx')).HomeworkDrawer }));
const Writing = lazy(async () => ({ default: (await import('../../features/lessons/ui/LessonEditorDrawer.tsx')).LessonEditorDrawer }));
const Worlds = lazy(async () => ({ default: (await import('../../ui/panels/start/WorldsDrawer.tsx')).WorldsDrawer }));
const Cluster = lazy(async () => ({ default: (await import('../../ui/panels/controls/ClusterControls.tsx')).ClusterControls }));
const Network = lazy(async () => ({ default: (await import('../../ui/panels/controls/NetworkControls.tsx')).NetworkControls }));
const Disks = lazy(async () => ({ default: (await import('../../ui/panels/controls/DiskControls.tsx')).DiskControls }));
const Clients = lazy(async () => ({ default: (await import('../../ui/panels/clients/ClientsDrawer.tsx')).ClientsDrawer }));
const Checks = lazy(async () => ({ default: (await import('../../ui/panels/checks/ChecksPanel.tsx')).ChecksPanel }));
const Search = lazy(async () => ({ default: (await import('../../features/search/ui/SearchDrawer.tsx')).SearchDrawer }));
const Explore = lazy(async () => ({ default: (await import('../../features/explore/ui/ExploreDrawer.tsx')).ExploreDrawer }));
const Numbers = lazy(async () => ({ default: (await import('../../ui/panels/numbers/NumbersPanel.tsx')).NumbersPanel }));
const Notes = lazy(async () => ({ default: (await import('../../features/bookmarks/ui/NotesDrawer.tsx')).NotesDrawer }));
const Runs = lazy(async () => ({ default: (await import('../../features/runs/ui/RunsDrawer.tsx')).RunsDrawer }));
const Help = lazy(async () => ({ default: (await import('./HelpDrawer.tsx')).HelpDrawer }));

const DRAWERS: Readonly<Record<DrawerName, { readonly title: string; readonly tab?: string; readonly Content: ComponentType }>> = {
  lessons: { title: 'Lessons', Content: Lessons },
  homework: { title: 'Assignments', Content: Homework },
  writing: { title: 'Write a lesson', Content: Writing },
  worlds: { title: 'Worlds', Content: Worlds },
  cluster: { title: 'Cluster', Content: Cluster },
  network: { title: 'Network', Content: Network },
  disks: { title: 'Disks', Content: Disks },
  clients: { title: 'Clients', Content: Clients },
  checks: { title: 'Checks', Content: Checks },
  search: { title: 'Find a violation', tab: 'Search', Content: Search },
  explore: { title: 'What can still happen?', tab: 'What next?', Content: Explore },
  numbers: { title: 'Numbers', Content: Numbers },
  notes: { title: 'This run', Content: Notes },
  runs: { title: 'My runs', Content: Runs },
  help: { title: 'Help', Content: Help },
};

export function Drawer({ sheet = false }: { readonly sheet?: boolean }) {
  const name = useUiState((c) => c.drawer);
  // A drawer restored on page load must not take focus.
  const isInitialRender = useRef(true);
  useEffect(() => {
    isInitialRender.current = false;
  }, []);
  return name !== null && <DrawerFrame name={name} sheet={sheet} isInitialRender={isInitialRender} />;
}

interface DrawerFrameProps {
  readonly name: DrawerName;
  readonly sheet: boolean;
  readonly isInitialRender: RefObject<boolean>;
}

function DrawerFrame({ name, sheet, isInitialRender }: DrawerFrameProps) {
  const frame = useDrawerFocus(name, isInitialRender);
  const { title, Content } = DRAWERS[name];
  const tabs = [LESSON_DRAWERS, CHECK_DRAWERS, ...(sheet ? [CONTROL_DRAWERS, RUN_DRAWERS] : [])].find((group) => group.includes(name));
  return (
    <aside
      ref={frame}
      id="drawer"
      className="drawer"
      data-drawer={name}
      data-sheet={sheet || undefined}
      aria-label={title}
      data-part="drawer"
    >
      <header className="drawer-head">
        <h2 className={tabs === undefined ? undefined : 'unseen'}>{title}</h2>
        {tabs !== undefined && <Tabs name={name} among={tabs} />}
        {name === 'disks' && !sheet && <PowerFailure />}
        {name === 'numbers' && (
          <Button
            size="sm"
            icon={ChartSpline}
            keys="measure"
            tooltip="One setting varied, and what comes of it"
            tooltipSide="bottom"
            onClick={() => openDialog('measure')}
          >
            Measure
          </Button>
        )}
        <IconButton icon={X} label={`Close ${title}`} variant="quiet" size="sm" keys="clear" onClick={closeDrawer} />
      </header>
      {/* Keyed by name, so that a newly opened drawer starts scrolled to the top. Focusable, so that it can be scrolled by keyboard even without focusable content. */}
      <div key={name} className="drawer-body" tabIndex={0} role="group" aria-label={`${title}, contents`}>
        {name === 'disks' && sheet && <PowerFailure />}
        <PanelBoundary loading={<p className="drawer-waiting">Loading</p>}>
          <Content />
        </PanelBoundary>
      </div>
    </aside>
  );
}

/** Moves focus into the drawer when it opens, and restores focus when it closes. */
function useDrawerFocus(name: DrawerName, isInitialRender: RefObject<boolean>) {
  const ref = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const frame = ref.current!;
    const from = captureFocusChain(frame);
    return () => {
      if (frame.contains(document.activeElement)) restoreFocus(from);
    };
  }, []);
  useLayoutEffect(() => {
    // Switching drawers with the drawer's own tabs leaves focus on the tabs.
    if (isInitialRender.current || ref.current!.contains(document.activeElement)) return;
    ref.current!.querySelector<HTMLElement>('.drawer-body')!.focus();
  }, [name, isInitialRender]);
  return ref;
}

function Tabs({ name, among }: { readonly name: DrawerName; readonly among: readonly DrawerName[] }) {
  return (
    <Segmented
      bare
      label="Which of these"
      value={name}
      options={among.map((value) => ({ value, label: DRAWERS[value].tab ?? DRAWERS[value].title }))}
      onChange={(value) =>
        useUiState.setState((c) => {
          c.drawer = value;
        })
      }
    />
  );
}

function PowerFailure() {
  const readOnly = useRunState((s) => s.run?.readOnly ?? true);
  return (
    <Button
      size="sm"
      variant="danger"
      icon={PlugZap}
      disabled={readOnly}
      tooltip="Kills the engine where it stands. Every node loses its memory and what it had not synced, and comes back from its stored disk alone. It can be undone."
      tooltipSide="bottom"
      onClick={() => void triggerPowerFailure()}
    >
      Power failure
    </Button>
  );
}
