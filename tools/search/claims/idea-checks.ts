// The conditions under which a general statement may appear. Most refer to the other claims of the step, which have their own checks.
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import type { IdeaName } from '../../../src/core/claims/ideas.ts';
import type { Phase1, SlotVote } from '../../../src/core/claims/parts.ts';
import { ensure, isEqual } from './ensure.ts';
import { reachesQuorum } from './fault-checks.ts';
import { electoratesOf, canLoseSyncedRecords, hasRole, hasSwitch, isAbove, memberListsOf } from './nodes.ts';
import { startsCampaign, restarts } from './rounds.ts';
import type { RunEvent } from './run-record.ts';
import { ballotOf, includesEntry, typeOf, type Checks, type Scene } from './scene.ts';
import { checkpointIn } from './executions.ts';

type Condition = (scene: Scene) => boolean;

/** The step has such a claim. */
const has =
  <K extends ClaimKind>(kind: K, holds: (claim: Claim<K>, scene: Scene) => boolean = () => true): Condition =>
  (scene) =>
    scene.siblings(kind).some((claim) => holds(claim, scene));

const inSafeRun =
  (condition: Condition): Condition =>
  (scene) =>
    scene.isSafe && condition(scene);

const either =
  (...conditions: readonly Condition[]): Condition =>
  (scene) =>
    conditions.some((condition) => condition(scene));

const startsBallot: Condition = ({ event, isRaft }) => !isRaft && startsCampaign(event, event.actor);

const rebuildsState = (hasCheckpoint: boolean): Condition =>
  has(
    'learned',
    ({ leader }, scene) =>
      scene.past.some(({ input }) => restarts(input, leader)) && hasCheckpoint === (checkpointIn(scene.node(leader).state) !== undefined),
  );

const reportedIn = ({ promises }: Phase1, slot: number): SlotVote[] => promises.flatMap((p) => p.votes.filter((v) => v.slot === slot));

const adoptsHighestVotes = (claim: Claim<'adopt'>): boolean =>
  claim.entries.every(({ slot, entry }) => {
    const votes = reportedIn(claim, slot);
    return votes.some((v) => isEqual(v.entry, entry) && votes.every((other) => !isAbove(other.ballot, v.ballot)));
  });

/** The node whose higher ballot ends the role of the event's actor, or 0. */
function displacerIn({ actor, before, after, handled }: RunEvent): number {
  const was = before[actor - 1];
  if (handled === null || was === undefined || was.role === 'follower' || after[actor - 1]!.role !== 'follower') return 0;
  const ballot = handled.message.type === 'Reject' ? handled.message.promised : ballotOf(handled.message);
  return ballot !== null && isAbove(ballot, was.ballot) ? ballot.node : 0;
}

function silencesLeader({ event: { actor, before, after } }: Scene): boolean {
  const othersRun = after.some((n, i) => i !== actor - 1 && n.status === 'up');
  return hasRole(before[actor - 1], 'leader') && after[actor - 1]!.status !== 'up' && othersRun;
}

function losesOnlyHeartbeats(scene: Scene): boolean {
  const dropped = scene.siblings('dropped').flatMap((claim) => claim.messages.map((ref) => scene.message(ref).message));
  const isHeartbeatReply = (m: (typeof dropped)[number]): boolean => m.type === 'AppendReply' && m.match === 0 && m.refused === null;
  return dropped.length > 0 && dropped.every((m) => typeOf(m) === 'Heartbeat' || m.type === 'HeartbeatAck' || isHeartbeatReply(m));
}

const isLeaseRead = (scene: Scene, isLeader: boolean): boolean =>
  has('local-read', ({ by, node }) => by === 'lease' && hasRole(scene.node(node), 'leader') === isLeader)(scene);

const isHeldByLease =
  (isAssumed: boolean): Condition =>
  (scene) =>
    (['no-campaign', 'vote-refused'] as const).some((kind) => has(kind, ({ isLeaseAssumed }) => isLeaseAssumed === isAssumed)(scene));

const CONDITIONS: Readonly<Record<IdeaName, Condition>> = {
  basic: ({ config, isRaft }) => !isRaft && config.election === 'basic',
  lazy: (scene) =>
    !scene.isRaft &&
    scene.config.election === 'lazy' &&
    either(
      has('pre-vote', ({ occasion }) => occasion === 'request'),
      has('campaign', ({ trigger }) => trigger === 'request'),
    )(scene),
  'full-disk': inSafeRun(has('crash', ({ cause }) => cause === 'disk-full')),
  'quorum-read': inSafeRun(has('local-read', ({ by }) => by === 'quorum')),
  'stale-mode': has('answered', ({ message: ref }, scene) => {
    const { message } = scene.message(ref);
    return message.type === 'Reply' && message.mode === 'stale';
  }),
  thrifty: (scene) => !scene.isRaft && scene.config.thrifty && (has('propose')(scene) || has('resend')(scene)),
  'no-heartbeats': ({ event: { input } }) => input?.kind === 'drop-every' && ['Heartbeat', 'AppendEntries'].includes(input.type),
  crash: (scene) =>
    scene.event.worldNotes.some((note) => note.kind === 'crashed' && !canLoseSyncedRecords(scene.node(note.node), scene.config)),
  'silent-leader': (scene) => silencesLeader(scene) && (scene.isRaft || scene.config.election !== 'basic'),
  'lost-heartbeat': losesOnlyHeartbeats,
  'lost-message': either(has('dropped'), has('message-lost'), has('messages-lost')),
  'lost-commit-index': ({ event: { input, actor }, nodes }) =>
    nodes.some(
      (n) =>
        (input?.kind === 'power-failure' || (n.id === actor && (input?.kind === 'restart' || input?.kind === 'free-disk'))) &&
        n.commitIndex < n.state.log.last(),
    ),
  'pre-vote': has('pre-vote'),
  'futile-pre-vote': has(
    'pre-vote',
    ({ node }, scene) => scene.config.preVote && !reachesQuorum(node, electoratesOf(scene.node(node), 'election'), 'election', scene),
  ),
  'no-pre-vote': has('disrupted', ({ node, events }, scene) => {
    const then = scene.after(events[0]!);
    const hadQuorum = reachesQuorum(node, electoratesOf(then.node(node), 'election'), 'election', then);
    return !scene.config.preVote && then.event.timer !== null && !hadQuorum;
  }),
  timeout(scene) {
    const { event, nodes } = scene;
    const hasWorkingLeader = nodes.some(
      (n) => n.status === 'up' && n.role === 'leader' && reachesQuorum(n.id, electoratesOf(n, 'proposal'), 'write', scene),
    );
    return (
      event.timer === 'election' &&
      startsCampaign(event, event.actor) &&
      hasRole(event.before[event.actor - 1], 'follower') &&
      !hasWorkingLeader
    );
  },
  ballot: (scene) =>
    startsBallot(scene) && scene.node(scene.event.actor).ballot.round > scene.previous.node(scene.event.actor).paxos!.roundSeen,
  'ballot-parts': startsBallot,
  term: ({ event, isRaft }) => isRaft && startsCampaign(event, event.actor),
  prepare: either(
    has('election-request', (_, { isRaft }) => !isRaft),
    inSafeRun(has('broadcast', ({ entry }) => entry === null)),
  ),
  'log-check': (scene) =>
    scene.isRaft &&
    !hasSwitch(scene.config, 'any-log') &&
    !hasSwitch(scene.config, 'longest-log-wins') &&
    (has('election-request')(scene) || has('vote-refused', ({ reason }) => reason === 'log')(scene)),
  'complete-log': inSafeRun(has('elected', (_, { isRaft }) => isRaft)),
  rivals: inSafeRun(
    either(
      has('rival'),
      has('attempt-ended', ({ node }, { nodes }) => nodes.some((n) => n.id !== node && n.status === 'up' && n.role !== 'follower')),
    ),
  ),
  livelock(scene) {
    const { event } = scene;
    const other = displacerIn(event);
    const backsOff = (scene.node(event.actor).paxos?.attempts ?? 0) > 0;
    return other !== 0 && backsOff && scene.past.some((e) => e.actor === other && displacerIn(e) === event.actor);
  },
  'split-vote': has('split-vote', (_, scene) =>
    scene.nodes.some((n) => reachesQuorum(n.id, electoratesOf(n, 'election'), 'election', scene)),
  ),
  adopt: has('adopt', (claim, scene) => !has('late-promise')(scene) && adoptsHighestVotes(claim)),
  'adoption-rule': inSafeRun(has('adopt', adoptsHighestVotes)),
  'highest-ballot': inSafeRun(
    either(
      has('adopted-vote', ({ adopted, rejected }) => rejected !== null && isAbove(adopted.ballot, rejected.ballot)),
      has(
        'value-selected',
        ({ basis, entry, reports }) => basis === 'highest' && reports.some(({ vote }) => vote !== null && !isEqual(vote.entry, entry)),
      ),
    ),
  ),
  'empty-slot': inSafeRun(has('fill', (claim) => claim.slots.every((slot) => reportedIn(claim, slot).length === 0))),
  'phase-2': either(
    has('propose', ({ isRecovery }, { isRaft }) => isRecovery && !isRaft),
    inSafeRun(has('votes-cast')),
  ),
  'one-phase': has(
    'propose',
    ({ isRecovery }, { isRaft, config }) => !isRecovery && !isRaft && config.election !== 'basic' && !hasSwitch(config, 'skip-phase-1'),
  ),
  'log-matching': has('propose', (_, { isRaft, config }) => isRaft && !hasSwitch(config, 'no-consistency-check')),
  'own-term': has(
    'propose',
    ({ entries }, { isRaft, config }) => isRaft && entries[0]?.entry.type === 'noop' && !hasSwitch(config, 'commit-earlier-terms'),
  ),
  'commit-prefix': inSafeRun(({ run, event, isRaft }) => {
    const chosen = run.choices.all().filter((p) => p.chosenIn === event.number || includesEntry(event.decided, p));
    return isRaft && new Set(chosen.map((p) => p.ballot.round)).size > 1;
  }),
  fsync: ({ event, config, isSafe }) => event.held > 0 && !config.rules && (isSafe || !config.oneValue),
  unsynced: ({ event }) => event.held > 0,
  'no-fsync': either(
    has('vote', ({ waits }) => !waits),
    has('reply-sync', ({ reply, waits }) => reply === 'Accepted' && !waits),
  ),
  overlap: inSafeRun(
    either(
      has('value-chosen'),
      has('learned', ({ isChosen }, { run, count }) => {
        const isChanged = run.choices.all().some((p) => p.entry.type === 'configuration' && (p.chosenIn ?? Infinity) < count);
        return isChosen && !isChanged;
      }),
    ),
  ),
  'apply-order': inSafeRun(({ event }) => event.after.some((n, i) => n.appliedIndex > (event.before[i]?.appliedIndex ?? 0))),
  'commit-index'({ event: { actor, before, after } }) {
    const [was, is] = [before[actor - 1], after[actor - 1]];
    if (was === undefined || is === undefined || !hasRole(was, 'leader') || is.appliedIndex === was.appliedIndex) return false;
    return after.some((n) => n.status === 'up' && n.appliedIndex < is.appliedIndex);
  },

  'catch-up': inSafeRun((scene) => !scene.isRaft && (has('catch-up')(scene) || has('catch-up-request')(scene))),
  checkpoint: has('checkpoint', (_, { config }) => !hasSwitch(config, 'forget-sessions')),
  handover: has('change', ({ node, stage }, scene) => stage === 'removed' && hasRole(scene.node(node), 'leader')),
  install: has('checkpoint-installed'),
  'leader-orders': has('request', ({ commands }, scene) =>
    commands.some(({ message: ref }) => {
      const { to, message } = scene.message(ref);
      return message.type === 'Request' && message.mode === 'log' && scene.node(to).status === 'up' && hasRole(scene.node(to), 'leader');
    }),
  ),
  retry: has('retry', (_, { config }) => !hasSwitch(config, 'no-dedup')),
  'read-check': has('read-check', ({ needs }) => needs === 'quorum'),
  'leader-lease': inSafeRun((scene) => isLeaseRead(scene, true)),
  'lease-renewal': has('read-check', ({ needs, mode }, { config }) => needs === 'quorum' && mode !== 'quorum' && config.leaseMicros > 0),
  'lease-transfer': inSafeRun(has('transfer', ({ stage }, { config }) => stage === 'sent' && config.leaseMicros > 0)),
  'lease-grant': isHeldByLease(false),
  'lease-restart': isHeldByLease(true),
  'single-change': inSafeRun(
    has('joint', ({ leader, old, members }, scene) => {
      const [before, ...others] = memberListsOf(scene.previous.node(leader));
      const changed = [...before!, ...members].filter((m) => before!.includes(m) !== members.includes(m));
      return old === null && others.length === 0 && changed.length === 1;
    }),
  ),
  'basic-timeout': (scene) =>
    !scene.isRaft && scene.config.election === 'basic' && scene.event.timer !== null && has('campaign', () => true)(scene),
  'log-read': has('propose', ({ entries }) =>
    entries.some(({ entry }) => entry.type === 'commands' && entry.commands.some((c) => c.operation.op === 'get')),
  ),
  rebuild: rebuildsState(false),
  'rebuild-from-checkpoint': rebuildsState(true),
  'failed-fsync': has('crash', ({ cause }) => cause === 'sync-failed'),
  'old-lease': inSafeRun(has('two-leaders', (_, { config }) => config.leaseMicros > 0)),
  'follower-lease': inSafeRun((scene) => isLeaseRead(scene, false)),
};

export const IDEA_NAMES = Object.keys(CONDITIONS) as IdeaName[];

export const IDEA_CHECKS: Checks<'idea'> = {
  idea(claim, scene) {
    const isCited = (n: number): boolean => scene.claims.some((other) => other.kind !== 'idea' && other.events.includes(n));
    scene.ensureSupport(claim, (event) => isCited(event.number) || (claim.name === 'livelock' && displacerIn(event) === scene.event.actor));
    ensure(CONDITIONS[claim.name](scene.after(claim.events.at(-1) ?? -1)), `the condition of “${claim.name}” does not hold`);
  },
};
