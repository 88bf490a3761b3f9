// Commands that send an input to the cluster. Without a target, a command acts on the selected node or message.
import { Copy, Hand, HardDriveUpload, Hourglass, MailCheck, Pause, Power, PowerOff, Save, Trash2, Unlink, Waypoints } from 'lucide-react';
import { nodeName } from '../../base/index.ts';
import { focusWhenRendered } from '../../ui/kit/focus.ts';
import {
  crashNode,
  deliverInFlightMessage,
  requestElection,
  restartNode,
  sendSimInput,
  sendSimInputs,
  takeCheckpoint,
} from '../../ui/state/controls/actions.ts';
import type { AppCommand } from '../../ui/state/controls/commands.ts';
import { latestSimFrame } from '../../ui/state/engine/frame-source.ts';
import { findLockReason } from '../../ui/state/controls/locks.ts';
import { dismissNotice, showNotice } from '../../ui/state/page/notices.ts';
import { useRunState, type Permissions, type RunState } from '../../ui/state/engine/run-state.ts';
import { currentTerms } from '../../ui/state/engine/run-mode.ts';
import { crashAtNextWrite } from '../../ui/state/playback/run-until.ts';
import { openDrawer, useUiState } from '../../ui/state/ui-state.ts';
import { VIEW_COMMANDS } from './view-commands.ts';
import { hasNetworkFault } from '../../core/view/describe-cluster.ts';
import { isDoublePress } from '../../ui/state/controls/double-press.ts';
import { runScript, type ScriptId } from '../../ui/state/controls/scripts.ts';
import { assignedBookmark } from '../../ui/state/lecture/bookmark-queries.ts';
import { openProposalDialog, toggleDeliveryByHand } from '../../ui/state/controls/proposals.ts';

const isolateNode = (node: number): Promise<void> => sendSimInput({ kind: 'isolate', node });
const hasLeader = ({ frame }: RunState): boolean => (frame?.leader ?? null) !== null;

/** An assignment offers no script, because one could solve it. */
const runsScript = (script: ScriptId): Pick<AppCommand, 'isEnabled' | 'needs' | 'requires' | 'run'> => ({
  requires: 'hasLog',
  isEnabled: ({ run }) => assignedBookmark(run) === undefined,
  needs: 'editing',
  run: () => runScript(script),
});

export const CLUSTER_COMMANDS = {
  crashLeader: {
    label: 'Crash the leader',
    requires: 'hasLeader',
    icon: PowerOff,
    tooltip: 'Another node will start an election.',
    shortcut: { key: 'X', group: 'Actions', causesFault: true },
    watchable: 'demonstration',
    needs: 'crashes',
    run: onLeader('crashes', crashNode),
  },
  sendWrite: {
    label: 'Send a write',
    tooltip: 'Follow a new command from your request to its reply.',
    ...runsScript('send'),
  },
  failover: {
    label: 'Cause a failover',
    tooltip: 'Another node takes over, if a majority can still elect one.',
    ...runsScript('crash-leader'),
  },
  makeGap: {
    label: 'Make a gap, or overwrite an entry in Raft',
    tooltip: 'The leader crashes mid-write, and the next leader repairs the log.',
    ...runsScript('gap'),
  },
  checkpointLeader: {
    label: 'Take a checkpoint on the leader',
    requires: 'hasLog',
    tooltip: 'The leader saves its state, and discards the entries that it has applied.',
    needs: 'checkpoints',
    run: onLeader('checkpoints', checkpointLeader),
  },
  transferCheckpoint: {
    label: 'Take a checkpoint and transfer it',
    tooltip: ({ checkpoint }) => `A ${checkpoint.singular} replaces the log, and reaches a node that was down.`,
    ...runsScript('checkpoint'),
  },
  partition: {
    label: 'Partition the cluster',
    tooltip: 'Cuts the leader off from the majority.',
    ...runsScript('partition'),
  },
  isolateLeader: {
    label: 'Isolate the leader',
    requires: 'hasLeader',
    tooltip: 'The leader keeps running, but its links are cut.',
    isEnabled: hasLeader,
    needs: 'partitions',
    run: onLeader('partitions', isolateNode),
  },
  propose: {
    label: 'Propose a value…',
    tooltip: 'Choose the proposer and its value.',
    requires: 'hasProposers',
    needs: 'commands',
    run: openProposalDialog,
  },
  deliverByHand: {
    label: 'Manual delivery',
    tooltip: 'Messages wait until you click them.',
    requires: 'hasProposers',
    isChecked: ({ frame }) => frame?.config.byHand === true,
    needs: 'byHand',
    run: toggleDeliveryByHand,
  },
  restartAll: {
    label: 'Restart crashed nodes',
    tooltip: 'Each node recovers its state from its disk.',
    isEnabled: (state) => listCrashedNodes(state).length > 0,
    needs: 'crashes',
    run: () => sendSimInputs(listCrashedNodes(useRunState.getState()).map((node) => ({ kind: 'restart', node }))),
  },
  powerFailure: {
    label: 'Power failure',
    tooltip: 'Every node crashes, then restarts from its disk. A running fsync leaves a torn record.',
    needs: 'crashes',
    run: () => (isDoublePress('power-failure') ? undefined : sendSimInput({ kind: 'power-failure', tears: true })),
  },
  crash: {
    label: 'Crash',
    icon: PowerOff,
    tooltip: 'The node loses its memory and unsynced writes.',
    shortcut: { key: 'K', group: 'Actions', causesFault: true, description: 'Crash the selected node' },
    watchable: 'demonstration',
    needs: 'crashes',
    run: onNode(crashNode),
  },
  crashWrite: {
    label: 'Crash at its next write',
    icon: HardDriveUpload,
    tooltip: 'Runs until the node’s next write, and crashes the node before the fsync.',
    shortcut: {
      key: 'Shift+K',
      group: 'Actions',
      causesFault: true,
      description: 'Crash the selected node at its next write, before the fsync',
    },
    watchable: 'demonstration',
    needs: 'crashes',
    run: onNode(crashAtNextWrite),
  },
  restart: {
    label: 'Restart',
    icon: Power,
    tooltip: 'The node recovers its state from its disk.',
    shortcut: { key: 'R', group: 'Actions', description: 'Restart the selected node' },
    watchable: 'demonstration',
    needs: 'crashes',
    run: onNode(restartNode),
  },
  checkpoint: {
    label: 'Take a checkpoint on a node',
    requires: 'hasLog',
    icon: Save,
    tooltip: 'The node saves its state, and discards the entries that it has applied.',
    needs: 'checkpoints',
    run: (target) => {
      const hasNode = target !== undefined || useUiState.getState().selection?.kind === 'node';
      return hasNode ? onNode(takeCheckpoint)(target) : onLeader('checkpoints', checkpointLeader)();
    },
  },
  election: {
    label: 'Start an election on the selected node',
    requires: 'hasLeader',
    tooltip: 'The node tries to become the leader now.',
    needs: 'elections',
    run: onNode(requestElection),
  },
  electionTimer: {
    label: 'Fire the election timer of the selected node',
    requires: 'hasLeader',
    tooltip: 'The node acts as if its election timer had run out.',
    needs: 'elections',
    run: onNode((node) => sendSimInput({ kind: 'election-timer', node })),
  },
  transfer: {
    label: 'Make the selected node the leader',
    requires: 'hasLeader',
    tooltip: 'The current leader transfers leadership to the node.',
    needs: 'elections',
    run: onNode((to) => sendSimInput({ kind: 'transfer', to })),
  },
  isolate: {
    label: 'Isolate',
    icon: Unlink,
    tooltip: 'Cuts all of the node’s links.',
    shortcut: { key: 'I', group: 'Actions', causesFault: true, description: 'Isolate the selected node' },
    watchable: 'demonstration',
    needs: 'partitions',
    run: onNode(isolateNode),
  },
  sleep: {
    label: 'Pause',
    icon: Pause,
    tooltip: 'The node stops until you resume it, and loses no state.',
    shortcut: { key: 'Z', group: 'Actions', causesFault: true, description: 'Pause or resume the selected node' },
    watchable: 'demonstration',
    needs: 'crashes',
    run: onNode(toggleNodePause),
  },
  heal: {
    label: 'Heal all links',
    icon: Waypoints,
    tooltip: 'Reconnects all nodes, and ends every “Drop every…” rule.',
    shortcut: { key: 'E', group: 'Actions' },
    watchable: 'demonstration',
    isEnabled: ({ frame }) => frame !== null && hasNetworkFault(frame),
    needs: 'partitions',
    run: () => sendSimInput({ kind: 'heal' }),
  },
  drop: {
    label: 'Drop',
    icon: Trash2,
    tooltip: 'The message is never delivered.',
    shortcut: { key: 'D', group: 'Actions', causesFault: true, description: 'Drop the selected message' },
    watchable: 'demonstration',
    needs: 'messages',
    run: onMessage((flight) => sendSimInput({ kind: 'drop', flight })),
  },
  delay: {
    label: 'Delay by 20 ms',
    icon: Hourglass,
    tooltip: 'The message arrives 20 ms later.',
    shortcut: { key: 'Y', group: 'Actions', causesFault: true, description: 'Delay the selected message by 20 ms' },
    watchable: 'demonstration',
    needs: 'messages',
    run: onMessage((flight) => sendSimInput({ kind: 'delay', flight, byMicros: 20_000 })),
  },
  duplicate: {
    label: 'Duplicate',
    icon: Copy,
    tooltip: 'Sends a copy of the message now.',
    shortcut: { key: 'U', group: 'Actions', causesFault: true, description: 'Duplicate the selected message' },
    watchable: 'demonstration',
    needs: 'messages',
    run: onMessage((flight) => sendSimInput({ kind: 'duplicate', flight })),
  },
  deliver: {
    label: 'Deliver now',
    icon: MailCheck,
    tooltip: 'The message arrives before all other messages in flight.',
    shortcut: { key: 'Shift+D', group: 'Actions', description: 'Deliver the selected message now' },
    watchable: 'demonstration',
    needs: 'messages',
    run: onMessage(deliverInFlightMessage),
  },
  hold: {
    label: 'Hold',
    icon: Hand,
    tooltip: 'The message waits until you deliver it.',
    shortcut: { key: 'Shift+Y', group: 'Actions', causesFault: true, description: 'Hold the selected message until you deliver it' },
    watchable: 'demonstration',
    needs: 'messages',
    run: onMessage((flight) => sendSimInput({ kind: 'hold', flight })),
  },
  command: {
    label: 'Send a client command',
    requires: 'hasClients',
    shortcut: { key: 'N', group: 'Actions', exitsEmbed: true },
    watchable: 'demonstration',
    run: () => {
      openDrawer('clients');
      focusWhenRendered('command', 'field');
    },
  },
} satisfies Record<string, AppCommand>;

const listCrashedNodes = ({ frame }: RunState): readonly number[] =>
  frame?.nodes.filter((n) => n.status === 'crashed').map((n) => n.id) ?? [];

function onLeader(needs: Permissions, action: (node: number) => Promise<void>): AppCommand['run'] {
  return () => {
    const leader = latestSimFrame()?.leader ?? null;
    if (leader !== null) return action(leader.node);
    const lock = findLockReason(useRunState.getState(), needs);
    if (lock !== undefined) return showKeyHint('The action was not applied', lock);
    showKeyHint('There is no leader', 'Press Play and wait for an election. It needs a quorum of running, connected nodes.');
  };
}

/** Takes the checkpoint, or says what the user can do to make one possible. */
async function checkpointLeader(id: number): Promise<void> {
  const { status, appliedIndex, checkpoint } = latestSimFrame()!.nodes.find((n) => n.id === id)!;
  const { singular } = currentTerms().checkpoint;
  if (status === 'paused') return showKeyHint(`The leader ${nodeName(id)} is paused`, 'Resume it first.');
  if (checkpoint?.taking) return showKeyHint(`${nodeName(id)} is still saving a ${singular}`, 'Press Next to let it finish.');
  if (appliedIndex <= (checkpoint?.index ?? 0))
    return showKeyHint(`${nodeName(id)} has nothing new to save`, `Send a write, and take the ${singular} when the write is done.`);
  dismissNotice('key');
  await takeCheckpoint(id);
}

function toggleNodePause(id: number): Promise<void> {
  const paused = useRunState.getState().frame?.nodes.find((n) => n.id === id)?.status === 'paused';
  return sendSimInput({ kind: paused ? 'resume' : 'pause', node: id });
}

function onNode(action: (node: number) => Promise<void>): AppCommand['run'] {
  return (target) => {
    const { selection } = useUiState.getState();
    const id = target ?? useRunState.getState().frame?.nodes.find((n) => selection?.kind === 'node' && n.id === selection.node)?.id;
    if (id !== undefined) return action(id);
    showKeyHint('No node is selected', 'Press 1 to 9 to select a node, then try again.');
  };
}

function onMessage(action: (flight: number) => Promise<void>): AppCommand['run'] {
  return (target) => {
    const { selection } = useUiState.getState();
    const id = target ?? useRunState.getState().frame?.flights.find((f) => selection?.kind === 'flight' && f.id === selection.flight)?.id;
    if (id !== undefined) return action(id);
    const { nextFlight, previousFlight } = VIEW_COMMANDS;
    showKeyHint(
      'No message in flight is selected',
      `Click a message or press “${nextFlight.shortcut.key}” or “${previousFlight.shortcut.key}”, then try again.`,
    );
  };
}

const showKeyHint = (title: string, text: string): void => showNotice({ id: 'key', title, text });
