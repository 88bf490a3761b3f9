// Checks of the claims about the state of a run of Paxos for one value.
import { ONE_VALUE_SLOT } from '../../../src/consensus/index.ts';
import type { OneValueStateClaims } from '../../../src/core/claims/one-value-claims.ts';
import { voteInRecord } from './choices.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range } from './ensure.ts';
import { diskRowsOf, isAbove, isAlive, quorumSizeOf, termBallot, voteOf } from './nodes.ts';
import { countedReplies, decisionOf, firstChoiceOf, neededBy, pickVote, proposedEntryOf, wantedBy } from './one-value-facts.ts';
import type { Checks, Scene } from './scene.ts';

function rolesOf({ config: { nodes, proposers, learners } }: Scene): OneValueStateClaims['roles'] {
  const lastProposer = nodes + proposers;
  return {
    acceptors: range(1, nodes),
    proposers: range(nodes + 1, lastProposer),
    learners: range(lastProposer + 1, lastProposer + learners),
  };
}

export const ONE_VALUE_STATE_CHECKS: Checks<keyof OneValueStateClaims> = {
  roles: ({ acceptors, proposers, learners }, scene) => ensureEqual({ acceptors, proposers, learners }, rolesOf(scene), 'roles'),
  'value-outcome'(claim, scene) {
    scene.ensureSupport(claim);
    ensureEqual(claim.chosen, pickVote(firstChoiceOf(scene)), 'chosen value');
  },
  'conflicting-choice'(claim, scene) {
    const { ballot, entry, first, voters } = claim;
    scene.ensureSupport(claim);
    ensure(isEqual(first, firstChoiceOf(scene)?.entry) && !isEqual(first, entry), 'that other value was not chosen first');
    const proposal = scene.run.choices.find({ slot: ONE_VALUE_SLOT, ballot, entry });
    ensureList(voters, 'voters');
    for (const id of voters) ensure((proposal?.syncedIn.get(id) ?? Infinity) < scene.count, `n${id} has not synced the vote`);
    ensure(voters.length >= quorumSizeOf(scene.config, scene.config.nodes, 'proposal'), 'the voters are no quorum');
  },
  'vote-count'(claim, scene) {
    scene.ensureSupport(claim);
    ensure(firstChoiceOf(scene) === undefined, 'a value is chosen');
    const vote = { slot: ONE_VALUE_SLOT, ballot: claim.ballot, entry: claim.entry };
    const synced = [...(scene.run.choices.find(vote)?.syncedIn ?? [])].flatMap(([node, event]) => (event < scene.count ? node : []));
    const holders = scene.nodes.filter((n) =>
      diskRowsOf(n).some((row) => row.flaw === undefined && isEqual(voteInRecord(row.record), vote)),
    );
    ensureSameSet(claim.nodes, [...synced, ...holders.map(({ id }) => id)], 'voters');
    ensureEqual(claim.needed, quorumSizeOf(scene.config, scene.config.nodes, 'proposal'), 'quorum');
  },
  'decisions-known'(claim, scene) {
    scene.ensureSupport(claim);
    const informed = scene.nodes.filter((n) => isAlive(n) && decisionOf(n) !== null);
    ensureSameSet(
      claim.decisions.flatMap(({ nodes }) => nodes),
      informed.map(({ id }) => id),
      'informed nodes',
    );
    for (const { entry, nodes, isChosen } of claim.decisions) {
      ensureSameSet(
        nodes,
        informed.flatMap((n) => (isEqual(decisionOf(n), entry) ? n.id : [])),
        'nodes with this decision',
      );
      ensureEqual(isChosen, isEqual(firstChoiceOf(scene)?.entry, entry), 'really chosen');
    }
  },
  'messages-held'(claim, scene) {
    scene.ensureSupport(claim);
    ensureEqual(claim.count, scene.world.flights().filter(({ waits }) => waits === true).length, 'held messages');
  },
  'acceptors-available'(claim, scene) {
    const { node } = claim;
    scene.ensureSupport(claim);
    const running = rolesOf(scene).acceptors.filter((id) => scene.node(id).status === 'up');
    ensureSameSet(
      claim.nodes,
      running.filter((id) => node === null || id === scene.node(node).id || !scene.isCutEitherWay(id, node)),
      'acceptors',
    );
    ensureEqual(claim.needed, quorumSizeOf(scene.config, scene.config.nodes, 'both'), 'quorum');
  },
  'node-status'(claim, scene) {
    scene.ensureSupport(claim);
    ensure(rolesOf(scene)[`${claim.role}s`].includes(claim.node), 'the node has another role');
    ensureEqual(claim.status, scene.node(claim.node).status, 'status');
  },
  'acceptor-state'(claim, scene) {
    scene.ensureSupport(claim);
    const node = scene.node(claim.node);
    ensure(node.id <= scene.config.nodes, 'the node is no acceptor');
    ensureEqual(claim.isFromDisk, !isAlive(node), 'from the disk');
    const records = diskRowsOf(node).flatMap(({ record, flaw }) => (flaw === undefined && 'ballot' in record ? record : []));
    const stored = records.reduce((highest, { ballot }) => (isAbove(ballot, highest) ? ballot : highest), termBallot(0));
    ensureEqual(claim.promised ?? termBallot(0), claim.isFromDisk ? stored : node.promised, 'promise');
    const vote = claim.isFromDisk ? records.flatMap((record) => voteInRecord(record) ?? []).at(-1) : voteOf(node, ONE_VALUE_SLOT);
    ensureEqual(claim.vote, pickVote(vote), 'vote');
  },
  'proposer-state'(claim, scene) {
    const { attempt } = claim;
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensureEqual([claim.wanted, attempt === null], [wantedBy(scene, node.id), node.role === 'follower'], 'wanted value and idleness');
    if (attempt === null) return;
    const type = attempt.entry === null ? 'Promise' : 'Accepted';
    ensureEqual([attempt.ballot, attempt.entry, attempt.needed], [node.ballot, proposedEntryOf(node), neededBy(node, type)], 'attempt');
    ensureSameSet(attempt.nodes, countedReplies(scene, node.id, type, attempt.ballot).keys(), 'counted replies');
  },
  'node-decision'(claim, scene) {
    const node = scene.node(claim.node);
    scene.ensureSupport(claim);
    ensure(isAlive(node), 'the node is down');
    ensureEqual([claim.entry, claim.isChosen], [decisionOf(node), isEqual(firstChoiceOf(scene)?.entry, claim.entry)], 'decision');
  },
};
