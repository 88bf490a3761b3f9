// The dialogs and drawers that belong to no feature, and the start of the content store that the features share.
import type { Feature } from '../../ui/state/feature-registry.ts';
import { lazyComponent } from '../../ui/state/page/lazy-component.ts';

export const shellManifest: Feature<{
  dialogs: 'keys' | 'legend' | 'until' | 'rules' | 'disk' | 'appearance' | 'comparisons' | 'presenting' | 'homework' | 'propose';
  drawers: 'worlds' | 'cluster' | 'network' | 'disks' | 'clients' | 'break-rule' | 'checks' | 'numbers' | 'help';
}> = {
  start: async (mayHaveStoredRuns) => (await import('../../ui/state/content/content.ts')).initContentStore(mayHaveStoredRuns),
  dialogs: {
    keys: lazyComponent(async () => (await import('./KeysDialog.tsx')).KeysDialog),
    legend: lazyComponent(async () => (await import('./LegendDialog.tsx')).LegendDialog),
    until: lazyComponent(async () => (await import('../../ui/panels/transport/RunUntilDialog.tsx')).RunUntilDialog),
    rules: lazyComponent(async () => (await import('../../ui/panels/rules/RulesDialog.tsx')).RulesDialog),
    disk: lazyComponent(async () => (await import('../../ui/panels/inspector/DiskDialog.tsx')).DiskDialog),
    propose: lazyComponent(async () => (await import('../../ui/panels/guided/ProposalDialog.tsx')).ProposalDialog),
    appearance: lazyComponent(async () => (await import('./AppearanceDialog.tsx')).AppearanceDialog),
    comparisons: lazyComponent(async () => (await import('./CommandChooser.tsx')).CompareChooser),
    presenting: lazyComponent(async () => (await import('./CommandChooser.tsx')).PresentChooser),
    homework: lazyComponent(async () => (await import('./CommandChooser.tsx')).HomeworkChooser),
  },
  drawers: {
    worlds: {
      title: 'Scenarios',
      Content: lazyComponent(async () => (await import('../../ui/panels/start/ScenariosDrawer.tsx')).ScenariosDrawer),
    },
    cluster: {
      title: 'Cluster',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/ClusterControls.tsx')).ClusterControls),
      formerName: 'faults',
    },
    network: {
      title: 'Network',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/NetworkControls.tsx')).NetworkControls),
      formerName: 'network-faults',
      tabOf: 'cluster',
    },
    disks: {
      title: 'Disks',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/DiskControls.tsx')).DiskControls),
      formerName: 'disk-faults',
      tabOf: 'cluster',
    },
    clients: {
      title: 'Clients',
      requires: 'hasClients',
      Content: lazyComponent(async () => (await import('../../ui/panels/clients/ClientsDrawer.tsx')).ClientsDrawer),
      tabOf: 'cluster',
    },
    'break-rule': {
      title: 'Break a rule',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/ClusterControls.tsx')).RuleControls),
      tabOf: 'cluster',
      tabLabel: 'Rules',
    },
    checks: {
      title: 'Invariants',
      Content: lazyComponent(async () => (await import('../../ui/panels/checks/ChecksPanel.tsx')).ChecksPanel),
    },
    numbers: {
      title: 'Metrics',
      requires: 'hasClients',
      Content: lazyComponent(async () => (await import('../../ui/panels/numbers/NumbersPanel.tsx')).NumbersPanel),
    },
    help: {
      title: 'Help',
      Content: lazyComponent(async () => (await import('./HelpDrawer.tsx')).HelpDrawer),
    },
  },
};
