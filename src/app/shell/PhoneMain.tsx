// Main area of All panels on a phone: the cluster above one tabbed panel. An open drawer replaces the panel. See phone.css for the layout.
import type { ComponentType } from 'react';
import { Tabs } from 'radix-ui';
import { NoticeBoundary, PanelBoundary } from '../../ui/kit/Boundaries.tsx';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';
import { selectPhoneTab, useUiState, type PhoneTab } from '../../ui/state/ui-state.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';
import { ClusterPanel } from '../../ui/panels/cluster/ClusterPanel.tsx';
import { Drawer } from '../../ui/panels/drawer/Drawer.tsx';
import { clusterSizeCategory, usePhoneLayout } from '../../ui/kit/layout-mode.ts';
import { EventList, Inspector, PanelPlaceholder, ClusterDiagramHints } from './Workspace.tsx';
import { firstDrawerInGroup } from '../../ui/panels/drawer/drawer-groups.ts';
import { useInstructionPanel } from '../../ui/state/feature-registry.ts';
import { TeachingPanel } from './TeachingPanel.tsx';
import './phone.css';
import { ActionBar } from '../../ui/panels/guided/ActionBar.tsx';
import { useMode } from '../../ui/state/engine/run-mode.ts';

const PhoneLogPanel = lazyComponent(async () => (await import('../../ui/panels/log/LogPanel.tsx')).PhoneLogPanel);
const SpaceTime = lazyComponent(async () => (await import('../../ui/panels/space-time/SpaceTimePanel.tsx')).SpaceTimePanel);

type PanelName = Exclude<PhoneTab, 'lesson'> | 'stage';

const PANELS: Readonly<Record<PanelName, { readonly label: string; readonly Content: ComponentType }>> = {
  stage: { label: 'Cluster', Content: ClusterPanel },
  log: { label: 'Log', Content: PhoneLogPanel },
  'space-time': { label: 'Space–time', Content: SpaceTime },
  events: { label: 'Events', Content: EventList },
  inspector: { label: 'Selected', Content: Inspector },
};
const TABS = ['log', 'space-time', 'events', 'inspector'] as const;
/** A short phone has room for this many rows of the log below the description of the current state. */
const SHORT_LOG_NODES = 3;

export function PhoneMain() {
  const drawer = useUiState((c) => c.drawer);
  const nodes = useRunState((s) => s.frame?.nodes.length ?? 0);
  const landscape = usePhoneLayout() === 'lying';
  // The drawers of the cluster's settings leave the cluster diagram visible to show their effect; other drawers cover it. In landscape, both fit.
  const covered = !landscape && drawer !== null && firstDrawerInGroup(drawer) !== 'cluster';
  return (
    <div
      className="phone"
      data-covered={covered || undefined}
      data-nodes={clusterSizeCategory(nodes)}
      data-tall-log={nodes > SHORT_LOG_NODES || undefined}
    >
      <div className="phone-above" inert={covered}>
        <PhonePanel name="stage" />
      </div>
      <Drawer sheet />
      {drawer === null && <LowerPanel />}
    </div>
  );
}

function PhonePanel({ name }: { readonly name: PanelName }) {
  const { Content } = PANELS[name];
  return (
    <div className="phone-part" data-part={name}>
      <PanelBoundary loading={<PanelPlaceholder />}>
        <Content />
      </PanelBoundary>
    </div>
  );
}

/** An open lesson, assignment or lecture is the first tab. */
function LowerPanel() {
  const guide = useInstructionPanel();
  const tab = useUiState((c) => (c.phoneTab === 'lesson' && guide === null ? 'log' : c.phoneTab));
  const { views } = useMode();
  const labelOf = (name: PanelName): string => (name === 'log' ? views.log : PANELS[name].label);
  return (
    <div className="phone-below">
      {guide === null && <ActionBar extraItems={[{ command: 'legend', icon: undefined }]} />}
      {guide === null && <ClusterDiagramHints />}
      <NoticeBoundary>{guide?.Badge && <guide.Badge />}</NoticeBoundary>
      <Tabs.Root
        className="phone-tabs"
        data-guide={guide !== null || undefined}
        value={tab}
        onValueChange={(next) => selectPhoneTab(next as PhoneTab)}
      >
        <Tabs.List className="phone-tablist" aria-label="Panels">
          {[...(guide === null ? [] : (['lesson'] as const)), ...TABS].map((name) => (
            <Tabs.Trigger key={name} value={name} className="phone-tab">
              {name === 'lesson' ? guide?.tabLabel : labelOf(name)}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {/* `forceMount` keeps the lesson, assignment or lecture running while another tab is shown. */}
        {guide !== null && (
          <Tabs.Content value="lesson" className="phone-panel" tabIndex={-1} forceMount>
            <TeachingPanel guide={guide} />
          </Tabs.Content>
        )}
        {tab !== 'lesson' && (
          <Tabs.Content key={tab} value={tab} className="phone-panel" tabIndex={-1}>
            <PhonePanel name={tab} />
          </Tabs.Content>
        )}
      </Tabs.Root>
    </div>
  );
}
