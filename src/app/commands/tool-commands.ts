// Commands that open the built-in drawers and dialogs of the task menus.
import { opensDrawer, type AppCommand } from '../../ui/state/commands.ts';
import { openDialog } from '../../ui/state/ui-state.ts';

export const TOOL_COMMANDS = {
  cluster: {
    label: 'Cluster',
    tooltip: 'Size, membership, elections and checkpoints.',
    menu: { name: 'Setup', order: 10 },
    ...opensDrawer('cluster'),
  },
  network: {
    label: 'Network',
    tooltip: 'Latency, message loss and regions.',
    menu: { name: 'Setup', order: 11 },
    ...opensDrawer('network'),
  },
  disks: { label: 'Disks', tooltip: 'fsync latency and group commit.', menu: { name: 'Setup', order: 12 }, ...opensDrawer('disks') },
  clients: {
    label: 'Clients',
    tooltip: 'Set the load, or send your own commands.',
    menu: { name: 'Setup', order: 13 },
    ...opensDrawer('clients'),
  },
  appearance: { label: 'Theme and panels…', menu: { name: 'Setup', order: 20 }, run: () => openDialog('appearance') },
  nodeFaults: {
    label: 'Node faults',
    tooltip: 'Crash, restart, isolate or pause any node.',
    menu: { name: 'Faults', order: 20 },
    ...opensDrawer('faults'),
  },
  networkFaults: {
    label: 'Network faults',
    tooltip: 'Partition the cluster, cut one link, or drop every message of one type.',
    menu: { name: 'Faults', order: 21 },
    ...opensDrawer('network-faults'),
  },
  diskFaults: {
    label: 'Disk faults',
    tooltip: 'Stall, fill, corrupt or lose a disk.',
    menu: { name: 'Faults', order: 22 },
    ...opensDrawer('disk-faults'),
  },
  breakRule: {
    label: 'Break a rule',
    tooltip: 'Disable a safety rule and see what goes wrong.',
    menu: { name: 'Faults', order: 30 },
    ...opensDrawer('break-rule'),
  },
  invariants: {
    label: 'Invariants',
    tooltip: 'Safety properties and linearizability.',
    menu: { name: 'Analyze', order: 10 },
    ...opensDrawer('checks'),
  },
  metrics: {
    label: 'Metrics',
    tooltip: 'Latency, throughput and message counts.',
    menu: { name: 'Analyze', order: 11 },
    ...opensDrawer('numbers'),
  },
  comparisons: {
    label: 'Compare…',
    tooltip: 'Settings, branches, regions, or Multi-Paxos and Raft.',
    menu: { name: 'Analyze', order: 12 },
    run: () => openDialog('comparisons'),
  },
  help: { label: 'Help', ...opensDrawer('help') },
} satisfies Record<string, AppCommand>;
