// Checks every statement in the lesson "Who counts" against the simulation.
import { describe, expect, it } from 'vitest';
import { configurationForSlot } from '../../../../protocols/common/members.ts';
import { isMember, activeMembers } from '../../../../protocols/paxos/algorithm/configuration.ts';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import { membershipStatusOf } from '../../../../protocols/paxos/simulation/paxos-reader.ts';
import type { World } from '../../../../core/sim/world.ts';
import { getCourseLesson } from '../index.ts';
import {
  appliedIndexes,
  countersAtLessonStop,
  chosenEntryText,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const membership = getCourseLesson('membership');

const indexOf = (at: LessonStopState, pattern: RegExp): number => at.eventTexts.findLastIndex((t) => pattern.test(t));
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[indexOf(at, pattern)]!.at;
const answeredAfter = (at: LessonStopState, command: string): string =>
  new RegExp(`after (\\S+) ms: ${command} is done`).exec(at.eventTexts[indexOf(at, new RegExp(`ms: ${command} is done`))] ?? '')?.[1] ?? '';
const voters = (w: World<MultiPaxos>, slot: number, voteText: string): number[] =>
  w.nodes.map((n) => n.id).filter((n) => syncedVoteTexts(w, n, slot).includes(voteText));
const members = (w: World<MultiPaxos>, node: number, slot: number): readonly number[] =>
  configurationForSlot(w.node(node).node, slot).members;
/** The node's latest vote count for the slot and the number it needs, such as `2 of 3`. */
const lastCount = (at: LessonStopState, node: number, slot: number): string =>
  at.records
    .filter((r) => r.actor === node)
    .flatMap((r) => r.notes)
    .flatMap((n) => (n.kind === 'count' && n.slot === slot ? [`${n.count} of ${n.needed}`] : []))
    .at(-1) ?? '';

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1, n2 and n3 are the members: quorums are counted over them, two of three.': ({ world: w }) =>
      jsonEqual(activeMembers(w.node(1).node), [1, 2, 3]) && membershipStatusOf(w.node(4).node) === 'learner',

    'n4 has been added, with an empty disk.': ({ world: w }) => jsonEqual(appliedIndexes(w, 4), [0]) && w.node(4).disk.rows.length === 1,
    'You ask n1 to make n1, n2, n3 and n4 the members.': 'reasoning',
    'What will n1 do first?': 'reasoning',
  },
  learner: {
    'n4 was given n1’s checkpoint, and asks for slots 4 and 5.': (at) =>
      hasEventText(at, /^n1 sends n4 its checkpoint of slots 1–3 \(358 bytes\), because the entries that n4 needs are not in its log\.$/) &&
      jsonEqual(appliedIndexes(at.world, 4), [3]) &&
      at.eventTexts.at(-1)!.includes('It is behind, so it asks n1 for the chosen entries in slots 4–5'),
    'When n4 has caught up, n1 takes no new commands, waits until no slot is open, and proposes the new members.': 'reasoning',
    'You send f=6 now.': 'reasoning',
    'When n4 has caught up, it will be proposed and not yet chosen.': 'reasoning',
  },
  draining: {
    'n4 has told n1 that it has applied slot 3.': ({ world: w }) => w.node(1).node.leadership!.acks.get(4)?.appliedIndex === 3,
    'From now on n1 takes no new command.': ({ world: w }) => w.node(1).node.leadership!.change!.draining,
    'f=6 is open in slot 6.': ({ world: w }) =>
      nodeVoteText(w, 1, 6) === '1.n1 f=6' && !nodeKnowsSlotChosen(w, 1, 6) && w.node(1).node.leadership!.proposals.size === 1,
    'Until it is chosen, n1 proposes nothing else.': 'reasoning',
    'You send g=8 now.': 'reasoning',
    'An answer takes 41 ms here when nothing is in its way.': (at) =>
      ['a=1', 'b=2', 'c=3', 'd=4', 'e=5'].every((c) => answeredAfter(at, c) === '41'),
  },
  resumed: {
    'n1, n2 and n3 chose f=6 in slot 6 and the new members in slot 7.': ({ world: w }) =>
      jsonEqual(voters(w, 6, '1.n1 f=6'), [1, 2, 3]) &&
      jsonEqual(voters(w, 7, '1.n1 {n1 n2 n3 n4}'), [1, 2, 3]) &&
      chosenEntryText(w, 1, 7) === '{n1 n2 n3 n4}',
    'These govern from slot 8 on.': (at) =>
      hasEventText(at, /change in slot 7 takes effect at slot 8, where the members are n1, n2, n3 and n4/) &&
      jsonEqual(members(at.world, 1, 8), [1, 2, 3, 4]),
    'n1 had taken no new command for 34 ms.': (at) =>
      Math.round(countersAtLessonStop(at).pauseMicros! / 1000) === 34 && Math.round(Number(answeredAfter(at, 'g=8'))) === 65, // The quiz feedback cites the same vote count.
    'In slot 8 three votes of four were needed: four members can lose one, as three can.': (at) => lastCount(at, 1, 8) === '3 of 3',
    'Now n1 will leave, by another policy.': ({ world: w }) => w.config.alpha === 4,
  },
  window: {
    'The new members, n2, n3 and n4, are chosen in slot 9 and govern from slot 13 on.': ({ world: w }) =>
      chosenEntryText(w, 1, 9) === '{n2 n3 n4}' && jsonEqual(members(w, 1, 13), [2, 3, 4]) && jsonEqual(members(w, 1, 12), [1, 2, 3, 4]),
    'In slots 10 to 12, where n1 has proposed h=10, i=11 and j=12, the old members govern.': ({ world: w }) =>
      jsonEqual(
        [10, 11, 12].map((s) => nodeVoteText(w, 1, s)),
        ['1.n1 h=10', '1.n1 i=11', '1.n1 j=12'],
      ) && w.node(1).node.queue.length === 0,
    'So none proposes in slot 13 before it knows slot 9, and with it who votes there.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1), [9]),
    'n1 still leads, and you send it k=13, which will go to slot 13.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && nodeVoteText(w, 1, 13) === '',
  },
  removed: {
    'n1 led until the new members governed, and then stepped down.': (at) =>
      jsonEqual(
        ['h=10', 'i=11', 'j=12', 'k=13'].map((c) => answeredAfter(at, c)), // Latency is unchanged.
        ['41', '42', '42', '41'],
      ) &&
      countersAtLessonStop(at).pauseMicros === 0 &&
      hasEventText(at, /^n1 steps down, because a quorum of n2, n3 and n4 has applied the change that removes it\.$/) &&
      membershipStatusOf(at.world.node(1).node) === 'removed',
    'Only the change of the leader cost time: for 330 ms nobody led, until n2 was elected.': (at) =>
      Math.round((at.world.now - timeOf(at, /^n1 steps down/)) / 1000) === 330 && isLeaderWithBallot(at.world, 2, '2.n2'),
    'Suppose n1, n2 and n3 are replaced by n3, n4 and n5, and for a while both memberships count.': 'reasoning',
  },
  two: {
    'n1, n2 and n3 were the members; the entry in slot 1 makes n3, n4 and n5 the members from slot 3 on.': ({ world: w }) =>
      jsonEqual(members(w, 1, 2), [1, 2, 3]) && jsonEqual(members(w, 1, 3), [3, 4, 5]) && jsonEqual(w.config.switches, ['two-memberships']),
    'There n4 and n5 chose b=3, and you have your answer.': (at) =>
      [4, 5].every((n) => jsonEqual(syncedVoteTexts(at.world, n, 3), ['1.n1 b=3'])) && answeredAfter(at, 'b=3') !== '',
    'n1 crashed.': ({ world: w }) => w.node(1).status === 'crashed',
    'n2, which has heard nothing of this, leads by the promises of n2 and n3, two of the old members.': (at) =>
      jsonEqual(appliedIndexes(at.world, 2), [0]) &&
      syncedVoteTexts(at.world, 2, 1).length === 0 &&
      at.eventTexts.at(-1)!.startsWith('n2 becomes the leader of ballot 2.n2, with promises from a quorum (n2 and n3).') &&
      at.world.node(1).status === 'crashed',
    'In slot 3 n3 has not voted.': (at) =>
      at.eventTexts
        .at(-1)!
        .includes(
          'It adopts {n3 n4 n5} in slot 1 and a=2 in slot 2, because each has the highest ballot reported for its slot (1.n1, from n3).',
        ) && nodeVoteText(at.world, 3, 3) === '',
    'You send n2 a command, c=4.': 'reasoning',
    'By slot 1 it will know the new members.': 'reasoning',
    'What will it propose in slot 3?': 'reasoning',
  },
  violated: {
    'n2 proposes c=4 in slot 3, where b=3 is chosen, and a check stops the run.': ({ world: w, runner }) =>
      nodeVoteText(w, 2, 3) === '2.n2 c=4' && runner.violation?.invariant === 'I5',
    'The quorum that made n2 the leader, n2 and n3, and the quorum that chose b=3, n4 and n5, have no node in common.': ({ world: w }) =>
      [4, 5].every((n) => nodeVoteText(w, n, 3) === '1.n1 b=3') && [2, 3].every((n) => !syncedVoteTexts(w, n, 3).includes('1.n1 b=3')),
    'So nobody could warn n2.': ({ world: w }) => nodeVoteText(w, 3, 3) === '',
    'What must n2 do before it proposes anything in slot 3?': 'reasoning',
  },
  rule: {
    'When n2 had applied slot 1, it asked the new members n4 and n5 for promises of its ballot too.': (at) =>
      at.world.config.switches.length === 0 &&
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 2\.n2, with promises from a quorum \(n2 and n3\)\. It adopts \{n3 n4 n5\} in slot 1/,
      ) &&
      jsonEqual(
        at.records
          .slice(indexOf(at, /^n2 becomes the leader of ballot 2\.n2/) + 1)
          .flatMap((r) => r.sent)
          .flatMap((f) => (f.message.type === 'Prepare' && f.from === 2 && f.message.ballot.round === 2 ? [f.to] : [])),
        [4, 5],
      ),
    'Both reported b=3.': (at) =>
      jsonEqual(
        at.records
          .flatMap((r) => r.sent)
          .flatMap((f) =>
            f.message.type === 'Promise' && f.message.ballot.round === 2 && f.message.votes.some((v) => v.slot === 3) ? [f.from] : [],
          ),
        [4, 5],
      ),
    'n2 proposed it again in slot 3, and put c=4 into slot 4.': (at) =>
      chosenEntryText(at.world, 2, 3) === 'b=3' && chosenEntryText(at.world, 2, 4) === 'c=4' && answeredAfter(at, 'c=4') !== '',
  },
};

describe('Who counts', () => {
  membership.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(membership, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it("does not count n1's own vote in slot 13, as the quiz feedback says", () => {
    const at = simulateToLessonStop(membership, 5);
    const voteCounts = at.records
      .flatMap((r) => r.notes)
      .flatMap((n) => (n.kind === 'count' && n.slot === 13 ? [`n${n.by} ${n.count} of ${n.needed}`] : []));
    expect(voteCounts).toEqual(['n1 0 of 2', 'n2 1 of 2', 'n3 2 of 2']);
    expect(at.world.nodes.filter((n) => isMember(n.node)).map((n) => n.id)).toEqual([2, 3, 4]);
  });

  it('the new members alone choose b=3 in slot 3 before n2 leads', () => {
    const { world } = simulateToLessonStop(membership, 6);
    expect([voters(world, 3, '1.n1 b=3'), findChosenByQuorum(world, 3) !== null]).toEqual([[1, 4, 5], true]);
  });
});
