// Names a setting in the step where it has its effect: blocking work, short timeouts, narrow links, regions, clock drift, torn writes and witnesses.
import { USER_CLIENT_ID, type Micros, type NodeId, type Slot } from '../../../base/index.ts';
import { checkpointCostMicros } from '../../../consensus/node.ts';
import type { ClaimFields } from '../../claims/claim.ts';
import type { MessageRef } from '../../claims/parts.ts';
import type { BlockingCause } from '../../claims/setting-claims.ts';
import { isBlockedBySync } from '../../sim/cluster/disk.ts';
import { isUnsafeConfig, type AnyInFlightMessage, type AnyWorld } from '../../sim/index.ts';
import { protocolUsesSetting } from '../../sim/protocol/protocol-catalog.ts';
import { hasRegions, linkDelay, regionLabel, regionOfAddress } from '../../sim/cluster/regions.ts';
import { isTornRecordHarmless } from '../faults/sync-doubts.ts';
import { claim, deliveredMessages, claimIdeaOnce, isWitnessNode, type Claims, type StepContext } from '../step-context.ts';

/** A background checkpoint that is serialized faster than this has no step until it is saved. */
const MIN_SHOWN_CHECKPOINT_MICROS: Micros = 10_000;

interface Block {
  readonly cause: BlockingCause;
  readonly endsAt: Micros;
}

function findBlock(world: AnyWorld, id: NodeId): Block | null {
  const { status, disk, node, busyUntil, timers } = world.node(id);
  if (status !== 'up') return null;
  if (isBlockedBySync(disk, world.config)) return { cause: 'fsync', endsAt: disk.sync!.dueAt };
  const serializedAt = node.taking === null ? undefined : timers.get('checkpoint')?.dueAt;
  // The mode can have changed since the checkpoint began, so the CPU must be busy until it is serialized.
  const isBlocked = world.config.checkpointMode === 'blocking' && serializedAt !== undefined && busyUntil >= serializedAt;
  return isBlocked && busyUntil > world.now ? { cause: 'checkpoint', endsAt: busyUntil } : null;
}

/** Returns the steps that a setting causes in the event. They follow the event's other steps. */
export const findSettingSteps = (c: StepContext): Claims[] =>
  c.world.nodes[c.record.actor - 1] === undefined
    ? []
    : [explainSlowLeaderSync(c), explainBlockedRequest(c), c.protocol.findWait?.(c) ?? []];

/** Says whether an fsync that outlasts the election timeout stops the leader's heartbeats. */
function explainSlowLeaderSync(c: StepContext): Claims {
  const { config, now, nodes } = c.world;
  const { id: leader, status, node, disk } = c.world.node(c.record.actor);
  const micros = (disk.sync?.dueAt ?? now) - now;
  if (micros <= config.electionTimeoutMicros || status !== 'up' || node.role !== 'leader' || nodes.length === 1) return [];
  // In the other election modes, followers do not time out on heartbeats.
  if (config.election !== 'eager' && protocolUsesSetting(config, 'election')) return [];
  const isBlocking = config.blockingSync;
  // A node that is not blocked stays the leader, so one step is enough for all of its syncs.
  const isNew = isBlocking
    ? c.memory.takeTopic({ kind: 'slow-leader-sync', node: leader })
    : c.memory.takeMilestone({ kind: 'slow-leader-sync' });
  return isNew ? [claim(c, 'slow-leader-sync', { leader, micros, timeoutMicros: config.electionTimeoutMicros, isBlocking })] : [];
}

function explainBlockedRequest(c: StepContext): Claims {
  const { world, record, memory } = c;
  const { happening } = record;
  if (happening.kind !== 'deliver' || happening.flight.from !== USER_CLIENT_ID) return [];
  const block = record.worldNotes.some(({ kind }) => kind === 'busy') ? findBlock(world, record.actor) : null;
  if (block === null || !memory.takeTopic({ kind: 'request-blocked', node: record.actor })) return [];
  return [claim(c, 'request-blocked', { message: deliveredMessages(c)[0]!, cause: block.cause, micros: block.endsAt - world.now })];
}

/** Call when an election timer fires. Says that the leader cannot send its heartbeat, if it cannot. */
export function claimBlockedLeader(c: StepContext, leader: NodeId): Claims {
  const block = findBlock(c.world, leader);
  const isOverdue = c.world.node(leader).inbox.some(({ what }) => what.kind === 'timer' && what.timer === 'heartbeat');
  return block === null || !isOverdue ? [] : [claim(c, 'leader-blocked', { leader, cause: block.cause })];
}

function claimTimeoutBelow(c: StepContext, limit: ClaimFields['timeout-too-short']['limit'], micros: Micros): Claims {
  const timeoutMicros = c.world.config.electionTimeoutMicros;
  return timeoutMicros < micros ? [claim(c, 'timeout-too-short', { timeoutMicros, micros, limit })] : [];
}

/** Call when an election timer fires although a connected leader runs. `late` is the leader's message that is still in flight. */
export function claimTimeoutBetweenHeartbeats(c: StepContext, late: AnyInFlightMessage | undefined): Claims {
  const { heartbeatMicros, electionTimeoutMicros } = c.world.config;
  const isDelayedByNetwork = late?.fate === 'arrive' && late.waits !== true && !c.memory.changedDeliveries.has(late.id);
  return isDelayedByNetwork && heartbeatMicros <= electionTimeoutMicros
    ? claimTimeoutBelow(c, 'delay', heartbeatMicros + late.arrivesAt - late.sentAt)
    : claimTimeoutBelow(c, 'heartbeat', heartbeatMicros);
}

/** Call when an election timer fires, and no leader runs. */
export function claimTimeoutBelowRoundTrip(c: StepContext, node: NodeId): Claims {
  const delays = c.world.nodes.filter(({ id }) => id !== node).map(({ id }) => linkDelay(c.world.config, node, id));
  return delays.length === 0 ? [] : claimTimeoutBelow(c, 'round-trip', 2 * Math.min(...delays));
}

/** Call when the acting node begins a checkpoint. The first node gets a step, and so does a leader that the checkpoint blocks. */
export function explainCheckpointStart(c: StepContext, slot: Slot, bytes: number): Claims {
  const { world, record, memory } = c;
  const { id, status, node } = world.node(record.actor);
  const { checkpointMode, checkpointPolicy } = world.config;
  const micros = checkpointCostMicros(node, { bytes });
  const isBlocking = checkpointMode === 'blocking';
  const timer = record.happening.kind === 'timer' && checkpointMode === 'idle' && checkpointPolicy === 'own' && record.happening.timer;
  const deferral = timer === 'checkpoint-idle' ? 'idle' : timer === 'checkpoint-bound' ? 'deadline' : null;
  const isNotable = isBlocking || deferral !== null || micros >= MIN_SHOWN_CHECKPOINT_MICROS;
  if (!isNotable || status !== 'up' || isWitnessNode(c, id)) return [];
  const isNew = memory.takeTopic({ kind: 'checkpoint-begun', deferral, blocksLeader: isBlocking && node.role === 'leader' });
  return isNew ? [claim(c, 'checkpoint-begun', { node: id, slot, micros, isBlocking, deferral })] : [];
}

/** Adds the settings that explain the step's headline. They follow the headline, and any general statement about it. */
export const withSettingClaims = (c: StepContext, claims: Claims): Claims =>
  claims.toSpliced(claims[1]?.kind === 'idea' ? 2 : 1, 0, ...claimSettings(c, claims));

const isLazy = ({ world: { config } }: StepContext): boolean => config.election === 'lazy' && protocolUsesSetting(config, 'election');

function claimSettings(c: StepContext, claims: Claims): Claims {
  const headline = claims[0]!;
  const { leaseMicros, driftPpm, switches } = c.world.config;
  const { worldNotes } = c.record;
  const ignoresDrift = switches.includes('no-drift-bound');
  switch (headline.kind) {
    case 'propose':
    case 'checkpoint-sent':
      return claimSlowLink(c, headline.messages[0]);
    case 'no-campaign':
    case 'vote-refused': {
      const hasMargin = headline.reason === 'lease' && leaseMicros > 0 && driftPpm > 0 && !ignoresDrift;
      return hasMargin && c.memory.takeMilestone({ kind: 'lease-margin' }) ? [claim(c, 'lease-margin', { leaseMicros, driftPpm })] : [];
    }
    case 'local-read': {
      const { id: node, clock } = c.world.node(headline.node);
      return headline.by === 'lease' && ignoresDrift && clock.driftPpm < 0
        ? [claim(c, 'slow-clock', { node, driftPpm: -clock.driftPpm })]
        : [];
    }
    case 'crash':
      return worldNotes.some((n) => n.kind === 'crashed' && n.torn)
        ? [claim(c, 'torn-record', { node: headline.node, isRemoved: false })]
        : [];
    case 'restart':
      return worldNotes.some((n) => n.kind === 'cut-tail')
        ? [
            claim(c, 'torn-record', {
              node: headline.node,
              isRemoved: true,
              ...(isTornRecordHarmless(c, headline.node) && { isSafe: true }),
            }),
          ]
        : [];
    case 'learned':
      return [...claimRemoteQuorum(c, headline.leader, claims), ...claimQuorumSizes(c, headline.leader, claims)];
    case 'pre-vote':
      return claimIdeaOnce(c, 'lazy', headline.occasion === 'request' && isLazy(c));
    case 'campaign':
      return claimIdeaOnce(c, 'lazy', headline.trigger === 'request' && isLazy(c));
    case 'elected':
      return claimWitness(c, headline.tally.nodes);
    case 'catch-up':
      return claimWitness(
        c,
        headline.messages.map(({ from }) => from),
      );
    default:
      return [];
  }
}

/** Names the link's bandwidth if the message spends more time on transmission than on the link's delay. */
function claimSlowLink(c: StepContext, message: MessageRef | undefined): Claims {
  const { config } = c.world;
  const kibPerSecond = config.bandwidthKibPerSecond;
  const flight = c.record.sent.find(({ id }) => id === message?.id);
  if (kibPerSecond === 0 || flight?.transmittedAt === undefined) return [];
  const micros = flight.transmittedAt - flight.sentAt;
  return micros > linkDelay(config, flight.from, flight.to) ? [claim(c, 'slow-link', { message: message!, kibPerSecond, micros })] : [];
}

/** Names the most distant member of a leader's quorum, if it is in a region that no step has named for that leader. */
function claimRemoteQuorum(c: StepContext, leader: NodeId, claims: Claims): Claims {
  const { config } = c.world;
  if (!hasRegions(config)) return [];
  const quorum = claims.flatMap((other) => (other.kind === 'acknowledged' ? other.tally.nodes : []));
  const remote = quorum.filter((id) => regionOfAddress(config, id) !== regionOfAddress(config, leader));
  const [node] = remote.toSorted((a, b) => linkDelay(config, leader, b) - linkDelay(config, leader, a));
  if (node === undefined) return [];
  const region = regionLabel(regionOfAddress(config, node));
  if (!c.memory.takeMilestone({ kind: 'remote-quorum', leader, region })) return [];
  return [claim(c, 'remote-quorum', { leader, node, region, micros: 2 * linkDelay(config, leader, node) })];
}

/** Names the sizes of flexible quorums, when a write first succeeds without some members. */
function claimQuorumSizes(c: StepContext, leader: NodeId, claims: Claims): Claims {
  if (claims.every(({ kind }) => kind !== 'not-awaited') || isUnsafeConfig(c.world.config)) return [];
  const [[election, ...others], [write]] = [c.protocol.electorates(c, leader, 'phase1'), c.protocol.electorates(c, leader, 'phase2')];
  const members = election!.members.length;
  const isFlexible = others.length === 0 && election!.members.join() === write!.members.join() && election!.needed !== write!.needed;
  return isFlexible && election!.needed + write!.needed > members && c.memory.takeMilestone({ kind: 'quorum-sizes' })
    ? [claim(c, 'quorum-sizes', { leader, members, election: election!.needed, write: write!.needed })]
    : [];
}

function claimWitness(c: StepContext, nodes: readonly NodeId[]): Claims {
  const node = nodes.find((id) => isWitnessNode(c, id));
  return node === undefined ? [] : [claim(c, 'witness', { node })];
}
