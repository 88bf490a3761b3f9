// How long a caption describes the picture. A claim about an event stays true, but one such as "n2 waits for fsync" holds only until the
// facts that it rests on change. Playback spends the reading time before that, and the page dims the caption afterwards.
import type { NodeId, Slot } from '../../../base/index.ts';
import { ONE_VALUE_SLOT, type CommandId } from '../../../consensus/index.ts';
import type { Claim, ClaimKind } from '../../claims/claim.ts';
import type { MessageRef, MissingReply, Round } from '../../claims/parts.ts';
import type { Moment } from '../../history/moment.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { findWorkingLeader } from '../../sim/working-leader.ts';
import type { Step } from '../../view/board/step.ts';
import { findPendingCommand } from '../consensus/client-steps.ts';
import { ballotOf, isKnownAsChosen, protocolStepsOf } from '../step-context.ts';
import type { StepSource } from '../step-index.ts';
import { listMessagesQueuedAt } from '../delays/waits.ts';

/** Parts of a state, as JSON data. They are only compared with the same parts of another state. */
type Facts = unknown;
type FactReader<K extends ClaimKind> = (claim: Claim<K>, moment: Moment) => Facts;

const isInFlight = ({ world }: Moment, id: number): boolean => world.flights().some((flight) => flight.id === id);
const isQueued = ({ world }: Moment, { id, to }: MessageRef): boolean => listMessagesQueuedAt(world, to).some((flight) => flight.id === id);
const isPending = ({ world }: Moment, command: CommandId): boolean => findPendingCommand(world, command) !== null;
const isChosen = ({ checks }: Moment, slot: Slot): boolean => checks.chosen(slot) !== undefined;
const readSynced = ({ world }: Moment, id: NodeId): Facts => world.node(id).disk.durable;
const readHeldReplies = ({ world }: Moment, id: NodeId): Facts => world.node(id).disk.held.length;
const readApplied = ({ world }: Moment, id: NodeId): Facts => world.node(id).node.appliedIndex;
const readLogEnd = ({ world }: Moment, id: NodeId): Facts => world.node(id).node.log.last();
const readPromise = ({ world }: Moment, id: NodeId): Facts => nodeStateReaderOf(world).promised(world.node(id).node);
const readCounted = ({ world }: Moment, round: Round): Facts => protocolStepsOf(world.config).listCountedRepliers(world, round);
const readAll = (moment: Moment, read: (moment: Moment, id: NodeId) => Facts): Facts =>
  moment.world.nodes.map(({ id }) => read(moment, id));

function readRole({ world }: Moment, id: NodeId): Facts {
  const { status, node } = world.node(id);
  return [status, node.role, node.role === 'follower' || ballotOf(world, id)];
}

/** The members that a node counts, and its part in an election, change only together with these facts. */
const readProgress = (moment: Moment, id: NodeId): Facts => [readRole(moment, id), readApplied(moment, id), readLogEnd(moment, id)];

const readLeaders = ({ world }: Moment): Facts => world.nodes.map(({ status, node }) => status === 'up' && node.role === 'leader');

function knowsChosen({ world }: Moment, id: NodeId, slot: Slot): boolean {
  const { node } = world.node(id);
  return node.commitIndex >= slot || nodeStateReaderOf(world).chosen(node, slot) !== undefined;
}

const readMessagesOf = ({ world }: Moment, node: NodeId): Facts =>
  world.flights().flatMap(({ id, from, to }) => (from === node || to === node ? [id] : []));

function readObstacle(moment: Moment, missing: MissingReply): Facts {
  if (missing.reason === 'in-flight' || missing.reason === 'held')
    return [isInFlight(moment, missing.message.id), isQueued(moment, missing.message)];
  return missing.reason === 'fsync' ? readSynced(moment, missing.node) : moment.world.node(missing.node).status;
}

/** The claims that say what is the case now. Any other claim is about an event, a rule, or what only an input changes. */
const FACT_READERS: { readonly [K in ClaimKind]?: FactReader<K> } = {
  // Elections.
  start: (_claim, m) => readLeaders(m),
  summary: (_claim, m) => readLeaders(m),
  'no-leader-now': (_claim, m) => readAll(m, readRole),
  'not-leader': ({ node }, m) => readRole(m, node),
  reach: ({ node, isProvisional }, m) => [readRole(m, node), isProvisional && readAll(m, readProgress)],
  outranked: ({ node, leader }, m) => [readRole(m, node), readRole(m, leader)],
  fenced: ({ old }, m) => [readRole(m, old), readAll(m, readPromise)],
  'no-quorum': ({ isProvisional }, m) => [readLeaders(m), isProvisional && readAll(m, readProgress)],
  'change-unlearned': (_claim, m) => readAll(m, readProgress),
  'leader-unheard': ({ message }, m) => [isInFlight(m, message.id), readRole(m, message.from)],
  // A server writes a record whenever it votes.
  'split-vote': (_claim, m) => m.world.nodes.map(({ disk }) => disk.rows.length),
  'election-unsent': ({ node }, m) => readSynced(m, node),
  'promise-unheard': ({ missing }, m) => readObstacle(m, missing),
  // Replication.
  'copies-under-way': ({ message }, m) => readMessagesOf(m, message.from),
  vote: ({ node }, m) => readSynced(m, node),
  'not-on-disk': ({ nodes }, m) => nodes.map((id) => readSynced(m, id)),
  'chosen-unknown': ({ votes }, m) => votes.map(({ slot }) => isKnownAsChosen(m.world, slot)),
  learned: ({ entries }, m) => entries.map(({ slot }) => isChosen(m, slot)),
  'adopted-status': ({ leader, open, chosen }, m) =>
    [...open, ...chosen].map(({ slot }) => [isChosen(m, slot), knowsChosen(m, leader, slot)]),
  'adopt-case': ({ leader, entries }, m) => entries.map(({ slot }) => [isChosen(m, slot), knowsChosen(m, leader, slot)]),
  'unreported-vote': ({ slot }, m) => isChosen(m, slot),
  short: (round, m) => readCounted(m, round),
  prospect: (round, m) => [readCounted(m, round), readMessagesOf(m, round.node), readAll(m, readHeldReplies)],
  missing: (round, m) => [readCounted(m, round), round.missing.map((missing) => readObstacle(m, missing))],
  'not-awaited': (round, m) => round.missing.map((missing) => readObstacle(m, missing)),
  'lease-wait': ({ leader, slot }, m) => knowsChosen(m, leader, slot),
  gap: ({ leader, open }, m) => knowsChosen(m, leader, open),
  blocked: ({ node, open }, m) => knowsChosen(m, node, open),
  'vote-unconfirmed': ({ node, slot }, m) => knowsChosen(m, node, slot),
  // Nodes that are behind.
  behind: ({ nodes, leader }, m) => [...nodes, leader].map((id) => [readApplied(m, id), readLogEnd(m, id)]),
  restart: ({ node }, m) => m.world.node(node).disk.rows.length,
  'catch-up': ({ node, gap }, m) => gap !== undefined && knowsChosen(m, node, gap),
  'catch-up-request': ({ node }, m) => readApplied(m, node),
  'entry-under-way': ({ message }, m) => [isInFlight(m, message.id), readApplied(m, message.to), readLogEnd(m, message.to)],
  'previous-attempt': ({ message }, m) => [isInFlight(m, message.id), isQueued(m, message)],
  'truncated-during-install': ({ to }, m) => readApplied(m, to),
  'needs-checkpoint': ({ node }, m) => readApplied(m, node),
  'checkpoint-withheld': ({ to }, m) => readApplied(m, to),
  'unapplied-write': ({ node }, m) => readApplied(m, node),
  diverged: (_claim, m) => readAll(m, readApplied),
  agreed: (_claim, m) => readAll(m, readApplied),
  // Clients.
  unanswered: (command, m) => [isPending(m, command), readObstacle(m, command.missing)],
  'will-retry': (command, m) => [isPending(m, command), m.world.session(command.session)?.attempt],
  queued: (command, m) => [isPending(m, command), readLogEnd(m, command.node)],
  'read-check': (command, m) => isPending(m, command),
  'request-orphaned': (command, m) => [isPending(m, command), readRole(m, command.node)],
  pending: ({ commands }, m) => commands.map((command) => isPending(m, command)),
  // Settings.
  'slow-leader-sync': ({ leader }, m) => readSynced(m, leader),
  'leader-blocked': ({ leader }, m) => m.world.node(leader).timers.has('heartbeat'),
  'request-blocked': ({ message }, m) => isQueued(m, message),
  'checkpoint-awaited': ({ leader }, m) => m.world.node(leader).node.log.floor,
  // Load.
  load: ({ report }, m) => [m.load.current?.event, report.outage !== null && findWorkingLeader(m.world)],
  // One value.
  'reply-sync': ({ writers }, m) => writers.map(({ node }) => readSynced(m, node)),
  'vote-count': (_claim, m) => [isChosen(m, ONE_VALUE_SLOT), m.world.nodes.map(({ disk }) => disk.rows.length)],
  'value-outcome': (_claim, m) => isChosen(m, ONE_VALUE_SLOT),
  'decisions-known': (_claim, m) => m.world.nodes.map(({ id }) => knowsChosen(m, id, ONE_VALUE_SLOT)),
  'messages-held': (_claim, m) => m.world.flights().filter(({ waits }) => waits).length,
};

const readClaimFacts = <K extends ClaimKind>(claim: Claim<K>, moment: Moment): Facts => FACT_READERS[claim.kind]?.(claim, moment);

/** Every caption also ends when one of its nodes changes its role, or when the last message that it sends has arrived. */
function readStepFacts({ claims, nodes, messages = [] }: Step, moment: Moment): string {
  return JSON.stringify([
    moment.world.nodes.filter(({ id }) => nodes.includes(id)).map(({ id }) => readRole(moment, id)),
    messages.some(({ id, fate }) => fate === 'sent' && isInFlight(moment, id)),
    claims.map((claim) => readClaimFacts(claim, moment)),
  ]);
}

const factsAtStep = new WeakMap<Step, string>();

/** Whether the step's caption describes `moment`, a state of the source's run at or after the step. */
export function isCaptionStillTrue(step: Step, moment: Moment, source: StepSource): boolean {
  const isAtStep = moment.event === step.event;
  if (!factsAtStep.has(step)) factsAtStep.set(step, readStepFacts(step, isAtStep ? moment : source.momentAt(step.event)));
  return isAtStep || readStepFacts(step, moment) === factsAtStep.get(step);
}
