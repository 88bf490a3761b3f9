// Checks of the claims about competing candidates and leaders.
import type { NodeId } from '../../../src/base/units.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import type { Round } from '../../../src/core/claims/parts.ts';
import { ensure, ensureList, sortedSet } from './ensure.ts';
import { reachesQuorum } from './fault-checks.ts';
import { electoratesOf, hasRole, isAbove, isQuorum, isSameBallot, membersOf } from './nodes.ts';
import { handlingsOf, refusesRequest, startsCampaign } from './rounds.ts';
import { ensureElectorates, type Checks, type Scene } from './scene.ts';

export type RivalryKind = 'rival' | 'two-leaders' | 'outranked' | 'fenced' | 'disrupted';

function canWin(round: Round, scene: Scene): boolean {
  const maySupport = (member: NodeId): boolean => {
    const handlings = handlingsOf(round, member, scene);
    if (handlings.length > 0) return !handlings.every(refusesRequest);
    const { promised, votedFor } = scene.node(member);
    const votedForOther = isSameBallot(promised, round.ballot) && votedFor !== 0 && votedFor !== round.node;
    return !isAbove(promised, round.ballot) && !votedForOther;
  };
  const electorates = electoratesOf(scene.node(round.node), 'election');
  return isQuorum({ electorates, nodes: membersOf(electorates).filter(maySupport) });
}

export const RIVALRY_CHECKS: Checks<RivalryKind> = {
  rival(claim, scene) {
    const rivals = claim.rivals.map((r) => r.node);
    scene.ensureSupport(claim, (event) => rivals.some((id) => startsCampaign(event, id)));
    ensureList(rivals, 'rivals');
    for (const { node, ballot } of claim.rivals)
      ensure(
        scene.node(node).status === 'up' && hasRole(scene.node(node), 'candidate', ballot),
        `n${node} is no running candidate in that ballot`,
      );
    for (const rival of claim.rivals) ensure(canWin({ ...rival, slot: null }, scene), `n${rival.node} has already lost`);
    ensure(!rivals.includes(scene.event.actor), '“also”: the node is its own rival');
  },
  'two-leaders'(claim, scene) {
    scene.ensureSupport(
      claim,
      ({ actor, before, after }) =>
        [claim.leader, claim.old].includes(actor) && hasRole(before[actor - 1], 'candidate') && hasRole(after[actor - 1], 'leader'),
    );
    ensure(hasRole(scene.node(claim.leader), 'leader', claim.ballot), `n${claim.leader} does not lead in that ballot`);
    ensure(claim.old !== claim.leader && hasRole(scene.node(claim.old), 'leader', claim.oldBallot), `n${claim.old} is no second leader`);
  },
  outranked(claim, scene) {
    const [node, leader] = [scene.node(claim.node), scene.node(claim.leader)];
    scene.ensureSupport(claim, ({ actor, before }) => actor === leader.id && hasRole(before[actor - 1], 'candidate', claim.ballot));
    ensure(leader.status === 'up' && hasRole(leader, 'leader', claim.ballot), `n${leader.id} does not lead in that ballot`);
    ensure(hasRole(node, 'leader') && isAbove(claim.ballot, node.ballot), `n${node.id} does not lead in a lower ballot`);
  },
  fenced(claim, scene) {
    const { tally } = claim;
    const old = scene.node(claim.old);
    scene.ensureSupport(
      claim,
      ({ actor, before, after }) => tally.nodes.includes(actor) && isAbove(after[actor - 1]!.promised, before[actor - 1]!.promised),
    );
    ensure(hasRole(old, 'leader'), `n${old.id} is no leader`);
    ensure(!claim.isSafe || scene.isSafe, 'the run is not safe');
    const forNewEntry = electoratesOf(old, 'proposal', old.state.log.last() + 1);
    ensureElectorates(tally.electorates, forNewEntry, electoratesOf(old, 'proposal'), electoratesOf(old, 'proposal', old.commitIndex + 1));
    ensureList(tally.nodes, 'nodes');
    const members = membersOf(tally.electorates);
    for (const m of tally.nodes) ensure(members.includes(m) && isAbove(scene.node(m).promised, old.ballot), `n${m} is no fenced member`);
    for (const electorates of [tally.electorates, forNewEntry])
      ensure(!isQuorum({ electorates, nodes: membersOf(electorates).filter((m) => !tally.nodes.includes(m)) }), 'the others are a quorum');
    const isOwn = (p: { ballot: Ballot; proposedIn: number }): boolean => isSameBallot(p.ballot, old.ballot) && p.proposedIn >= scene.count;
    const chosen = scene.run.choices
      .all()
      .find(
        (p) => isOwn(p) && (p.chosenIn ?? Infinity) < scene.rulesLastUntil && isQuorum({ ...tally, nodes: sortedSet(p.syncedIn.keys()) }),
      );
    ensure(!claim.isSafe || chosen === undefined, `it gets slot ${chosen?.slot} chosen in event ${chosen?.chosenIn}`);
  },
  disrupted({ node, leader, events }, scene) {
    scene.ensureSupport({ events: events.slice(1) });
    const then = scene.after(events[0]!);
    const before = scene.previous.node(leader);
    ensure(startsCampaign(then.event, node) && isAbove(then.node(node).ballot, before.ballot), 'the node did not raise its ballot then');
    ensure(then.world.isCut(leader, node), 'the node was not cut off');
    const isDeposed = scene
      .siblings('step-down')
      .some((claim) => claim.node === leader && claim.was === 'leader' && isSameBallot(claim.seen, scene.node(node).ballot));
    ensure(isDeposed, 'the leader does not step down for the node’s ballot');
    ensure(
      reachesQuorum(leader, electoratesOf(before, 'proposal', before.commitIndex + 1), 'write', scene),
      'the leader reaches no quorum',
    );
    ensure(!scene.nodes.some((n) => hasRole(n, 'leader') && isAbove(n.ballot, before.ballot)), 'the leader has a successor');
  },
};
