// Commands that send an input to the cluster. Without a target, a command acts on the selected node or message.
import { Copy, Hand, HardDriveUpload, Hourglass, MailCheck, Pause, Power, PowerOff, Trash2, Unlink, Waypoints } from 'lucide-react';
import { focusWhenRendered } from '../../ui/kit/focus-target.ts';
import * as actions from '../../ui/state/actions.ts';
import { isRunEditable, type AppCommand } from '../../ui/state/commands.ts';
import { latestSimFrame } from '../../ui/state/frame-source.ts';
import { showNotice, useRunState, type RunState } from '../../ui/state/run-state.ts';
import { crashAtNextWrite } from '../../ui/state/run-until.ts';
import { openDrawer, useUiState } from '../../ui/state/ui-state.ts';
import { VIEW_COMMANDS } from './view-commands.ts';

export const CLUSTER_COMMANDS = {
  crashLeader: {
    label: 'Crash the leader',
    icon: PowerOff,
    tooltip: 'Another node will start an election.',
    menu: { name: 'Faults', order: 10 },
    shortcut: { key: 'X', group: 'Acts' },
    run: onLeader(actions.crashNode),
  },
  isolateLeader: {
    label: 'Isolate the leader',
    menu: { name: 'Faults', order: 12 },
    isEnabled: (state) => isRunEditable(state) && (state.frame?.leader ?? null) !== null,
    run: onLeader(actions.isolateNode),
  },
  restartAll: {
    label: 'Restart crashed nodes',
    menu: { name: 'Faults', order: 13 },
    isEnabled: (state) => isRunEditable(state) && listCrashedNodes(state).length > 0,
    run: () => actions.sendSimInputs(listCrashedNodes(useRunState.getState()).map((node) => ({ kind: 'restart', node }))),
  },
  powerFailure: {
    label: 'Power failure',
    tooltip: 'Every node crashes, then restarts from its disk.',
    menu: { name: 'Faults', order: 23 },
    isEnabled: isRunEditable,
    run: actions.triggerPowerFailure,
  },
  crash: {
    label: 'Crash',
    icon: PowerOff,
    tooltip: 'Its memory and its unsynced records are lost.',
    shortcut: { key: 'K', group: 'Acts', description: 'Crash the selected node' },
    run: onNode(actions.crashNode),
  },
  crashWrite: {
    label: 'Crash at its next write',
    icon: HardDriveUpload,
    tooltip: 'Goes on to the next record that it writes, and crashes it there, before the sync.',
    shortcut: { key: 'Shift+K', group: 'Acts', description: 'Crash the selected node at its next write, before the sync' },
    run: onNode(crashAtNextWrite),
  },
  restart: {
    label: 'Restart',
    icon: Power,
    tooltip: 'It comes up with what its disk holds, and nothing else.',
    shortcut: { key: 'R', group: 'Acts', description: 'Restart the selected node' },
    run: onNode(actions.restartNode),
  },
  isolate: {
    label: 'Cut off',
    icon: Unlink,
    tooltip: 'Cuts all its links, both ways, its clients’ as well.',
    shortcut: { key: 'I', group: 'Acts', description: 'Cut the selected node off' },
    run: onNode(actions.isolateNode),
  },
  sleep: {
    label: 'Pause',
    icon: Pause,
    tooltip: 'It handles nothing until it is resumed; nothing is lost.',
    shortcut: { key: 'Z', group: 'Acts', description: 'Pause the selected node, or resume it' },
    run: onNode(toggleNodePause),
  },
  heal: {
    label: 'Mend links',
    icon: Waypoints,
    tooltip: 'Mends every link of the cluster.',
    menu: { name: 'Faults', order: 14 },
    shortcut: { key: 'E', group: 'Acts', description: 'Mend every link' },
    isEnabled: ({ frame }) => frame !== null && frame.cuts.length > 0,
    run: actions.healNetwork,
  },
  drop: {
    label: 'Drop',
    icon: Trash2,
    tooltip: 'It never arrives.',
    shortcut: { key: 'D', group: 'Acts', description: 'Drop the selected message' },
    run: onMessage(actions.dropInFlightMessage),
  },
  delay: {
    label: 'Delay by 20 ms',
    icon: Hourglass,
    tooltip: 'It arrives 20 ms later.',
    shortcut: { key: 'Y', group: 'Acts', description: 'Delay the selected message by 20 ms' },
    run: onMessage(actions.delayInFlightMessage),
  },
  duplicate: {
    label: 'Send twice',
    icon: Copy,
    tooltip: 'A copy of it sets out now.',
    shortcut: { key: 'U', group: 'Acts', description: 'Send the selected message twice' },
    run: onMessage(actions.duplicateInFlightMessage),
  },
  deliver: {
    label: 'Deliver now',
    icon: MailCheck,
    tooltip: 'It arrives before everything else that is under way.',
    shortcut: { key: 'Shift+D', group: 'Acts', description: 'Deliver the selected message now' },
    run: onMessage(actions.deliverInFlightMessage),
  },
  hold: {
    label: 'Hold',
    icon: Hand,
    tooltip: 'It waits at its receiver until you deliver it.',
    shortcut: { key: 'Shift+Y', group: 'Acts', description: 'Hold the selected message until it is delivered' },
    run: onMessage(actions.holdInFlightMessage),
  },
  command: {
    label: 'New command',
    shortcut: { key: 'N', group: 'Acts', exitsEmbed: true },
    run: () => {
      openDrawer('clients');
      focusWhenRendered('command', 'field');
    },
  },
} satisfies Record<string, AppCommand>;

const listCrashedNodes = ({ frame }: RunState): readonly number[] =>
  frame?.nodes.filter((n) => n.status === 'crashed').map((n) => n.id) ?? [];

function onLeader(action: (node: number) => Promise<void>): AppCommand['run'] {
  return () => {
    const leader = latestSimFrame()?.leader ?? null;
    if (leader !== null) return action(leader.node);
    showKeyHint('There is no leader', 'Wait for the election, or choose a node under Faults > Node faults.');
  };
}

function toggleNodePause(id: number): Promise<void> {
  const paused = useRunState.getState().frame?.nodes.find((n) => n.id === id)?.status === 'paused';
  return paused ? actions.resumeNode(id) : actions.pauseNode(id);
}

function onNode(action: (node: number) => Promise<void>): AppCommand['run'] {
  return (target) => {
    const { selection } = useUiState.getState();
    const id = target ?? useRunState.getState().frame?.nodes.find((n) => selection?.kind === 'node' && n.id === selection.node)?.id;
    if (id !== undefined) return action(id);
    showKeyHint('No node is selected', 'This key acts on the selected node. The keys 1 to 9 select one, and so does a press on it.');
  };
}

function onMessage(action: (flight: number) => Promise<void>): AppCommand['run'] {
  return (target) => {
    const { selection } = useUiState.getState();
    const id = target ?? useRunState.getState().frame?.flights.find((f) => selection?.kind === 'flight' && f.id === selection.flight)?.id;
    if (id !== undefined) return action(id);
    const { nextFlight, previousFlight } = VIEW_COMMANDS;
    showKeyHint(
      'No message under way is selected',
      `This key acts on the selected message. The keys ${nextFlight.shortcut.key} and ${previousFlight.shortcut.key} select one.`,
    );
  };
}

const showKeyHint = (title: string, text: string): void => showNotice({ id: 'key', tone: 'info', title, text });
