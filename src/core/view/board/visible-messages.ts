// Decides which messages the board shows at the scene's time, how far each has come, and which of them it names.
import { isClient, USER_CLIENT_ID, type Address } from '../../../base/index.ts';
import { entryValue } from '../../sim/messages/content.ts';
import { maxLinkDelay } from '../../sim/cluster/regions.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import { elapsedFraction, messageOpacity, messageProgress, snapMessageProgress } from '../flight-motion.ts';
import type { Frame, MessageViewModel } from '../frame.ts';
import { isNodeDown, toStepMessage, type BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import type { Step, StepMessage } from './step.ts';

type MessageScene = Pick<BoardScene, 'frame' | 'step' | 'timeMicros' | 'traffic' | 'isPrinted' | 'hidden' | 'namedFlights'>;

export interface VisibleMessage {
  readonly message: StepMessage;
  /** Set while the message is in flight. */
  readonly flight: MessageViewModel | undefined;
  /** Whether the step is about the message. */
  readonly isSubject: boolean;
  /** `named` gets an arrow and a label. `routine` is a heartbeat or the traffic of background clients. */
  readonly role: 'named' | 'other' | 'routine';
  /** Whether the message ends in the middle of its link. */
  readonly isDoomed: boolean;
  /** Set if the message waits in the network until its receiver resumes. */
  readonly isDeferred?: boolean;
  /** From 0 at the sender to 1 at the receiver. */
  readonly progress: number;
  readonly opacity: number;
}

/** A message for a paused node stops before the middle of its link, where a partition can still lose it. */
const DEFERRED_PROGRESS = 0.1;
/** For a message that the step's decision did not wait for. */
export const UNCOUNTED_MESSAGE_OPACITY = 0.5;

/** Once time passes, a message at a node makes way for that node's next message, or else fades before such a message could arrive. */
function restingOpacity({ frame, timeMicros }: MessageScene, step: Step, { to, fate, arrivesAt }: StepMessage): number {
  if (timeMicros <= step.at) return 1;
  const since = fate === 'sent' ? Math.max(step.at, arrivesAt) : step.at;
  const isAnswered = frame.flights.some((flight) => flight.from === to && flight.sentAt >= since && flight.shape !== 'heartbeat');
  if (isAnswered && fate !== 'lost' && !isClient(to)) return 0;
  const lifetime = isClient(to) ? frame.config.heartbeatMicros : maxLinkDelay(frame.config) * (fate === 'lost' ? 1 : 0.5);
  return 1 - elapsedFraction(since + lifetime / 2, since + lifetime, timeMicros);
}

const isLinkCut = ({ cuts }: Frame, { from, to }: Pick<StepMessage, 'from' | 'to'>): boolean =>
  cuts.some(([a, b]) => a === from && b === to);

const isPaused = ({ nodes }: Frame, node: Address): boolean => nodes[node - 1]?.status === 'paused';

/** Paxos for one value has no clients, whatever their number is set to. */
export const hasBackgroundClients = ({ config }: Frame): boolean => config.clients > 0 && modeOf(config).hasClients;

/** Whether a message is of a kind that background clients cause. */
export const mayBeBackground = (frame: Frame, { shape }: MessageViewModel): boolean =>
  hasBackgroundClients(frame) && (shape === 'client' || shape === 'phase2');

/** Among background clients, a message that carries several entries shows only those that the step is about. */
function narrowToStep({ frame, step }: MessageScene, message: StepMessage): StepMessage {
  const { detail } = message;
  const claim = step?.claims[0];
  if (!hasBackgroundClients(frame) || claim === undefined || detail?.kind !== 'entries' || detail.count === 1) return message;
  const claimed = (claim.kind === 'propose' ? claim.entries : []).concat(claim.kind === 'vote' ? [claim] : []);
  const known = [...detail.listed, ...claimed.map(({ slot, entry }) => ({ slot, value: entryValue(entry) }))];
  const [slot, ...others] = (step!.slots ?? []).filter((own) => own >= detail.listed[0]!.slot && own <= detail.lastSlot);
  const entry = others.length === 0 ? known.find((other) => other.slot === slot) : undefined;
  return entry === undefined ? message : { ...message, detail: { ...detail, listed: [entry], count: 1, lastSlot: entry.slot } };
}

const isOfUser = ({ from, to }: Pick<StepMessage, 'from' | 'to'>): boolean => from === USER_CLIENT_ID || to === USER_CLIENT_ID;

/**
 * The role of a message that the step does not list. A claim lists one request for each receiver, so the step also names the other copies
 * and the requests for its other slots, and a new leader's proposals. Between steps, everything is named, except routine traffic.
 */
function roleOfFlight({ frame, step }: MessageScene, flight: MessageViewModel): VisibleMessage['role'] {
  const { shape, from, slot, content, ballot } = flight;
  if (shape === 'heartbeat') return 'routine';
  if (step === null) return 'named';
  const isOfStep = shape === 'client' ? isOfUser(flight) : step.slots?.includes(slot) === true;
  if (mayBeBackground(frame, flight) && !isOfStep) return 'routine';
  if (step.event !== frame.event) return 'named';
  const isNew = shape === 'phase2' && flight.sentBy === frame.event - 1;
  if (isNew && from === step.takeover?.leader) return 'named';
  const isCopyOf = (other: StepMessage): boolean =>
    other.from === from &&
    other.name === content.name &&
    other.ballot?.text === ballot?.text &&
    ((isNew && isOfStep) || JSON.stringify(other.detail) === JSON.stringify(content.detail));
  return step.messages?.some((other) => !other.isReply && other.fate !== 'lost' && isCopyOf(other)) === true ? 'named' : 'other';
}

function toVisibleFlight(scene: MessageScene, flight: MessageViewModel, listed: StepMessage | undefined): VisibleMessage {
  const { frame, step, timeMicros, traffic, isPrinted = false } = scene;
  const isCut = isLinkCut(frame, flight) && flight.waits === undefined;
  // A blocked message runs into the cross of its cut. Without a cut, it needs its own. Paper cannot show the loss when it happens.
  const isLost = (flight.isBlocked === true && !isCut) || (isPrinted && isCut && listed !== undefined);
  const isLate = listed?.fate === 'late';
  const isUncounted = isLate && step?.event === frame.event && step.messages!.some(({ fate }) => fate !== 'late');
  const progress = isPrinted ? 0.5 : (isPaused(frame, flight.to) ? DEFERRED_PROGRESS : 1) * messageProgress(flight, timeMicros);
  const message = narrowToStep(scene, listed ?? toStepMessage(flight));
  const listedRole = isUncounted ? 'other' : 'named';
  return {
    message: isLost ? { ...message, fate: 'lost' } : message,
    flight,
    isSubject: listed !== undefined && !isLate,
    role: listed === undefined ? roleOfFlight(scene, flight) : listedRole,
    // A link that is cut during the flight loses the message only at its arrival time. Until then, the message stops at the cut.
    isDoomed: isCut || flight.isBlocked === true,
    progress: traffic?.isMotionReduced === true ? snapMessageProgress(progress) : progress,
    opacity: messageOpacity(flight, timeMicros) * (isPrinted && isUncounted ? UNCOUNTED_MESSAGE_OPACITY : 1),
  };
}

/** Returns a message of the step that is no longer in flight, unless it is unknown how it has ended. */
function toEndedMessage(scene: MessageScene, step: Step, message: StepMessage): VisibleMessage | null {
  const { frame } = scene;
  const isReceiverDown = frame.nodes.some((node) => node.id === message.to && isNodeDown(node));
  const mayBeMissing =
    message.isLostInTransit === true ||
    message.isDropped === true ||
    isPaused(frame, message.to) ||
    isReceiverDown ||
    isLinkCut(frame, message) ||
    frame.flightCount > frame.flights.length;
  const opacity = restingOpacity(scene, step, message);
  if (opacity === 0 || message.fate === 'late' || (message.fate === 'sent' && mayBeMissing)) return null;
  const isDoomed = message.fate === 'lost' && !isReceiverDown;
  return { message: narrowToStep(scene, message), flight: undefined, isSubject: true, role: 'named', isDoomed, progress: 1, opacity };
}

/** Returns the messages in flight, and those of the step that have ended. */
export function listVisibleMessages(scene: MessageScene): VisibleMessage[] {
  const { frame, step, timeMicros, traffic } = scene;
  const messages = step?.messages ?? [];
  // A step about the user's command can also answer other clients.
  const subjects = messages.some(isOfUser) ? messages.filter((m) => isOfUser(m) || !(isClient(m.from) || isClient(m.to))) : messages;
  const listed = new Map(subjects.map((message) => [message.id, message]));
  const isAtStep = step?.event === frame.event && timeMicros === frame.at;
  // The messages of the last event wait if one of its later steps may be about them, or if they could answer a question.
  const hidesNewest = isAtStep && (hides(scene, 'decisions') || frame.board?.later[0]?.event === frame.event);
  const visible: VisibleMessage[] = [];
  const deferred = frame.nodes.flatMap((node) => node.deferredMessages ?? []);
  for (const flight of [...frame.flights, ...deferred]) {
    const own = listed.get(flight.id);
    listed.delete(flight.id);
    const isClickable = flight.waits !== undefined && !hides(scene, 'decisions');
    const isWithheld = !isClickable && flight.sentBy === frame.event - 1 && (hidesNewest || (isAtStep && flight.shape === 'heartbeat'));
    const isLeftOutOfPrint = scene.isPrinted === true && (step !== null || flight.shape === 'heartbeat');
    const isNamed = scene.namedFlights?.includes(flight.id) === true;
    if (own === undefined && !isNamed && (isLeftOutOfPrint || isWithheld)) continue;
    visible.push({ ...toVisibleFlight(scene, flight, own), ...(isNamed && { role: 'named' }), isDeferred: deferred.includes(flight) });
  }
  const isRecent = step !== null && timeMicros - step.at < frame.config.heartbeatMicros + 2 * maxLinkDelay(frame.config);
  // Once a new leader's proposals are on their way, they take the place of the promises, which the log still lists.
  const hasProposed = (step?.takeover?.proposals.length ?? 0) > 0 && !hidesNewest && scene.isPrinted !== true;
  for (const message of isRecent ? listed.values() : []) {
    const ended = message.fate === 'arrived' && hasProposed ? null : toEndedMessage(scene, step!, message);
    if (ended !== null) visible.push(ended);
  }
  return visible.filter(({ message, flight }) => message.from !== message.to || traffic !== undefined || flight?.waits !== undefined);
}
