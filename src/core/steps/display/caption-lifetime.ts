// How long a caption describes the picture. A claim about an event stays true, but one such as "n2 waits for fsync" holds only until the
// facts that it rests on change. Playback spends the reading time before that, and the page dims the caption afterwards.
import type { NodeId, Slot } from '../../../base/index.ts';
import { rowOf } from '../../claims/claim.ts';
import type { MessageRef, MissingReply } from '../../claims/parts.ts';
import type { Moment } from '../../history/moment.ts';
import { nodeStateReaderOf } from '../../sim/index.ts';
import { findWorkingLeader } from '../../sim/working-leader.ts';
import type { Step } from '../../view/board/step.ts';
import { findPendingCommand } from '../consensus/client-steps.ts';
import { ballotOf, isKnownAsChosen, protocolStepsOf } from '../step-context.ts';
import type { StepSource } from '../step-index.ts';
import { listMessagesQueuedAt } from '../delays/waits.ts';
import type { CurrentFacts, Facts } from '../../claims/claim-row.ts';
import { loadedClaimsOf } from './render-step.ts';

const isInFlight = ({ world }: Moment, id: number): boolean => world.flights().some((flight) => flight.id === id);
const isQueued = ({ world }: Moment, { id, to }: MessageRef): boolean => listMessagesQueuedAt(world, to).some((flight) => flight.id === id);

function readRole({ world }: Moment, id: NodeId): Facts {
  const { status, node } = world.node(id);
  return [status, node.role, node.role === 'follower' || ballotOf(world, id)];
}

function knowsChosen({ world }: Moment, id: NodeId, slot: Slot): boolean {
  const { node } = world.node(id);
  return node.commitIndex >= slot || nodeStateReaderOf(world).chosen(node, slot) !== undefined;
}

function readObstacle(moment: Moment, missing: MissingReply): Facts {
  if (missing.reason === 'in-flight' || missing.reason === 'held')
    return [isInFlight(moment, missing.message.id), isQueued(moment, missing.message)];
  const { disk, status } = moment.world.node(missing.node);
  return missing.reason === 'fsync' ? disk.durable : status;
}

function currentFactsOf(moment: Moment): CurrentFacts {
  const { world, checks, load } = moment;
  return {
    nodes: world.nodes.map(({ id }) => id),
    role: (id) => readRole(moment, id),
    promise: (id) => nodeStateReaderOf(world).promised(world.node(id).node),
    applied: (id) => world.node(id).node.appliedIndex,
    logStart: (id) => world.node(id).node.log.floor,
    logEnd: (id) => world.node(id).node.log.last(),
    progress: (id) => [readRole(moment, id), world.node(id).node.appliedIndex, world.node(id).node.log.last()],
    writtenRecords: (id) => world.node(id).disk.rows.length,
    syncedRecords: (id) => world.node(id).disk.durable,
    heldReplies: (id) => world.node(id).disk.held.length,
    hasHeartbeatTimer: (id) => world.node(id).timers.has('heartbeat'),
    leaders: () => world.nodes.map(({ status, node }) => status === 'up' && node.role === 'leader'),
    workingLeader: () => findWorkingLeader(world),
    loadReport: () => load.current?.event,
    isChosen: (slot) => checks.chosen(slot) !== undefined,
    isKnownAsChosen: (slot) => isKnownAsChosen(world, slot),
    knowsChosen: (id, slot) => knowsChosen(moment, id, slot),
    countedReplies: (round) => protocolStepsOf(world.config).listCountedRepliers(world, round),
    obstacle: (missing) => readObstacle(moment, missing),
    isInFlight: ({ id }) => isInFlight(moment, id),
    isQueued: (message) => isQueued(moment, message),
    messagesOf: (node) => world.flights().flatMap(({ id, from, to }) => (from === node || to === node ? [id] : [])),
    heldMessages: () => world.flights().filter(({ waits }) => waits).length,
    isPending: (command) => findPendingCommand(world, command) !== null,
    attempt: ({ session }) => world.session(session)?.attempt,
  };
}

/** Every caption also ends when one of its nodes changes its role, or when the last message that it sends has arrived. */
function readStepFacts({ claims, nodes, messages = [] }: Step, moment: Moment): string {
  const [now, loaded] = [currentFactsOf(moment), loadedClaimsOf(moment.world.config)];
  return JSON.stringify([
    moment.world.nodes.filter(({ id }) => nodes.includes(id)).map(({ id }) => readRole(moment, id)),
    messages.some(({ id, fate }) => fate === 'sent' && isInFlight(moment, id)),
    claims.map((claim) => rowOf(claim, loaded).readFacts?.(claim, now)),
  ]);
}

const factsAtStep = new WeakMap<Step, string>();

/** Whether the step's caption describes `moment`, a state of the source's run at or after the step. */
export function isCaptionStillTrue(step: Step, moment: Moment, source: StepSource): boolean {
  const isAtStep = moment.event === step.event;
  if (!factsAtStep.has(step)) factsAtStep.set(step, readStepFacts(step, isAtStep ? moment : source.momentAt(step.event)));
  return isAtStep || readStepFacts(step, moment) === factsAtStep.get(step);
}
