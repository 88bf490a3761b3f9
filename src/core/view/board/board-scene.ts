// The input that all parts of the board draw from, and the messages and captions that they share.
import { formatAddress, type ClientId, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import { summarizeNode } from '../describe-cluster.ts';
import type { ThemeColors } from '../drawing/colors.ts';
import type { Frame, MessageViewModel, NodeViewModel } from '../frame.ts';
import type { LoadFrame } from '../load/load-frame.ts';
import type { RecordAnchor } from '../records/model.ts';
import type { Step, StepMessage } from './step.ts';
import type { ValueMove } from './value-moves.ts';
import type { Conclusion } from '../../history/question-conclusions.ts';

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
  /** The violation to mark in the log. By default, the frame's is marked from its own step on. */
  readonly violation?: Frame['violation'];
  /** Set in All panels, which has no steps. */
  readonly traffic?: BoardTraffic | undefined;
  /** The hovered, focused or selected message, which gets a label if it has none. */
  readonly pointedFlight?: number | null;
  /** These messages are drawn and named even if the step is about others. */
  readonly namedFlights?: readonly number[];
  /** Set where the picture has buttons. It then offers Restart at each crashed node, and Heal at a fault of the network. */
  readonly repairs?: { readonly canRestart: boolean; readonly canHeal: boolean } | undefined;
  /** Set if the user can ask "Why?". The board then says so. */
  readonly canAsk?: boolean;
  /** The first column of the log if the user has scrolled it, or `end` to follow the log's end. By default, the step decides. */
  readonly firstLogSlot?: Slot | 'end' | undefined;
  /** The record that the user has selected, which gets a ring. */
  readonly selectedRecord?: RecordAnchor | undefined;
  /** Omits ballots from nodes, messages and cells, for beginners. */
  readonly hidesBallots?: boolean;
  /** Set by `withoutAnswers`. A question is open, so the description is as brief as the drawing. */
  readonly hidesAnswers?: boolean;
  /** Set by `withoutAnswers`. This node has just been elected, and its unsynced entries, which are its proposals, are hidden. */
  readonly newLeader?: NodeId;
  /** What the open question hides. Its room stays empty, so that nothing moves when the answer is revealed. */
  readonly hidden?: readonly Conclusion[];
  /** A printed figure has only the messages that matter, each in the middle of its way. */
  readonly isPrinted?: boolean;
  /** Set if dots could not move smoothly, or the user prefers reduced motion. The zoomed-out board then shows rates instead of streams. */
  readonly showsRatesOnly?: boolean;
  /** During a motion, the message that the user has delivered, and the share of its remaining way that it has covered. */
  readonly delivery?: { readonly flight: number; readonly share: number };
  /** Virtual time, which positions the messages in flight. */
  readonly timeMicros: Micros;
  /** Positions the dots of the zoomed-out board instead of `timeMicros`. During playback, it can be slightly ahead. */
  readonly streamTime?: Micros | undefined;
  /** The values that are still on their way to where the frame has them. */
  readonly moves?: readonly ValueMove[];
  readonly colors: ThemeColors;
}

export interface BoardArea {
  readonly width: number;
  readonly height: number;
  /** The preferred size of small text. A crowded board uses less. */
  readonly fontSize: number;
  /** The smallest size of text, for print and the projector. */
  readonly minFontSize?: number;
  /** Keeps the log below the cluster, however wide the area is. */
  readonly isStacked?: boolean;
  /** Set where the page lays its controls over the disk card. */
  readonly controls?: CardControlsRoom | undefined;
}

/** The room that the drawing leaves empty for the page's controls. */
export interface CardControlsRoom {
  /** The switch between the slots and the records is in the card's top left corner. */
  readonly switchWidth: number;
  readonly switchHeight: number;
  /** Only the records have a footer. */
  readonly footerHeight: number;
}

export function toStepMessage({ id, from, to, ballot, arrivesAt, content }: MessageViewModel): StepMessage {
  return { id, from, to, ballot, arrivesAt, fate: 'sent', ...content };
}

/** Returns the messages that matter: the step's, or else all in flight except heartbeats. */
function namedMessages({ frame, step }: Pick<BoardScene, 'frame' | 'step'>): readonly StepMessage[] {
  const all = step === null ? frame.flights.filter(({ shape }) => shape !== 'heartbeat').map(toStepMessage) : (step.messages ?? []);
  return all.filter(({ from, to }) => from !== to);
}

/** Describes only the nodes' roles and the arrows. */
export const summarizeCluster = (scene: Pick<BoardScene, 'frame' | 'step'>): string[] => [
  ...scene.frame.nodes.map(summarizeNode),
  ...namedMessages(scene).map(({ name, from, to }) => `${name} from ${formatAddress(from)} to ${formatAddress(to)}.`),
];

/** Returns the data of the zoomed-out board, if the scene shows it. The cluster and the log of All panels are separate, and never do. */
export const shownLoadOf = ({ frame, traffic }: Pick<BoardScene, 'frame' | 'traffic'>): LoadFrame | undefined =>
  traffic === undefined ? frame.board?.load : undefined;

export const isNodeDown = ({ status }: NodeViewModel): boolean => status === 'crashed' || status === 'damaged';
