// Checks of the claims about changes of the members and transfers of the leadership.
import type { NodeId } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { MembershipClaims, MembershipChangeObstacle } from '../../../src/core/claims/membership-claims.ts';
import { ensureLogIsRepaired } from './predictions.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range, sortedSet } from './ensure.ts';
import { electoratesOf, hasRole, isQuorum, isWitness, knownEntryOf, knowsChosen, memberListsOf, voteOf, type NodeView } from './nodes.ts';
import { countedReplies } from './rounds.ts';
import type { RunEvent } from './run-record.ts';
import { ensureElectorates, entriesIn, includesEntry, type Checks, type Scene } from './scene.ts';
import { proposalsOf } from './takeover-checks.ts';

const isSameSet = (a: readonly NodeId[], b: readonly NodeId[] = []): boolean => isEqual(sortedSet(a), sortedSet(b));
const pendingChangeOf = ({ state }: NodeView): readonly NodeId[] | undefined => state.leadership?.change?.members;
const transferTargetOf = ({ state }: NodeView): NodeId | undefined => state.leadership?.transfer?.to;

function membersInEffectAt(node: NodeView): readonly NodeId[] {
  if (node.raft === null) return memberListsOf(node, node.commitIndex + 1).flat();
  const { old, members } = node.raft.log.configurationAt(node.commitIndex);
  return [...(old ?? []), ...members];
}

/** What the node's state must show at each stage. That it reports the stage is checked separately. */
function isAtStage({ stage, members, node }: Claim<'change'>, scene: Scene): boolean {
  const [before, after] = [scene.previous.node(node), scene.node(node)];
  const { input } = scene.event;
  const isAsked = input?.kind === 'reconfigure' && isSameSet(members, input.members);
  const proposesChange = proposalsOf(node, scene).some((p) => p.entry.type === 'configuration');
  switch (stage) {
    case 'asked':
      return isAsked && (proposesChange || isSameSet(members, pendingChangeOf(after)));
    case 'refused':
      return isAsked && !proposesChange && isEqual(pendingChangeOf(before), pendingChangeOf(after));
    case 'cancelled':
    case 'aborted':
      return (isAsked || isSameSet(members, pendingChangeOf(before))) && pendingChangeOf(after) === undefined && !proposesChange;
    case 'not-cancelled':
      return input?.kind === 'cancel-reconfigure' && pendingChangeOf(before) === undefined;
    case 'caught-up':
      return members.every((m) => (pendingChangeOf(before) ?? pendingChangeOf(after) ?? members).includes(m)) && hasRole(before, 'leader');
    case 'done':
      return (
        isSameSet(members, memberListsOf(after).flat()) && after.raft !== null && after.raft.log.configuration().index <= after.commitIndex
      );
    case 'holding':
    case 'resumed':
      return hasRole(before, 'leader') && !scene.isRaft;
    case 'promises': {
      const nodes = [...countedReplies({ node, ballot: after.ballot, slot: null }, scene).keys()];
      const electorates = electoratesOf(after, 'election').filter((e) => isSameSet(members, e.members));
      return electorates.length > 0 && isQuorum({ nodes, electorates });
    }
    case 'removed':
      return !members.includes(node);
    case 'handed-over':
      return hasRole(before, 'leader') && !hasRole(after, 'leader') && !memberListsOf(after).at(-1)!.includes(node);
  }
}

/** `targets` are the requested members, or the successor. */
function isObstacle(why: MembershipChangeObstacle, id: NodeId, targets: readonly NodeId[], scene: Scene): boolean {
  const node = scene.previous.node(id);
  const lists = memberListsOf(node);
  const isReported = scene.event.notes.some((note) => ('refusal' in note && note.refusal === why) || ('why' in note && note.why === why));
  switch (why) {
    case 'not-leader':
      return !hasRole(node, 'leader') || !hasRole(scene.node(id), 'leader');
    case 'transfer':
      return transferTargetOf(node) !== undefined;
    case 'membership': {
      const open = range(node.appliedIndex + 1, node.state.log.last()).map((slot) => knownEntryOf(node, slot) ?? voteOf(node, slot)?.entry);
      const isLearned =
        !isEqual(lists, memberListsOf(scene.node(id))) || proposalsOf(id, scene).some((p) => p.entry.type === 'configuration');
      return (
        (pendingChangeOf(node) ?? pendingChangeOf(scene.node(id))) !== undefined ||
        lists.length > 1 ||
        isLearned ||
        open.some((entry) => entry?.type === 'configuration')
      );
    }
    case 'same-members':
      return isSameSet(targets, lists.at(-1));
    case 'no-members':
      return targets.length === 0;
    case 'leads':
      return hasRole(node, 'leader') && isEqual(targets, [id]);
    case 'not-member':
      // The node can learn of the removal in this very event.
      return targets.length === 1 && [...lists, ...memberListsOf(scene.node(id))].some((members) => !members.includes(targets[0]!));
    case 'witness':
      return targets.every((target) => isWitness(scene.node(target)));
    case 'no-quorum':
      return isReported;
    case 'too-slow':
      return (
        transferTargetOf(node) !== undefined &&
        (isReported || scene.event.notes.some((note) => note.kind === 'hand-over' && note.stage === 'timed-out'))
      );
  }
}

export const MEMBERSHIP_CHECKS: Checks<keyof MembershipClaims> = {
  change(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const isReported = now.event.notes.some((note) => {
      if (note.kind === 'resign') return note.why === 'removed' && claim.stage === 'handed-over';
      if (note.kind !== 'membership' && note.kind !== 'change') return false;
      return (note.stage === 'draining' ? 'holding' : note.stage) === claim.stage && isEqual(note.members, claim.members);
    });
    ensure(isReported, 'the node does not report that stage');
    ensure(claim.why === null || isObstacle(claim.why, claim.node, claim.members, now), `the reason is not “${claim.why}”`);
    ensure(isAtStage(claim, now), `the node’s state does not fit the stage “${claim.stage}”`);
  },
  'pause-length'(claim, scene) {
    const now = scene.eventOf(claim, claim.node);
    const reports = ({ actor, notes }: RunEvent, stages: readonly string[]): boolean =>
      actor === claim.node && notes.some((note) => note.kind === 'membership' && stages.includes(note.stage));
    ensure(reports(now.event, ['resumed']), 'the node does not resume');
    const start = now.past.findLast((event) => reports(event, ['holding', 'draining']));
    ensure(start !== undefined, 'the node has never held back commands');
    ensureEqual(claim.micros, now.event.at - start.at, 'length of the pause');
    for (const event of now.past.slice(start.number + 1, -1)) {
      ensure(!reports(event, ['resumed']) && hasRole(event.after[claim.node - 1], 'leader'), `the pause ends in event ${event.number}`);
      const proposes = event.notes.some((note) => note.kind === 'propose' && note.why === 'new' && note.entry.type === 'commands');
      ensure(event.actor !== claim.node || !proposes, `the node proposes a command in event ${event.number}`);
    }
  },
  'learner-progress'(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    ensureEqual(claim.commitIndex, now.node(claim.leader).commitIndex, 'commit index');
    ensureList(claim.nodes, 'nodes');
    const [old] = memberListsOf(now.previous.node(claim.leader)).slice(-1);
    const requested = scene.siblings('change').flatMap(({ members }) => members);
    for (const node of claim.nodes.map((id) => now.node(id))) {
      ensure(requested.includes(node.id) && !old!.includes(node.id), `the change does not add n${node.id}`);
      const hasEntry = (slot: number): boolean => {
        const stored = now.isRaft ? voteOf(node, slot) : undefined;
        const matches =
          stored !== undefined && (isEqual(stored, voteOf(now.node(claim.leader), slot)) || now.isChosen({ ...stored, slot }));
        return matches || knowsChosen(node, slot);
      };
      const firstMissing = range(1, claim.commitIndex).find((slot) => !hasEntry(slot)) ?? claim.commitIndex + 1;
      ensureEqual(claim.copied, firstMissing - 1, `entries of n${node.id}`);
      if (claim.copied < claim.commitIndex) ensureLogIsRepaired(now, claim.leader, node.id, claim.commitIndex);
    }
  },
  'prepare-new-members'(claim, scene) {
    const now = scene.eventOf(claim, claim.leader);
    const leader = now.node(claim.leader);
    ensure(hasRole(leader, 'leader'), 'the node does not lead');
    ensure(now.ensureAllSent(claim.messages, (m) => m.message.type === 'Prepare' && m.to !== leader.id).length > 0, 'it sends no Prepare');
    const newest = electoratesOf(leader, 'election').at(-1)!;
    ensureSameSet(claim.members, newest.members, 'members');
    const nodes = [...countedReplies({ node: leader.id, ballot: leader.ballot, slot: null }, now).keys()];
    ensure(!isQuorum({ nodes, electorates: [newest] }), 'it has their promises');
  },
  'unaware-of-removal'(claim, scene) {
    const [node, leader] = [scene.node(claim.node), scene.node(claim.leader)];
    scene.ensureSupport(claim);
    ensure(
      leader.status === 'up' && hasRole(leader, 'leader') && leader.commitIndex > node.commitIndex,
      `n${leader.id} is no leader that is ahead`,
    );
    ensureSameSet(claim.members, memberListsOf(leader).flat(), 'members');
    ensure(
      memberListsOf(node).flat().includes(node.id) && !claim.members.includes(node.id),
      'the node is a member, or knows that it is none',
    );
  },
  'change-unlearned'(claim, scene) {
    const [node, informed] = [scene.node(claim.node), scene.node(claim.informed)];
    scene.ensureSupport(claim);
    ensure(node.status === 'up' && informed.commitIndex > node.commitIndex, `n${informed.id} is not ahead of a running n${node.id}`);
    ensureElectorates(claim.electorates, electoratesOf(node, 'election'));
    const [members, counted] = [membersInEffectAt(informed), memberListsOf(node).flat()];
    ensure(members.includes(node.id), 'the node itself is removed');
    ensureList(claim.removed, 'removed nodes');
    ensureSameSet(
      claim.removed,
      membersInEffectAt(node).filter((id) => counted.includes(id) && !members.includes(id)),
      'removed nodes',
    );
  },
  'informed-by': (claim, scene) => void scene.eventOf(claim).ensureHandled([claim.message]),
  'stood-down'(claim, scene) {
    const { before, after } = scene.eventOf(claim, claim.node).event;
    ensure(hasRole(before[claim.node - 1], 'leader') && hasRole(after[claim.node - 1], 'follower'), 'the node does not step down');
  },
  'takes-effect'(claim, scene) {
    const { slot, from } = claim;
    const { choices } = scene.run;
    const chosen = choices
      .chosen(slot, scene.count)
      .find(({ entry }) => entry.type === 'configuration' && isSameSet(claim.members, entry.members));
    ensure(!scene.isRaft && chosen?.entry.type === 'configuration', 'no such Multi-Paxos configuration is chosen in the slot');
    scene.ensureSupport(claim, ({ number, decided }) => number === chosen.chosenIn || includesEntry(decided, chosen));
    ensureEqual(from, slot + chosen.entry.after, 'first slot');
    ensureList(claim.members, 'members');
    for (const s of range(claim.followsPending ? from - 1 : Math.min(slot + 1, from - 1), from - 1))
      ensureSameSet(claim.old, choices.membersFor(s, scene.count), `members of slot ${s}`);
  },
  window(claim, scene) {
    const { leader, slots, from } = claim;
    const now = scene.eventOf(claim, leader);
    ensureList(slots, 'slots');
    ensureEqual(from, now.node(leader).paxos?.configurations.at(-1)!.from, 'first slot of the newest configuration');
    for (const slot of slots)
      ensure(slot < from && includesEntry(proposalsOf(leader, now), { slot, entry: { type: 'noop' } }), `slot ${slot} gets no such no-op`);
    now.ensureSent(claim.messages, ({ message: m }) => m.type === 'Accept' && slots.includes(entriesIn(m)[0]!.slot));
  },
  joint(claim, scene) {
    const leader = scene.node(claim.leader);
    scene.ensureSupport(claim, ({ number }) => proposalsOf(leader.id, scene.after(number)).some((p) => p.entry.type === 'configuration'));
    ensure(scene.isRaft && hasRole(leader, 'leader'), 'the node is no Raft leader');
    ensureEqual(claim.old === null ? [claim.members] : [claim.old, claim.members], memberListsOf(leader), 'configuration');
  },
  'in-effect'(claim, scene) {
    const { from } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensure(
      range(1, from - 1).every((slot) => knowsChosen(node, slot)),
      'the node does not know all earlier slots',
    );
    // The configuration entries of the node's log, from the record, because a checkpoint may have replaced them.
    const entries = scene.run.choices
      .all()
      .filter((p) => p.proposedIn < scene.count && (scene.isChosen(p) || !scene.isSafe))
      .flatMap(({ slot, entry }) => (entry.type === 'configuration' ? [{ slot, ...entry }] : []));
    const firstSlotsOf = (e: (typeof entries)[number]): number[] => (scene.isRaft ? [e.slot, e.slot + 1] : [e.slot + e.after]);
    const own = entries.find((e) => e.old === undefined && firstSlotsOf(e).includes(from) && isSameSet(claim.members, e.members));
    ensure(own !== undefined, `no configuration of these members begins at slot ${from}`);
    ensureList(claim.members, 'members');
    const earlier = entries.filter((e) => e.slot < own.slot).sort((a, b) => b.slot - a.slot);
    const olds = earlier.filter((e) => e.slot === earlier[0]!.slot || !scene.isSafe).map((e) => e.old ?? e.members);
    if (earlier.length === 0 || !scene.isSafe) olds.push(memberListsOf(scene.after(-1).node(1))[0]!);
    ensure(
      olds.some((old) => isSameSet(claim.old, old)),
      `the members before were ${JSON.stringify(olds)}`,
    );
  },
  transfer(claim, scene) {
    const { node, to, stage } = claim;
    const now = scene.eventOf(claim, node);
    const [before, after] = [now.previous.node(node), now.node(node)];
    const isOrder = (m: { to: number; message: { type: string } }): boolean =>
      m.to === to && ['TakeOver', 'TimeoutNow'].includes(m.message.type);
    now.ensureSent(claim.messages, isOrder);
    const { input, messages } = now.event;
    const isSent = messages.some(isOrder);
    const isAsked = input?.kind === 'transfer' && input.to === to;
    const holds = {
      asked: (transferTargetOf(after) === to || isSent) && (isAsked || transferTargetOf(before) !== to),
      sent: isSent,
      refused: isAsked && !isSent && transferTargetOf(before) === transferTargetOf(after),
      'given-up': transferTargetOf(before) === to && transferTargetOf(after) !== to && !isSent,
    };
    ensure(claim.why === null || isObstacle(claim.why, node, [to], now), `the reason is not “${claim.why}”`);
    ensure(holds[stage], `the node’s state does not fit the stage “${stage}”`);
  },
};
