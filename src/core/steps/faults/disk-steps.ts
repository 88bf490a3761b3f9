// Steps in which a node stops or restarts, and in which its disk fails or delays it.
import type { NodeId, Slot } from '../../../base/index.ts';
import { NO_BALLOT, sameBallot, sameEntry } from '../../../consensus/index.ts';
import type { Claim, ClaimFields } from '../../claims/claim.ts';
import { isQuorum } from '../../claims/parts.ts';
import { diskRowsBetween } from '../../sim/cluster/disk.ts';
import { findChosenByQuorum, isUnsafeConfig, nodeStateReaderOf, type AnyWorld } from '../../sim/index.ts';
import { factsOf } from '../commands/facts.ts';
import { claimUnawareOfRemoval, explainConnectivity, explainLag, tallyReachableMembers } from '../delays/connectivity.ts';
import { findFollowedProposal } from '../consensus/proposal-steps.ts';
import { claim, deliveredMessages, claimIdeaOnce, isKnownAsChosen, isWitnessNode, type Claims, type StepContext } from '../step-context.ts';
import { canLoseSyncedRows } from '../../narration/durability.ts';
import { claimInterruptedCheckpoints, claimTruncatedRecords } from './checkpoint-steps.ts';
import { claimBatteryOutcomes, claimLostRecords, claimStillChosen, summarizeLoss, summarizeMissingRows } from './lost-records.ts';
import { withRestartSubsteps } from './recovery-steps.ts';

const checkpointSlotOf = (world: AnyWorld, id: NodeId): Slot => nodeStateReaderOf(world).checkpoint(world.node(id).node)?.index ?? 0;

export function explainCrash(c: StepContext, id: NodeId, cause: ClaimFields['crash']['cause']): Claims {
  const { world, memory, history } = c;
  memory.electionOf(id).awaitsSuccessor = false;
  const wasLeader = memory.roleBefore(id)?.role === 'leader';
  const loss = history.diskLosses.find((candidate) => candidate.node === id)!;
  const lostRecords = loss.rows.length;
  const lost = summarizeLoss(world, loss);
  const { node } = world.node(id);
  const reader = nodeStateReaderOf(world);
  const open = wasLeader && cause === 'crash' ? Math.max(0, node.log.last() - node.commitIndex) : 0;
  const isOwn = (slot: Slot): boolean => sameBallot(reader.vote(node, slot)?.ballot ?? NO_BALLOT, memory.roleBefore(id)!.ballot);
  const slots = Array.from({ length: open }, (_, i) => node.commitIndex + 1 + i).filter(
    (slot) => reader.chosen(node, slot) === undefined && isOwn(slot),
  );
  const connectivity = explainConnectivity(c);
  const hasQuorum = connectivity[0]?.kind !== 'no-quorum';
  if (!wasLeader) memory.expect({ kind: 'next-command' });
  const reason = claimIdeaOnce(c, 'failed-fsync', cause === 'sync-failed');
  const silence = claimIdeaOnce(
    c,
    'silent-leader',
    wasLeader && reason.length === 0 && hasQuorum && world.nodes.length > 1 && !c.protocol.modes(world.config).isBasic,
  );
  const unfinished = slots.length > 0 ? [claim(c, 'unfinished', { node: id, slots })] : [];
  const votes = slots.flatMap((slot) => {
    const [chosen, { ballot, entry }] = [c.checks.chosen(slot), reader.vote(node, slot)!];
    // The no-ops of two Raft leaders are equal, and differ only in their terms.
    const chosenBallot = chosen?.ballot ?? findChosenByQuorum(world, slot, c.checks)?.ballot;
    const isChosen = chosen !== undefined && sameEntry(chosen.entry, entry) && sameBallot(chosenBallot ?? ballot, ballot);
    return isChosen && !isKnownAsChosen(world, slot) ? [{ slot, ballot, entry }] : [];
  });
  const choiceEvents = votes.map(({ slot }) => c.checks.chosen(slot)!.event);
  const kept = world.config.battery ? 0 : loss.keptUnsynced;
  return [
    claim(c, 'crash', { node: id, wasLeader, cause, lostRecords, lost }),
    ...(votes.length > 0 ? [] : claimStillChosen(c, lost)),
    ...claimBatteryOutcomes(c),
    ...(kept > 0 && lostRecords === 0 ? [claim(c, 'records-kept', { node: id, records: kept })] : []),
    ...claimTruncatedRecords(c),
    ...claimInterruptedCheckpoints(c),
    ...unfinished,
    ...(votes.length > 0 ? [claim(c, 'chosen-unknown', { votes, isEarlier: true }, choiceEvents)] : []),
    ...reason,
    ...(reason.length > 0 && hasQuorum ? [] : silence.length > 0 ? silence : connectivity),
    ...claimIdeaOnce(c, 'full-disk', cause === 'disk-full' && !isUnsafeConfig(world.config)),
    ...claimIdeaOnce(c, 'crash', cause === 'crash' && unfinished.length === 0 && lostRecords === 0 && !canLoseSyncedRows(world, id)),
  ];
}

export function explainRestart(c: StepContext, id: NodeId): Claims {
  const { node } = c.world.node(id);
  const ballot = nodeStateReaderOf(c.world).promised(node);
  const restart = claim(c, 'restart', {
    node: id,
    ballot,
    checkpoint: checkpointSlotOf(c.world, id),
    lastSlot: node.log.last(),
    isDamaged: node.damage !== null,
    isWitness: isWitnessNode(c, id),
  });
  if (node.damage !== null) return withRestartSubsteps(c, id, [restart]);
  // That the others were a quorum anyway is no consequence of the restart.
  const needsNode = (x: Claim): boolean =>
    x.kind !== 'connected' || !isQuorum({ ...x.tally, nodes: x.tally.nodes.filter((n) => n !== id) });
  const news = [...claimUnawareOfRemoval(c, id), ...explainLag(c, id)];
  return withRestartSubsteps(c, id, [
    restart,
    ...(news.length > 0 ? news : explainConnectivity(c).filter(needsNode)),
    ...claimIdeaOnce(c, 'lost-commit-index', node.commitIndex < node.log.last()),
  ]);
}

export function explainPowerFailure(c: StepContext): Claims {
  const { world } = c;
  const nodes = world.nodes.filter(({ id, status }) => status === 'up' && checkpointSlotOf(world, id) > 0).map(({ id }) => id);
  const slots = [...new Set(nodes.map((id) => checkpointSlotOf(world, id)))].sort((a, b) => a - b);
  const hasOpenSlots = world.nodes.some((n) => n.node.commitIndex < n.node.log.last());
  const torn = c.record.worldNotes.flatMap((note) => (note.kind === 'cut-tail' ? note.node : []));
  return [
    ...claimLostRecords(c),
    ...(torn.length === 0 ? [] : [claim(c, 'torn-records-cut', { nodes: torn })]),
    ...claimBatteryOutcomes(c),
    ...claimTruncatedRecords(c),
    ...claimInterruptedCheckpoints(c),
    ...(nodes.length === 0 ? [] : [claim(c, 'checkpoints-loaded', { nodes, slots })]),
    ...claimIdeaOnce(c, 'lost-commit-index', hasOpenSlots),
  ];
}

/** Explains a sync that returns an error, if the event has one. */
export function explainFailedSync(c: StepContext): Claims {
  const failure = c.record.worldNotes.find((note) => note.kind === 'sync-failed');
  if (failure === undefined) return [];
  const { node, lsns, isRetried } = failure;
  if (!isRetried) return explainCrash(c, node, 'sync-failed');
  const { disk } = c.world.node(node);
  const rows = diskRowsBetween(disk, disk.durable - lsns.length, disk.durable);
  return [claim(c, 'sync-retried', { node, records: summarizeMissingRows(c.world, node, rows) })];
}

/** Explains that a proposal is delayed because every quorum includes a node whose disk is still syncing a checkpoint. */
export function explainCheckpointDelay(c: StepContext): Claims {
  const { world, record, history, memory } = c;
  if (memory.followedProposals.length === 0 || record.noteActors !== null) return [];
  const node = record.actor;
  const [vote] = record.written.flatMap((row) => nodeStateReaderOf(world).voteIn(row.record) ?? []);
  const proposal = vote && findFollowedProposal(c, vote.ballot, vote.slot);
  if (vote?.entry.type !== 'commands' || proposal === undefined || c.checks.chosen(vote.slot) !== undefined) return [];
  const delayed = factsOf(history.addEntry(vote), 'written').filter((fact) => fact.waitsForCheckpoint);
  if (delayed.at(-1)?.event !== record.number) return [];
  const reached = tallyReachableMembers(c, proposal.leader, 'write');
  const others = reached.nodes.filter((id) => delayed.every((fact) => fact.node !== id));
  if (isQuorum({ ...reached, nodes: others }) || !memory.takeTopic({ kind: 'checkpoint-delay' })) return [];
  const micros = world.node(node).disk.sync!.dueAt - world.now;
  return [claim(c, 'checkpoint-delay', { node, slot: vote.slot, entry: vote.entry, micros, messages: deliveredMessages(c) })];
}
