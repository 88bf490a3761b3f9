// Initializes the invariant checks for a run that starts from the disks of an earlier run. The disk records determine the votes, the chosen
// entries and the resulting state. Node memory is never read.
import type { NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, type AppliedCommandOutcome, type Entry, type Vote } from '../../../consensus/index.ts';
import type { Checkpoint } from '../algorithm/checkpoint.ts';
import { StateMachine } from '../../../consensus/state-machine.ts';
import { codeTraitsOf, isConfiguredWitness } from '../../../core/sim/config/quorums.ts';
import type { SimNode, World } from '../../../core/sim/types.ts';
import type { ReplyChecker } from './reply-checker.ts';
import type { ApplyChecker } from './apply-checker.ts';
import type { ChosenEntry, ChosenEntryTracker } from './choice-tracker.ts';
import type { AcceptorPromiseChecker } from './promise-checker.ts';
import type { ReadChecker } from '../../../core/checks/read-checker.ts';
import { emptyInvariantCounts } from './titles.ts';
import type { InvariantFinding } from '../../../core/checks/findings.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { intactRecords } from '../../../core/sim/cluster/disk.ts';

/** Event number for anything that happened before the run. */
const BEFORE_RUN = -1;

/** Initializes the checks. Returns a violation if the votes on disk already break an invariant, which no correct run causes. */
export function initCheckersFromDisks(
  { nodes, config }: World<MultiPaxos>,
  choices: ChosenEntryTracker,
  promises: AcceptorPromiseChecker,
  applied: ApplyChecker,
  answers: ReplyChecker,
  reads: ReadChecker,
): InvariantFinding | null {
  const checkpoints = checkpointsOf(nodes);
  for (const c of checkpoints) for (const m of c.configurations) if (m.slot > 0) choices.memberships().assume(m.slot, m.from, m.members);
  const votes = nodes.flatMap((n) => seedPromises(n, promises));
  // In this order, a slot's members are known before its votes are counted, and the lowest ballot with a quorum chooses.
  votes.sort((a, b) => a.slot - b.slot || compareBallots(a.ballot, b.ballot));
  const findings = seedVotes(votes, choices);
  for (const n of nodes) seedChosenMarks(n, choices);
  seedCovered(nodes, checkpoints.at(-1)?.index ?? 0, choices);
  const replicas = nodes.filter((n) => !isConfiguredWitness(config, n.id));
  replay(replicas, checkpointsOf(replicas), choices, applied, answers, reads);
  return findings[0] ?? null;
}

const checkpointsOf = (nodes: readonly SimNode<MultiPaxos>[]): Checkpoint[] =>
  nodes.flatMap(checkpointsOn).sort((a, b) => a.index - b.index);

const checkpointsOn = (n: SimNode<MultiPaxos>): Checkpoint[] =>
  [...intactRecords(n.disk)].flatMap((r) => (r.type === 'checkpoint' ? [r.checkpoint] : []));

// Every slot covered by the newest checkpoint is chosen. If a log still has such a slot, its highest-ballot vote is the entry.
function seedCovered(nodes: readonly SimNode<MultiPaxos>[], index: Slot, choices: ChosenEntryTracker): void {
  const best = new Map<Slot, ChosenEntry>();
  for (const n of nodes)
    for (const record of intactRecords(n.disk)) {
      if (record.type !== 'vote' || record.slot > index) continue;
      const known = best.get(record.slot);
      if (known === undefined || compareBallots(record.ballot, known.ballot) > 0)
        best.set(record.slot, { ballot: record.ballot, entry: record.entry, event: BEFORE_RUN, voters: 1 << n.id });
    }
  for (const [slot, choice] of best) choices.assume(slot, choice);
  choices.assumePrefix(index);
}

// Replays chosen slots from the oldest state that any node starts from, skipping to the next checkpoint where no log has a slot.
function replay(
  nodes: readonly SimNode<MultiPaxos>[],
  checkpoints: readonly Checkpoint[],
  choices: ChosenEntryTracker,
  applied: ApplyChecker,
  answers: ReplyChecker,
  reads: ReadChecker,
): void {
  const machine = new StateMachine();
  const bases = nodes.map((n) => checkpointsOn(n).at(-1)?.index ?? 0);
  const load = (c: Checkpoint): Slot => {
    machine.load(c.state);
    reads.assumeState(c.index, c.state.items);
    applied.assumeCheckpoint(c.index, c.digest, c.state.sessions);
    return c.index + 1;
  };
  const first = checkpoints.find((c) => c.index === Math.min(...bases));
  let slot = first === undefined ? 1 : load(first);
  for (;;) {
    const choice = choices.get(slot);
    if (choice !== undefined) {
      answers.onChosen(choice.entry, slot);
      const results = applyEntry(machine, choice.entry);
      if (choice.entry.type === 'commands') reads.onEffect(slot, choice.entry.commands, results);
      applied.assume(slot++, machine.digest(), results);
      continue;
    }
    const next = checkpoints.find((c) => c.index >= slot);
    if (next === undefined) return;
    slot = load(next);
  }
}

interface VoteOnDisk extends Vote {
  readonly slot: Slot;
  readonly by: NodeId;
}

/** Records the node's promises and votes as sent, and returns the votes. */
function seedPromises(n: SimNode<MultiPaxos>, promises: AcceptorPromiseChecker): VoteOnDisk[] {
  const tried = emptyInvariantCounts();
  return [...intactRecords(n.disk)].flatMap((record) => {
    if (record.type === 'identity' || record.type === 'learned') return [];
    if (record.type === 'vote' && codeTraitsOf(n.node.settings)?.guardsEachSlot === true) return { ...record, by: n.id }; // It is no promise (rule U6).
    promises.seed(n.id, record.ballot, record.type === 'vote' ? 'vote' : 'promise');
    if (record.type !== 'vote') return [];
    promises.onVote(n.id, record.ballot, record.slot, BEFORE_RUN, tried);
    return { ...record, by: n.id };
  });
}

function seedVotes(votes: readonly VoteOnDisk[], choices: ChosenEntryTracker): readonly InvariantFinding[] {
  const tried = emptyInvariantCounts();
  return votes.flatMap((vote) => {
    const proposed = choices.onProposal(vote.by, vote, BEFORE_RUN, tried);
    choices.onVote(vote.by, vote.ballot, vote.slot, BEFORE_RUN, tried);
    return proposed?.invariant === 'I2' ? proposed : [];
  });
}

// Every learned slot is chosen, as is every slot up to a recorded commit index. A learned entry takes precedence over a vote.
function seedChosenMarks(n: SimNode<MultiPaxos>, choices: ChosenEntryTracker): void {
  const entries = new Map<Slot, { entry: Entry; learned: boolean; ballot: { round: number; node: number } }>();
  let upTo = 0;
  for (const record of intactRecords(n.disk)) {
    if (record.type === 'identity') continue;
    upTo = Math.max(upTo, record.commitIndex);
    if (record.type === 'learned') entries.set(record.slot, { entry: record.entry, learned: true, ballot: { round: 0, node: 0 } });
    else if (record.type === 'vote' && entries.get(record.slot)?.learned !== true)
      entries.set(record.slot, { entry: record.entry, learned: false, ballot: record.ballot });
  }
  for (const [slot, e] of entries)
    if (slot <= upTo || e.learned) choices.assume(slot, { ballot: e.ballot, entry: e.entry, event: BEFORE_RUN, voters: 1 << n.id });
}

function applyEntry(machine: StateMachine, entry: Entry): AppliedCommandOutcome[] {
  if (entry.type !== 'commands') return [];
  return entry.commands.map((c) => ({ session: c.session, sequence: c.sequence, ...machine.apply(c, true) }));
}
