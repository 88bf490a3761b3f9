// The dialogs and drawers that belong to no feature.
import {
  Activity,
  ChartNoAxesColumn,
  CircleQuestionMark,
  Globe,
  HardDrive,
  ShieldCheck,
  SlidersHorizontal,
  Users,
  Waypoints,
} from 'lucide-react';
import { lazyComponent } from '../../ui/kit/lazy-component.ts';
import type { Feature } from '../../ui/state/feature-registry.ts';

export const shellManifest: Feature<{
  dialogs: 'keys' | 'until' | 'link' | 'rules';
  drawers: 'worlds' | 'cluster' | 'network' | 'disks' | 'clients' | 'checks' | 'numbers' | 'help';
}> = {
  dialogs: {
    keys: lazyComponent(async () => (await import('./KeysDialog.tsx')).KeysDialog),
    until: lazyComponent(async () => (await import('../../ui/panels/transport/RunUntilDialog.tsx')).RunUntilDialog),
    link: lazyComponent(async () => (await import('./LinkDialog.tsx')).LinkDialog),
    rules: lazyComponent(async () => (await import('../../ui/panels/rules/RulesDialog.tsx')).RulesDialog),
  },
  drawers: {
    worlds: {
      title: 'Worlds',
      Content: lazyComponent(async () => (await import('../../ui/panels/start/WorldsDrawer.tsx')).WorldsDrawer),
      railButton: { icon: Globe, tooltip: 'Ready situations to begin from', keys: 'worlds' },
    },
    cluster: {
      title: 'Cluster',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/ClusterControls.tsx')).ClusterControls),
      railButton: { icon: Waypoints, tooltip: 'Nodes, elections, window', startsGroup: true },
      phoneButton: { label: 'Controls', icon: SlidersHorizontal, tooltip: 'Cluster, network, disks, clients' },
    },
    network: {
      title: 'Network',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/NetworkControls.tsx')).NetworkControls),
      railButton: { icon: Activity, tooltip: 'Delay, loss, partitions, regions' },
      phoneTabOf: 'cluster',
    },
    disks: {
      title: 'Disks',
      Content: lazyComponent(async () => (await import('../../ui/panels/controls/DiskControls.tsx')).DiskControls),
      railButton: { icon: HardDrive, tooltip: 'Sync latency, group commit, power failure' },
      phoneTabOf: 'cluster',
    },
    clients: {
      title: 'Clients',
      Content: lazyComponent(async () => (await import('../../ui/panels/clients/ClientsDrawer.tsx')).ClientsDrawer),
      railButton: { icon: Users, tooltip: 'Load, and commands of your own', keys: 'command' },
      phoneTabOf: 'cluster',
    },
    checks: {
      title: 'Checks',
      Content: lazyComponent(async () => (await import('../../ui/panels/checks/ChecksPanel.tsx')).ChecksPanel),
      railButton: {
        icon: ShieldCheck,
        tooltip: 'What is checked at every event, what breaks it, and what can still happen',
        keys: 'search',
        startsGroup: true,
      },
    },
    numbers: {
      title: 'Numbers',
      Content: lazyComponent(async () => (await import('../../ui/panels/numbers/NumbersPanel.tsx')).NumbersPanel),
      railButton: { icon: ChartNoAxesColumn, tooltip: 'Costs and speeds measured here, beside a model' },
    },
    help: {
      title: 'Help',
      Content: lazyComponent(async () => (await import('./HelpDrawer.tsx')).HelpDrawer),
      railButton: { icon: CircleQuestionMark, tooltip: 'Signs, words and keys', keys: 'keys' },
    },
  },
};
