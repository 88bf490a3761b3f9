// Checks every statement in the lesson "Membership changes" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { configurationForSlot } from '../../../../../consensus/members.ts';
import { isMember, activeMembers } from '../../../../../protocols/paxos/algorithm/configuration.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import { membershipStatusOf } from '../../../../../protocols/paxos/simulation/paxos-reader.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { buildViewFrame } from '../../../../../core/view/project-frame.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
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
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const membership = getBuiltInLesson('membership');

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
    'n1, n2 and n3 are the members, so a quorum is any two of them.': ({ world: w }) =>
      jsonEqual(activeMembers(w.node(1).node), [1, 2, 3]) && membershipStatusOf(w.node(4).node) === 'learner',
    'n4 has been added with an empty disk.': ({ world: w }) => jsonEqual(appliedIndexes(w, 4), [0]) && w.node(4).disk.rows.length === 1,
    'You ask n1 to make n1, n2, n3 and n4 the members.': 'reasoning',
    'What will n1 do first?': 'reasoning',
  },
  learner: {
    'n4 has received n1’s checkpoint and is requesting slots 4 and 5.': (at) =>
      hasEventText(at, /^n1 sends n4 its checkpoint of slots 1–3 \(358 bytes\), because the entries that n4 needs are not in its log\.$/) &&
      jsonEqual(appliedIndexes(at.world, 4), [3]) &&
      at.eventTexts.at(-1)!.includes('It is behind, so it asks n1 for the chosen entries in slots 4–5'),
    'Once n4 has caught up, n1 proposes the new configuration.': 'reasoning',
    'A configuration chosen in slot i takes effect in slot i + α, and α is 4 here.': ({ world: w }) => w.config.alpha === 4,
    'This change uses the stop-the-world method, so n1 holds back new commands until then.': 'reasoning',
    'You send f=6 now.': 'reasoning',
    'It will be proposed but not yet chosen when the change begins.': 'reasoning',
  },
  draining: {
    'n4 has told n1 that it has applied slot 3.': ({ world: w }) => w.node(1).node.leadership!.acks.get(4)?.appliedIndex === 3,
    'n1 now stops proposing new commands.': ({ world: w }) => w.node(1).node.leadership!.resumeSlot !== null,
    'f=6 is still open in slot 6, and n1 has proposed the new configuration in slot 7.': ({ world: w }) =>
      nodeVoteText(w, 1, 6) === '1.n1 f=6' && !nodeKnowsSlotChosen(w, 1, 6) && nodeVoteText(w, 1, 7) === '1.n1 {n1 n2 n3 n4}',
    'The old members decide every slot up to 10.': (at) => hasEventText(at, /chosen in slot 7, it takes effect at slot 11/),
    'You send g=11 now.': 'reasoning',
    'A command normally takes 41 ms here.': (at) => ['a=1', 'b=2', 'c=3', 'd=4', 'e=5'].every((c) => answeredAfter(at, c) === '41'),
  },
  resumed: {
    'n1, n2 and n3 chose f=6 in slot 6 and the new configuration in slot 7.': ({ world: w }) =>
      jsonEqual(voters(w, 6, '1.n1 f=6'), [1, 2, 3]) &&
      jsonEqual(voters(w, 7, '1.n1 {n1 n2 n3 n4}'), [1, 2, 3]) &&
      chosenEntryText(w, 1, 7) === '{n1 n2 n3 n4}',
    'n1 filled slots 8 to 10 with no-ops, so that the new configuration applies from slot 11 on.': (at) =>
      hasEventText(at, /n1 proposes no-ops in slots 8–10/) &&
      hasEventText(at, /change in slot 7 takes effect at slot 11, where the members are n1, n2, n3 and n4/) &&
      jsonEqual(members(at.world, 1, 11), [1, 2, 3, 4]),
    'n1 paused new commands for 43 ms.': (at) =>
      Math.round(countersAtLessonStop(at).pauseMicros! / 1000) === 43 && Math.round(Number(answeredAfter(at, 'g=11'))) === 74, // The quiz feedback cites this latency.
    'Slot 11 needed three of four votes, so four members tolerate one failure, just as three do.': (at) =>
      lastCount(at, 1, 11) === '3 of 3',
    'Next, n1 will be removed, and it will not hold back commands.': 'reasoning',
  },
  window: {
    'The new configuration of n2, n3 and n4 is chosen in slot 12 and takes effect in slot 16.': ({ world: w }) =>
      chosenEntryText(w, 1, 12) === '{n2 n3 n4}' && jsonEqual(members(w, 1, 16), [2, 3, 4]) && jsonEqual(members(w, 1, 15), [1, 2, 3, 4]),
    'The old members still decide slots 13 to 15, where n1 has proposed h=13, i=14 and j=15 instead of no-ops.': ({ world: w }) =>
      jsonEqual(
        [13, 14, 15].map((s) => nodeVoteText(w, 1, s)),
        ['1.n1 h=13', '1.n1 i=14', '1.n1 j=15'],
      ) && w.node(1).node.queue.length === 0,
    'Any leader that proposes in slot 16 therefore knows slot 12, and so knows which members vote.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1), [12]),
    'n1 is still the leader, and you send it k=16, which will go in slot 16.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && nodeVoteText(w, 1, 16) === '',
  },
  removed: {
    'n1 led until the new configuration took effect, and then stepped down.': (at) =>
      jsonEqual(
        ['h=13', 'i=14', 'j=15', 'k=16'].map((c) => answeredAfter(at, c)), // Latency is unchanged.
        ['41', '42', '42', '41'],
      ) &&
      countersAtLessonStop(at).pauseMicros === 0 &&
      hasEventText(at, /^n1 steps down, because a quorum of n2, n3 and n4 has applied the change that removes it\.$/) &&
      membershipStatusOf(at.world.node(1).node) === 'removed',
    'Only the leader change cost time, with 309 ms without a leader until n3 was elected.': (at) =>
      Math.round((at.world.now - timeOf(at, /^n1 steps down/)) / 1000) === 309 && isLeaderWithBallot(at.world, 3, '2.n3'),
    'Suppose n1, n2 and n3 are replaced by n3, n4 and n5, and for a while a majority of either group can decide.': 'reasoning',
  },
  two: {
    'In this new run, the rules that separate configurations are disabled, and α is 2.': ({ world: w }) => w.config.alpha === 2,
    'The original members were n1, n2 and n3, and the entry in slot 1 replaces them with n3, n4 and n5 from slot 3 on.': ({ world: w }) =>
      jsonEqual(members(w, 1, 2), [1, 2, 3]) && jsonEqual(members(w, 1, 3), [3, 4, 5]) && jsonEqual(w.config.switches, ['two-memberships']),
    'n4 and n5 chose b=3 in that slot, and you have a reply.': (at) =>
      [4, 5].every((n) => jsonEqual(syncedVoteTexts(at.world, n, 3), ['1.n1 b=3'])) && answeredAfter(at, 'b=3') !== '',
    'Then n1 crashed.': ({ world: w }) => w.node(1).status === 'crashed',
    'n2 missed the change and became the leader with promises from n2 and n3, a majority of the old members.': (at) =>
      jsonEqual(appliedIndexes(at.world, 2), [0]) &&
      syncedVoteTexts(at.world, 2, 1).length === 0 &&
      at.eventTexts.at(-1)!.startsWith('n2 becomes the leader of ballot 2.n2, with promises from a quorum (n2 and n3).') &&
      at.world.node(1).status === 'crashed',
    'n3 has no vote in slot 3.': (at) =>
      at.eventTexts
        .at(-1)!
        .includes(
          'It adopts {n3 n4 n5} in slot 1 and a=2 in slot 2, because each has the highest ballot reported for its slot (1.n1, from n3).',
        ) && nodeVoteText(at.world, 3, 3) === '',
    'You send c=4 to n2, which will learn the new configuration from slot 1.': 'reasoning',
    'What will n2 propose in slot 3?': 'reasoning',
  },
  violated: {
    'n2 proposes c=4 in slot 3, where b=3 is already chosen, which violates an invariant.': ({ world: w, runner }) =>
      nodeVoteText(w, 2, 3) === '2.n2 c=4' && runner.violation?.invariant === 'I5',
    'Its Phase 1 quorum of n2 and n3 does not overlap with n4 and n5, the quorum that chose b=3.': ({ world: w }) =>
      [4, 5].every((n) => nodeVoteText(w, n, 3) === '1.n1 b=3') && [2, 3].every((n) => !syncedVoteTexts(w, n, 3).includes('1.n1 b=3')),
    'n1 also voted for b=3, but it is not a member in slot 3.': ({ world: w }) =>
      nodeVoteText(w, 1, 3) === '1.n1 b=3' && jsonEqual(members(w, 2, 3), [3, 4, 5]),
    'So no promise told n2 about that entry.': ({ world: w }) => nodeVoteText(w, 3, 3) === '',
    'With every rule enabled, what must n2 do before it may propose in slot 3?': 'reasoning',
  },
  rule: {
    'After n2 applied slot 1, it also asked the new members n4 and n5 for promises.': (at) =>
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
    'n2 proposed that entry again in slot 3 and put c=4 in slot 4.': (at) =>
      chosenEntryText(at.world, 2, 3) === 'b=3' && chosenEntryText(at.world, 2, 4) === 'c=4' && answeredAfter(at, 'c=4') !== '',
  },
};

describe('Membership changes', () => {
  membership.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(membership, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it("does not count n1's own vote in slot 16, as the quiz feedback says", () => {
    const at = simulateToLessonStop(membership, 5);
    const voteCounts = at.records
      .flatMap((r) => r.notes)
      .flatMap((n) => (n.kind === 'count' && n.slot === 16 ? [`n${n.by} ${n.count} of ${n.needed}`] : []));
    expect(voteCounts).toEqual(['n1 0 of 2', 'n2 1 of 2', 'n3 2 of 2']);
    expect(at.world.nodes.filter((n) => isMember(n.node)).map((n) => n.id)).toEqual([2, 3, 4]);
  });

  it('the new members alone choose b=3 in slot 3 before n2 leads', () => {
    const { world } = simulateToLessonStop(membership, 6);
    expect([voters(world, 3, '1.n1 b=3'), findChosenOnDisks(world, 3) !== null]).toEqual([[1, 4, 5], true]);
  });

  it.each([3, 6, 7])('labels no node whose vote has counted as a learner, at step %i', (step) => {
    const { nodes } = buildViewFrame(simulateToLessonStop(membership, step).world, { firstSlot: 1, slots: 4 }, null, '');
    expect(nodes.slice(3).map((n) => n.membership)).toEqual(step === 3 ? ['member'] : ['member', 'member']);
  });
});
