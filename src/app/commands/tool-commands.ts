// Commands that open the built-in drawers and dialogs.
import { opensDrawer, type AppCommand } from '../../ui/state/controls/commands.ts';
import { revealSetting } from '../../ui/kit/focus.ts';
import { openDialogAfterTransitions } from '../../ui/state/runs/run-scope.ts';
import { currentMode } from '../../ui/state/engine/run-mode.ts';

export const TOOL_COMMANDS = {
  experiment: {
    label: 'Experiment',
    tooltip: () => `Change the cluster, network${currentMode().hasClients ? ', disks or clients' : ' or disks'}, or break a rule.`,
    menu: { name: 'Tools', order: 10 },
    ...opensDrawer('cluster'),
  },
  cluster: {
    label: 'Cluster',
    tooltip: () => (currentMode().hasLog ? 'Size, node faults, members, elections and checkpoints.' : 'Size, node faults and backoff.'),
    ...opensDrawer('cluster'),
  },
  network: {
    label: 'Network',
    tooltip: 'Latency, message loss, partitions and regions.',
    ...opensDrawer('network'),
  },
  disks: {
    label: 'Disks',
    tooltip: 'fsync latency, group commit and disk faults.',
    ...opensDrawer('disks'),
  },
  clients: {
    label: 'Clients',
    requires: 'hasClients',
    tooltip: 'Set the load, or send your own commands.',
    ...opensDrawer('clients'),
  },
  breakRule: {
    label: 'Break a rule',
    tooltip: 'Disable a safety rule and see what goes wrong.',
    ...opensDrawer('break-rule'),
  },
  nodeFaults: {
    label: 'Node faults',
    tooltip: 'Crash, restart, isolate or pause any node.',
    run: () => revealSetting('cluster', 'node-faults'),
  },
  networkFaults: {
    label: 'Network faults',
    tooltip: 'Partition the cluster, cut one link, or drop every message of one type.',
    run: () => revealSetting('network', 'partition'),
  },
  diskFaults: { label: 'Disk faults', tooltip: 'Stall, fill, corrupt or lose a disk.', run: () => revealSetting('disks', 'disk-faults') },
  appearance: { label: 'Theme, panels and notation…', run: () => openDialogAfterTransitions('appearance') },
  invariants: {
    label: 'Invariants',
    tooltip: () => `Check safety${currentMode().hasClients ? ' and linearizability' : ''}, or search for a violation.`,
    menu: { name: 'Tools', order: 20 },
    ...opensDrawer('checks'),
  },
  metrics: {
    label: 'Metrics',
    requires: 'hasClients',
    tooltip: 'Latency, throughput and message counts.',
    menu: { name: 'Tools', order: 21 },
    ...opensDrawer('numbers'),
  },
  comparisons: {
    label: 'Compare…',
    tooltip: () => (currentMode().hasLog ? 'Settings, branches, regions, or Multi-Paxos and Raft.' : 'Two branches of this run.'),
    menu: { name: 'Tools', order: 22 },
    run: () => openDialogAfterTransitions('comparisons'),
  },
  presenting: {
    label: 'Present…',
    tooltip: 'Show this run to a class, on one screen or two.',
    menu: { name: 'Teach', order: 19 },
    run: () => openDialogAfterTransitions('presenting'),
  },
  homework: {
    label: 'Homework…',
    tooltip: 'Assignments, grading, exams and handouts.',
    menu: { name: 'Teach', order: 31 },
    run: () => openDialogAfterTransitions('homework'),
  },
  help: { label: 'Help', ...opensDrawer('help') },
} satisfies Record<string, AppCommand>;
