// Claims about the present state of a run for one value. Steps and the answers to "Why?" share them.
import { groupBy, type NodeId } from '../../../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  NO_BALLOT,
  nodeBit,
  ONE_VALUE_SLOT,
  sameBallot,
  sameEntry,
  spellBallot,
  valueOfEntry,
  type Ballot,
  type Entry,
  type Vote,
} from '../../../../consensus/index.ts';
import type { Claim, ClaimFields, ClaimKind, ModeClaim } from '../../../../core/claims/claim.ts';
import { intactRecords, newestRecords } from '../../../../core/sim/cluster/disk.ts';
import { configuredQuorumSize } from '../../../../core/sim/config/quorums.ts';
import type { InputJournalEntry, InvariantChecks, SimNode, World, SimulationInput } from '../../../../core/sim/types.ts';
import { requiredVotes } from '../../algorithm/configuration.ts';
import type { Message } from '../../algorithm/messages.ts';
import type { PaxosNode } from '../../algorithm/node.ts';
import type { MultiPaxos } from '../../simulation/multi-paxos.ts';
import { erasesRecords } from '../../../../core/sim/input-kinds.ts';
import type { ModeClaims } from './draft.ts';

export interface RunState {
  readonly world: World<MultiPaxos>;
  readonly checks: InvariantChecks;
  readonly journal: readonly InputJournalEntry[];
}

/** Makes a claim that the latest event supports. */
export const claimAtLatestEvent = <K extends ClaimKind>({ world }: RunState, kind: K, fields: ClaimFields[K]): Claim<K> =>
  ({ kind, ...fields, events: world.events === 0 ? [] : [world.events - 1] }) as unknown as Claim<K>;

/** Copies the vote out of a record or message that has further fields. */
export const toVote = ({ ballot, entry }: Vote): Vote => ({ ballot, entry });

export const toOptionalVote = (vote: Vote | undefined): Vote | null => (vote === undefined ? null : toVote(vote));

export const hasVolatileState = ({ status }: SimNode<MultiPaxos>): boolean => status === 'up' || status === 'paused';

export const acceptorsOf = ({ world }: RunState): readonly SimNode<MultiPaxos>[] => world.nodes.slice(0, world.config.nodes);

export function chosenVoteOf({ checks }: RunState): Vote | null {
  const chosen = checks.chosen(ONE_VALUE_SLOT);
  return chosen === undefined ? null : { ballot: chosen.ballot!, entry: chosen.entry };
}

export function isChosenValue(run: RunState, entry: Entry): boolean {
  const chosen = chosenVoteOf(run);
  return chosen !== null && sameEntry(chosen.entry, entry);
}

export const countedVotersOf = ({ settings, oneValue }: PaxosNode, ballot: Ballot): NodeId[] =>
  settings.members.filter((id) => ((oneValue!.votesSeen.get(spellBallot(ballot)) ?? 0) & nodeBit(id)) !== 0);

export const claimOutcome = (run: RunState): ModeClaim => claimAtLatestEvent(run, 'value-outcome', { chosen: chosenVoteOf(run) });

/** Finds the values other than the first chosen one for which a quorum of disks has synced votes in one ballot. */
export function findConflictingChoices(run: RunState): ClaimFields['conflicting-choice'][] {
  const first = chosenVoteOf(run)?.entry;
  if (first === undefined) return [];
  const votes = acceptorsOf(run).flatMap(({ id, disk }) =>
    [...newestRecords(disk, disk.durable)].flatMap((record) =>
      record.type === 'vote' && !sameEntry(record.entry, first) ? { ...toVote(record), id } : [],
    ),
  );
  return [...groupBy(votes, ({ ballot, entry }) => `${formatBallot(ballot)} ${valueOfEntry(entry)}`).values()]
    .map((group) => ({ ...toVote(group[0]!), first, voters: [...new Set(group.map(({ id }) => id))] }))
    .filter(({ voters }) => voters.length >= configuredQuorumSize(run.world.config, 'phase2'));
}

/** Like `claimOutcome`, but reads the whole disks, to report a second chosen value. */
export function claimFinalOutcome(run: RunState): ModeClaim {
  const [conflict] = findConflictingChoices(run);
  return conflict === undefined ? claimOutcome(run) : claimAtLatestEvent(run, 'conflicting-choice', conflict);
}

function hasWrittenVote({ disk, node }: SimNode<MultiPaxos>, { ballot, entry }: Vote): boolean {
  const { broken } = node.settings;
  const isInBallotOrder = !broken.has('ignore-promise') && !broken.has('vote-keeps-promise');
  for (const record of newestRecords(disk)) {
    if (isInBallotOrder && 'ballot' in record && compareBallots(record.ballot, ballot) < 0) return false;
    if (record.type === 'vote' && sameBallot(record.ballot, ballot) && sameEntry(record.entry, entry)) return true;
  }
  return false;
}

/**
 * A vote that is erased after its fsync still counts toward a choice, so the disks no longer tell how many are missing. A failed fsync
 * erases votes if a broken rule retries it.
 */
const mayEraseVotes = (input: SimulationInput): boolean => erasesRecords(input) || input.kind === 'fail-sync';

/** Says how far the proposal is from being chosen, or what is chosen. */
export function claimProgress(run: RunState, vote: Vote): ModeClaim {
  const { world, journal } = run;
  const mayLackVotes = journal.some(({ event, input }) => event < world.events && mayEraseVotes(input));
  if (chosenVoteOf(run) !== null || mayLackVotes) return claimOutcome(run);
  const nodes = acceptorsOf(run).flatMap((n) => (hasWrittenVote(n, vote) ? n.id : []));
  return claimAtLatestEvent(run, 'vote-count', { ...toVote(vote), nodes, needed: configuredQuorumSize(world.config, 'phase2') });
}

export const claimProgressOf = (run: RunState, message: Message): ModeClaims =>
  message.type === 'Accept' ? [claimProgress(run, message)] : [];

export function listDecisions(run: RunState): ClaimFields['decisions-known']['decisions'] {
  const known = run.world.nodes.filter(hasVolatileState).flatMap(({ id, node }) => {
    const { decision } = node.oneValue!;
    return decision === null ? [] : { id, entry: decision.entry };
  });
  return [...groupBy(known, ({ entry }) => valueOfEntry(entry)).values()].map((group) => {
    const { entry } = group[0]!;
    return { entry, nodes: group.map(({ id }) => id), isChosen: isChosenValue(run, entry) };
  });
}

/** Says who knows the decision, unless there is nothing to know. */
export function claimDecisions(run: RunState): ModeClaims {
  const decisions = listDecisions(run);
  return decisions.length === 0 && chosenVoteOf(run) === null ? [] : [claimAtLatestEvent(run, 'decisions-known', { decisions })];
}

export function claimHeldMessages(run: RunState): ModeClaims {
  const count = run.world.agenda.held().length;
  return count === 0 ? [] : [claimAtLatestEvent(run, 'messages-held', { count })];
}

export function findAvailableAcceptors(run: RunState, node: NodeId | null): ClaimFields['acceptors-available'] {
  const { world } = run;
  const isLinked = (id: NodeId): boolean => node === null || id === node || !(world.isCut(node, id) || world.isCut(id, node));
  return {
    node,
    nodes: acceptorsOf(run).flatMap(({ id, status }) => (status === 'up' && isLinked(id) ? id : [])),
    needed: Math.max(configuredQuorumSize(world.config, 'phase1'), configuredQuorumSize(world.config, 'phase2')),
  };
}

/** Says so if the node cannot reach a quorum. */
export function claimUnreachableQuorum(run: RunState, node: NodeId): ModeClaims {
  const available = findAvailableAcceptors(run, node);
  return available.nodes.length < available.needed ? [claimAtLatestEvent(run, 'acceptors-available', available)] : [];
}

export function readAcceptor(acceptor: SimNode<MultiPaxos>): ClaimFields['acceptor-state'] {
  const { id, node, disk } = acceptor;
  const isFromDisk = !hasVolatileState(acceptor);
  const records = isFromDisk ? [...intactRecords(disk)].filter((record) => record.type === 'promise' || record.type === 'vote') : [];
  const ballots = isFromDisk ? records.map(({ ballot }) => ballot) : [node.promised];
  const promised = ballots.sort(compareBallots).at(-1) ?? NO_BALLOT;
  const vote = isFromDisk ? records.findLast((record) => record.type === 'vote') : node.log.vote(ONE_VALUE_SLOT);
  return { node: id, promised: promised.round === 0 ? null : promised, vote: toOptionalVote(vote), isFromDisk };
}

export function claimProposerState(run: RunState, node: PaxosNode): ModeClaims {
  const { wanted } = node.oneValue!;
  if (wanted === null) return [];
  const { ballot, candidacy, leadership } = node;
  const attempt = {
    ballot,
    entry: leadership?.proposals.get(ONE_VALUE_SLOT)?.entry ?? null,
    nodes: candidacy === null ? countedVotersOf(node, ballot) : [...candidacy.promises.keys()],
    needed: requiredVotes(node, node.settings, candidacy === null ? 'phase2' : 'phase1'),
  };
  return [claimAtLatestEvent(run, 'proposer-state', { node: node.id, wanted, attempt: node.role === 'follower' ? null : attempt })];
}
