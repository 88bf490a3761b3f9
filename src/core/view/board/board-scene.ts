// The input that all parts of the board draw from, and the messages and captions that they share.
import {
  appendAt,
  formatAddress,
  isClient,
  type Address,
  type ClientId,
  type Micros,
  type NodeId,
  type Slot,
} from '../../../base/index.ts';
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import type { ProtocolUiStrings } from '../../sim/protocol-texts.ts';
import { isStaleLeader, summarizeNode } from '../describe-cluster.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import type { Frame, MessageViewModel, NodeViewModel } from '../frame.ts';
import { isNodeIsolated } from '../node-card.ts';
import type { Conclusion } from './conclusions.ts';
import type { Step, StepMessage } from './step.ts';

export interface BoardHighlight {
  readonly nodes: readonly NodeId[];
  readonly slots: readonly Slot[];
  readonly clients: readonly ClientId[];
  /** Set if the highlight points at the nodes' disks. */
  readonly part?: 'disk';
}

export interface BoardTraffic {
  /** Draws one count per link direction instead of each message. */
  readonly showsCounts: boolean;
  /** The hovered or selected message. The others are dimmed. */
  readonly pointedFlight?: number | null;
  /** The command whose messages are emphasized, such as `c1#7`. */
  readonly command?: string;
  readonly isMotionReduced?: boolean;
}

export interface BoardScene {
  readonly frame: Frame;
  /** The step to draw. If null, the board shows the state as it is and names every message in flight. */
  readonly step: Step | null;
  /** Items that a lesson or the user points at, instead of the step's. */
  readonly highlight?: BoardHighlight | null;
  /** If set, the cluster shows its links and all messages in flight instead of arrows. */
  readonly traffic?: BoardTraffic | undefined;
  /** Set if the user can ask "Why?". The board then says so. */
  readonly canAsk?: boolean;
  /** Omits ballots from cards and cells, for beginners. */
  readonly hidesBallots?: boolean;
  /** Set by `withoutAnswers`. A question is open, so the description is as brief as the drawing. */
  readonly hidesAnswers?: boolean;
  /** What the open question hides. Its room stays empty, so that nothing moves when the answer is revealed. */
  readonly hidden?: readonly Conclusion[];
  /** A printed figure wraps long message labels instead of truncating them, and omits a label that would cover a card, another label or its arrowhead. */
  readonly isPrinted?: boolean;
  /** Virtual time, which positions the messages in flight. */
  readonly t: Micros;
  /** Set while time passes, so that each message travels. `ends` are the two ends of a motion, whose steps name its messages. */
  readonly motion?: { readonly ends: readonly Pick<BoardScene, 'frame' | 'step'>[] };
  /** How far the step's new messages and proposals have come into view, from 0 to 1. */
  readonly progress: number;
  readonly colors: ThemeColors;
}

export interface BoardArea {
  readonly width: number;
  readonly height: number;
  /** The preferred size of small text. A crowded board uses less. */
  readonly text: number;
  /** The smallest size of text, for print and the projector. */
  readonly minText?: number;
}

export function toStepMessage({ id, from, to, label, ballot, waits }: MessageViewModel): StepMessage {
  return { id, from, to, name: label, detail: waits === undefined ? '' : 'held', ballot, fate: 'sent' };
}

/** Returns the messages that matter: the step's, or else all in flight except heartbeats. A still picture has one for each link. */
export function namedMessages({ frame, step, motion }: Pick<BoardScene, 'frame' | 'step' | 'motion'>): readonly StepMessage[] {
  const ofEnds = motion?.ends.flatMap((end) => end.step?.messages ?? []) ?? [];
  const inFlight = frame.flights.flatMap((f): StepMessage[] => {
    const named = ofEnds.find(({ id }) => id === f.id);
    return named !== undefined ? [{ ...named, fate: 'sent' }] : f.shape === 'heartbeat' ? [] : [toStepMessage(f)];
  });
  if (motion !== undefined) return inFlight;
  const all = step === null ? inFlight : (step.messages ?? []);
  const byLink = new Map<string, StepMessage[]>();
  for (const m of all) if (m.from !== m.to) appendAt(byLink, `${m.from} ${m.to}`, m);
  return [...byLink.values()].map(([first, ...others]) => {
    if (others.length === 0) return first!;
    const second = others[0]!;
    const detail = second.name === first!.name ? [first!.detail, second.detail].filter(Boolean).join(', ') : second.name;
    return { ...first!, detail: others.length === 1 && detail !== '' ? detail : `and ${others.length} more` };
  });
}

/** Describes only the nodes' roles and the arrows. */
export const summarizeCluster = (scene: Pick<BoardScene, 'frame' | 'step'>): string[] => [
  ...scene.frame.nodes.map(summarizeNode),
  ...namedMessages(scene).map(({ name, from, to }) => `${name} from ${formatAddress(from)} to ${formatAddress(to)}.`),
];

export const clientsOfMessages = (messages: readonly StepMessage[]): Address[] =>
  [...new Set(messages.flatMap((m) => [m.from, m.to]).filter(isClient))].sort((a, b) => a - b);

export const isNodeDown = ({ status }: NodeViewModel): boolean => status === 'crashed' || status === 'damaged';

/** Returns the node's part in the step, or a status that overrides it, or '' if there is neither. */
export function stepCaptionOf({ frame, step }: Pick<BoardScene, 'frame' | 'step'>, node: NodeViewModel): string {
  if (node.status === 'crashed' || node.status === 'paused') return node.status;
  if (node.status === 'damaged') return node.disk.full === true ? 'disk full' : 'disk damaged';
  return step?.captions?.[node.id] ?? (isNodeIsolated(node, frame.nodes.length) ? 'isolated' : '');
}

/** Returns what a node's card says in place of its ballot, or ''. */
export function cardCaptionOf(scene: Pick<BoardScene, 'frame' | 'step'>, node: NodeViewModel): string {
  const caption = stepCaptionOf(scene, node);
  // Captions such as “promise received” take the leader's point of view, so they appear only in the log.
  if (caption !== '' && !/received|in flight/.test(caption)) return caption;
  const t = protocolUiTextsOf(scene.frame.config);
  if (isStaleLeader(node, scene.frame)) return 'deposed, unaware';
  if (node.role === 'candidate' && node.promises !== null && scene.step === null)
    return `${node.promises.from.length} of ${node.promises.needed} ${t.promises}`;
  return '';
}

export function formatNodeBallot(node: NodeViewModel, t: ProtocolUiStrings): string {
  if (node.ballot === null) return t.promised.none;
  const ballot = t.nameBallot(node.ballot.text);
  return node.role === 'follower' && t.promised.label !== t.ballot ? `${t.promised.label} ${node.ballot.text}` : ballot;
}
