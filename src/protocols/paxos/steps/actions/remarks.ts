// Adds general explanations to a draft: the ideas of `core/claims/ideas.ts`, and a reply's wait for fsync.
import { sameEntry } from '../../../../consensus/index.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import { isUnsafeConfig, repliesBeforeSync } from '../../../../core/sim/index.ts';
import type { SimulationInput } from '../../../../core/sim/types.ts';
import { runningLeaders } from '../../../../core/steps/delays/connectivity.ts';
import { claim, deliveredMessages, claimIdeaOnce } from '../../../../core/steps/step-context.ts';
import { actionsOf, type Action } from './action.ts';
import type { Draft, ModeClaims } from './draft.ts';
import { actorOf, type EventContext } from './event-context.ts';
import { traitsOf } from '../../../../core/sim/input-kinds.ts';

/** For each type of reply and behavior of a disk, the group of the drafts that tell its wait for fsync. */
export type ExplainedSyncs = Map<string, Draft['group']>;

const hasHadInput = ({ journal, record }: EventContext, matches: (input: SimulationInput) => boolean): boolean =>
  journal.some(({ event, input }) => event <= record.number && matches(input));

/** Whether a step may state a rule of Paxos, or what follows from the rules. Rule code may break any of them. */
function keepsRules(c: EventContext): boolean {
  const { config } = c.world;
  const endangersRecords = (input: SimulationInput): boolean =>
    input.kind === 'battery-failure' || (input.kind === 'set' && repliesBeforeSync({ ...config, [input.field]: input.value }));
  return !isUnsafeConfig(config) && !repliesBeforeSync(c.world.header.config) && c.violation === null && !hasHadInput(c, endangersRecords);
}

/** An input can ask for a round below one that the node has seen, and a restart can make it forget one. */
function explainBallot(c: EventContext): ModeClaims {
  if (!c.memory.takeIdea('ballot')) return [];
  const mayBeLower = hasHadInput(c, (input) =>
    input.kind === 'propose' ? input.round !== undefined : traitsOf(input).restartsNodes === true,
  );
  return [claim(c, 'idea', { name: mayBeLower ? 'ballot-parts' : 'ballot' })];
}

/** Random timeouts do not explain a node that campaigns again, or against a running leader. */
function explainTimeout(c: EventContext): ModeClaims {
  const { world, record, memory, protocol } = c;
  const isTimeout =
    record.happening.kind === 'timer' && record.happening.timer === 'election' && memory.roleBefore(record.actor) === undefined;
  return claimIdeaOnce(
    c,
    'timeout',
    isTimeout && !world.config.oneValue && !protocol.modes(world.config).isBasic && runningLeaders(world).length === 0,
  );
}

function explainSync(c: EventContext, reply: 'Promise' | 'Accepted', group: Draft['group'], explained: ExplainedSyncs): ModeClaims {
  const { actor: node, written, sent, at } = c.record;
  const { config } = c.world;
  const row = written.findLast(({ record }) => record.type === (reply === 'Promise' ? 'promise' : 'vote'));
  const [request] = deliveredMessages(c);
  if (row === undefined || request === undefined) return [];
  const waits = !sent.some(({ to, message }) => to === request.from && message.type === reply);
  // The step of a wrong call tells a missing fsync, unless the run's focus leaves it out.
  if (!waits && c.hasCode && !repliesBeforeSync(config)) return [];
  const key = `${reply} ${waits && (config.nodeSyncMicros[node - 1] ?? config.syncMicros)}`;
  if (!explained.has(key)) explained.set(key, group);
  if (explained.get(key) !== group) return [];
  const { sync } = c.world.node(node).disk;
  // The reply waits for all records of the event.
  const micros = waits && sync !== null && sync.upTo >= written.at(-1)!.lsn ? sync.dueAt - at : null;
  const reason = !waits ? 'no-fsync' : keepsRules(c) ? 'fsync' : 'unsynced';
  return [
    claim(c, 'reply-sync', { reply, waits, writers: [{ node, micros }] }),
    ...claimIdeaOnce(c, reason, !config.battery && (waits || reply === 'Accepted')),
  ];
}

function explainAction(c: EventContext, { type }: Action, { group }: Draft, syncs: ExplainedSyncs): ModeClaims {
  switch (type) {
    case 'start':
      return [...explainBallot(c), ...explainTimeout(c)];
    case 'promise':
      return explainSync(c, 'Promise', group, syncs);
    case 'vote':
      return [...explainSync(c, 'Accepted', group, syncs), ...claimIdeaOnce(c, 'phase-2', keepsRules(c))];
    case 'choose':
      return claimIdeaOnce(c, 'overlap', c.world.config.nodes > 1 && keepsRules(c));
    default:
      return [];
  }
}

/** Returns the ideas that depend on more than the type of an action. */
function explainClaim(c: EventContext, stated: ModeClaim): ModeClaims {
  const { world } = c;
  switch (stated.kind) {
    case 'broadcast':
      return claimIdeaOnce(c, 'prepare', stated.entry === null && keepsRules(c));
    case 'value-selected': {
      const hasOtherValue = stated.reports.some(({ vote }) => vote !== null && !sameEntry(vote.entry, stated.entry));
      return claimIdeaOnce(c, 'highest-ballot', hasOtherValue && keepsRules(c));
    }
    case 'attempt-ended': {
      const rival = world.nodes.find(({ id }) => id === stated.preemption?.seen.node);
      return claimIdeaOnce(c, 'rivals', rival?.status === 'up' && rival.node.role !== 'follower' && keepsRules(c));
    }
    case 'entries-applied': {
      const { role, appliedIndex } = actorOf(c);
      const isAhead = world.nodes.some(({ status, node }) => status === 'up' && node.appliedIndex < appliedIndex);
      return claimIdeaOnce(c, 'commit-index', role === 'leader' && c.memory.roleBefore(stated.node)?.role === 'leader' && isAhead);
    }
    case 'dropped':
    case 'message-lost':
    case 'messages-lost':
      return claimIdeaOnce(c, 'lost-message');
    default:
      return [];
  }
}

export function addRemarks(c: EventContext, draft: Draft, syncs: ExplainedSyncs): Draft {
  const { claims, remarks = [] } = draft;
  const aboutAction = actionsOf(claims[0]!).flatMap((action) => explainAction(c, action, draft, syncs));
  return { ...draft, remarks: [...remarks, ...aboutAction, ...claims.flatMap((stated) => explainClaim(c, stated))] };
}
