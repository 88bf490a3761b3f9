// The view data of Paxos for one value that comes from the nodes' own state.
import { groupBy, type Slot } from '../../../base/index.ts';
import {
  compareBallots,
  countMembersInMask,
  formatBallot,
  formatEntry,
  nameWantedValue,
  ONE_VALUE_SLOT,
  oneValueRoleOf,
  spellBallot,
  spellEntry,
  valueOfEntry,
  type Vote,
} from '../../../consensus/index.ts';
import type { SimNode, World } from '../../../core/sim/types.ts';
import { toBallotViewModel } from '../../../core/view/labels.ts';
import type { OneValueNodeViewModel } from '../../../core/view/one-value/model.ts';
import { requiredVotes } from '../algorithm/configuration.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { readStoredVotes } from './stored-votes.ts';
import { configuredQuorumSize } from '../../../core/sim/config/quorums.ts';

export function projectOneValueNode({ config }: World<MultiPaxos>, { id, node, status }: SimNode<MultiPaxos>): OneValueNodeViewModel {
  const role = oneValueRoleOf(config, id);
  if (status === 'crashed')
    return { role, isDirected: false, wanted: null, wantedValue: null, ballot: null, proposed: null, votes: null, decision: null };
  const { wanted, votesSeen, decision, isDirected } = node.oneValue!;
  const proposed = node.leadership?.proposals.get(ONE_VALUE_SLOT)?.entry ?? null;
  const count = countMembersInMask(node.settings.members, votesSeen.get(spellBallot(node.ballot)) ?? 0);
  return {
    role,
    isDirected,
    wanted: wanted && nameWantedValue(wanted, formatEntry),
    wantedValue: wanted && valueOfEntry(wanted),
    ballot: wanted && toBallotViewModel(role === 'proposer' ? node.promised : node.ballot),
    proposed: proposed && formatEntry(proposed),
    votes: proposed && { count, needed: node.settings.rules ? null : requiredVotes(node, node.settings, 'phase2') },
    decision: decision && formatEntry(decision.entry),
  };
}

/** Assumes that the members have never changed. The lowest ballot comes first. */
export function listVotesWithQuorum({ nodes, config }: World<MultiPaxos>, slot: Slot): Vote[] {
  const needed = configuredQuorumSize(config, 'phase2');
  const votes = nodes
    .slice(0, config.nodes)
    .flatMap((n) => (readStoredVotes(n, slot, slot).get(slot) ?? []).map((vote) => ({ ...vote, voter: n.id })))
    .filter(({ synced }) => synced);
  return [...groupBy(votes, ({ ballot, entry }) => `${formatBallot(ballot)} ${spellEntry(entry)}`).values()]
    .filter((equal) => new Set(equal.map(({ voter }) => voter)).size >= needed)
    .map((equal) => equal[0]!)
    .sort((a, b) => compareBallots(a.ballot, b.ballot));
}
