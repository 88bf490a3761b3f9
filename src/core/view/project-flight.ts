// Projects an in-flight message into a frame: shape, direction, color, label and formatted fields.
import { formatSpan } from '../../base/words.ts';
import { isClient, nameOf } from '../../base/units.ts';
import { NO_BALLOT, sameBallot } from '../../protocols/paxos/algorithm/ballot.ts';
import { commandName } from '../../protocols/common/entry.ts';
import type { Reject } from '../../protocols/paxos/algorithm/messages.ts';
import type { AnyFlight, AnyMessage } from '../sim/events.ts';
import type { MessageKind } from '../sim/messages/spec.ts';
import { ballotOf, entryIn, kindOf, slotOf, specOf } from '../sim/messages/table.ts';
import type { Outgoing, AnyProtocol } from '../sim/protocol.ts';
import { readerOf } from '../sim/reader.ts';
import { isPaxos, type AnyWorld, type World } from '../sim/world.ts';
import type { FlightFrame, FlightShape, HeldFrame } from './frame.ts';
import { ballotFrame, commandOf } from './words.ts';

/** Maximum number of messages listed in a frame. The rest are only counted. */
export const MAX_FLIGHTS = 240;

export const projectFlight = (world: AnyWorld, f: AnyFlight): FlightFrame => ({
  ...signsOf(world, f),
  sentBy: f.sentBy,
  ...(f.fate === 'arrive' ? {} : { lostAt: f.endsAt }),
  fields: specOf(f.message).fields(f.message),
});

/** Projects up to `MAX_FLIGHTS` messages. Messages awaiting delivery get a queue position on their link. */
export function projectFlights(world: AnyWorld, flights: readonly AnyFlight[]): readonly FlightFrame[] {
  const queues = new Map<string, number>();
  return flights.slice(0, MAX_FLIGHTS).map((f) => {
    if (f.waits !== true) return projectFlight(world, f);
    const way = `${f.from}>${f.to}`;
    const waits = queues.get(way) ?? 0;
    queues.set(way, waits + 1);
    return { ...projectFlight(world, f), waits };
  });
}

/** Display fields common to in-flight and past messages. */
export type FlightSigns = Omit<FlightFrame, 'sentBy' | 'lostAt' | 'waits' | 'fields'>;

export function signsOf(world: AnyWorld, f: AnyFlight): FlightSigns {
  const m = f.message;
  return {
    id: f.id,
    from: f.from,
    to: f.to,
    type: m.type,
    shape: m.type === 'Reject' && isPaxos(world) ? rejectedPhase(world, f, m) : SHAPES[kindOf(m)],
    answer: specOf(m).answers,
    ballot: colourOf(m),
    label: specOf(m).label(m),
    sentAt: f.sentAt,
    arrivesAt: f.arrivesAt,
    duplicate: f.copyOf !== undefined,
    command: commandIn(world, f),
    slot: slotOf(m),
  };
}

export const projectHeld = ({ to, message }: Outgoing<AnyProtocol>): HeldFrame => ({
  to,
  type: message.type,
  label: specOf(message).label(message),
  ballot: colourOf(message),
});

const colourOf = (m: AnyMessage): FlightFrame['ballot'] => ballotFrame(ballotOf(m) ?? NO_BALLOT);

const SHAPES: Readonly<Record<MessageKind, FlightShape>> = {
  phase1: 'phase1',
  phase2: 'phase2',
  heartbeat: 'heartbeat',
  lease: 'heartbeat',
  'catch-up': 'catch-up',
  checkpoint: 'catch-up',
  membership: 'phase1',
  client: 'client',
};

/** Number of recent slots searched for a vote in a given ballot. */
const LOOKED_AT = 32;

// A Reject does not identify the request it rejects. Classify it as Phase 2 if the recipient leads the rejected ballot or has voted in it,
// and otherwise as Phase 1.
function rejectedPhase(world: World, f: AnyFlight, m: Reject): FlightShape {
  const node = isClient(f.to) ? undefined : world.nodes[f.to - 1]?.node;
  if (node === undefined) return 'phase1';
  if (node.role === 'leader' && sameBallot(node.ballot, m.refused)) return 'phase2';
  const last = node.log.lastVote();
  for (let slot = last; slot > Math.max(node.log.floor, last - LOOKED_AT); slot--) {
    const vote = node.log.vote(slot);
    if (vote !== undefined && sameBallot(vote.ballot, m.refused)) return 'phase2';
  }
  return 'phase1';
}

/** Returns the command that a message carries, or else the command in that slot on the sender. */
function commandIn(world: AnyWorld, f: AnyFlight): string {
  const m = f.message;
  if ('session' in m) return commandName(m.session, m.sequence);
  if (kindOf(m) !== 'phase2') return '';
  const entry = entryIn(m) ?? readerOf(world).vote(world.node(f.from).node, slotOf(m))?.entry;
  return entry === undefined ? '' : commandOf(entry);
}

/** Formats a message's route and remaining time for screen readers, such as `n3 to n2, 4.2 ms left`. */
export const wayOf = (f: FlightFrame, t: number): string =>
  `${nameOf(f.from)} to ${nameOf(f.to)}, ${formatSpan(Math.max(0, f.arrivesAt - t))} left`;
