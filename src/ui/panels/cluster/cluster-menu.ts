// Builds the cluster diagram's context menu for the item under the pointer or with focus.
import { HardDrive, Plus, Unlink, Waypoints } from 'lucide-react';
import { nodeName } from '../../../base/index.ts';
import { addNode, sendSimInput, sendSimInputs } from '../../state/controls/actions.ts';
import type { Frame, NodeViewModel } from '../../../core/view/frame.ts';
import { hasNetworkFault, describeInFlightMessage, describeNodeStatus } from '../../../core/view/describe-cluster.ts';
import type { MenuItem } from '../../kit/Menu.tsx';
import { showRecords } from '../records/show-records.ts';
import {
  describeDeferredMessage,
  getArrivedMessageActions,
  getDiskActions,
  getMessageActions,
  clusterActionForCommand,
  crashDuringWrite,
  disableAction,
  getNodeActions,
} from './cluster-actions.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';

export type ClusterClickTarget =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'flight'; readonly flight: number }
  | { readonly kind: 'client'; readonly client: number }
  | { readonly kind: 'link'; readonly a: number; readonly b: number }
  | null;

/** Finds the node, message, client or link that a DOM element belongs to. */
export function findClusterClickTarget(element: EventTarget | null): ClusterClickTarget {
  const found =
    element instanceof Element ? element.closest<HTMLElement | SVGElement>('[data-card],[data-flight],[data-client],[data-link]') : null;
  if (found === null) return null;
  const { card, flight, client, link } = found.dataset;
  if (link !== undefined) {
    const [a, b] = link.split('-').map(Number);
    return { kind: 'link', a: a!, b: b! };
  }
  if (card !== undefined) return { kind: 'node', node: Number(card) };
  if (flight !== undefined) return { kind: 'flight', flight: Number(flight) };
  return client === undefined ? null : { kind: 'client', client: Number(client) };
}

export function buildClusterContextMenu(target: ClusterClickTarget, frame: Frame | null): readonly MenuItem[] {
  if (frame === null) return [];
  const node = frame.nodes.find((n) => target?.kind === 'node' && n.id === target.node);
  if (node !== undefined) return nodeItems(node, frame);
  if (target?.kind === 'flight') return flightItems(target.flight, frame);
  if (target?.kind === 'link') return linkItems(target.a, target.b, frame);
  return clusterItems(frame);
}

/** Cluster-wide actions, shown when no specific item was clicked. */
const ADD_NODE_ITEM: MenuItem = {
  label: 'Add a node',
  sentence: 'The node starts with an empty disk, as a learner.',
  icon: Plus,
  needs: 'membership',
  run: addNode,
};

const clusterItems = (frame: Frame): readonly MenuItem[] => [
  { heading: 'Cluster' },
  ...(modeOf(frame.config).hasLeader ? [crashLeaderItem(frame)] : []),
  healItem(frame),
  ...(modeOf(frame.config).hasMembershipChanges ? [ADD_NODE_ITEM] : []),
];

// Menu items for a network link, with cutting both directions first. Cutting one direction can make a live leader seem down.
function linkItems(a: number, b: number, frame: Frame): readonly MenuItem[] {
  const needs = 'partitions';
  const cut = (from: number, to: number): boolean => frame.cuts.some(([x, y]) => x === from && y === to);
  const oneWay = (from: number, to: number): MenuItem =>
    cut(from, to)
      ? { label: `Heal ${nodeName(from)} to ${nodeName(to)}`, icon: Waypoints, needs, run: () => sendSimInput({ kind: 'mend', from, to }) }
      : {
          label: `Cut ${nodeName(from)} to ${nodeName(to)} ${cut(to, from) ? 'too' : 'only'}`,
          sentence: `Messages from ${nodeName(from)} to ${nodeName(to)} are dropped.`,
          icon: Unlink,
          needs,
          run: () => sendSimInput({ kind: 'cut', from, to }),
        };
  const fullyCut = cut(a, b) && cut(b, a);
  const both = (kind: 'cut' | 'mend'): Promise<void> =>
    sendSimInputs([
      { kind, from: a, to: b },
      { kind, from: b, to: a },
    ]);
  return [
    { heading: `Link between ${nodeName(a)} and ${nodeName(b)}` },
    fullyCut
      ? { label: 'Heal the link', icon: Waypoints, needs, run: () => both('mend') }
      : { label: 'Cut both directions', icon: Unlink, look: 'danger', needs, run: () => both('cut') },
    oneWay(a, b),
    oneWay(b, a),
    'line',
    healItem(frame),
  ];
}

function nodeItems(node: NodeViewModel, frame: Frame): readonly MenuItem[] {
  const { common, other } = getNodeActions(node, frame);
  // The inspector has no such button, because it would come and go with every write.
  const isWriting = node.disk.written > node.disk.synced;
  const records = { label: 'Show the records', sentence: 'Shows the write-ahead log on each disk.', icon: HardDrive, run: showRecords };
  return [
    { heading: `${nodeName(node.id)}, ${describeNodeStatus(node)}` },
    ...common.flatMap((action) => (action.keys === 'crash' && isWriting ? [action, crashDuringWrite(node)] : action)),
    { more: [records, ...other, { heading: 'Disk faults' }, ...getDiskActions(node)] },
  ];
}

function crashLeaderItem({ leader }: Frame): MenuItem {
  const action = clusterActionForCommand('crashLeader');
  return leader === null
    ? disableAction(action, 'There is no leader.')
    : { ...action, label: `${action.label}, ${nodeName(leader.node)}`, look: 'danger' };
}

const healItem = (frame: Frame): MenuItem =>
  hasNetworkFault(frame) ? clusterActionForCommand('heal') : disableAction(clusterActionForCommand('heal'), 'No link is cut.');

function flightItems(id: number, frame: Frame): readonly MenuItem[] {
  const f = frame.flights.find((x) => x.id === id);
  const paused = frame.nodes.find((node) => node.deferredMessages?.some((message) => message.id === id));
  const heading = paused === undefined ? 'This message has arrived.' : describeDeferredMessage(paused.id);
  if (f === undefined) return [{ heading }, ...getArrivedMessageActions(id)];
  const { common, other } = getMessageActions(f, frame);
  return [{ heading: describeInFlightMessage(f) }, ...common, ...(other.length > 1 ? [{ more: other }] : other)];
}
