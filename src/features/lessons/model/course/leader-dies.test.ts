// Checks every statement in the lesson "The leader dies" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../protocols/common/ballot.ts';
import { formatEntry } from '../../../../protocols/common/entry.ts';
import { findChosenByQuorum } from '../../../../core/scenario/ground-truth.ts';
import { getCourseLesson } from '../index.ts';
import {
  everyNode,
  appliedIndexes,
  countVotesReceived,
  chosenEntryText,
  listInFlightMessages,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  syncedVoteTexts,
  hasEventText,
  isNodeUp,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';

const leaderDies = getCourseLesson('leader-dies');

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 leads ballot 1.n1.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1'),
    'Slots 1 to 3 are chosen, and every node has applied them.': ({ world: w }) =>
      everyNode(w, (n) => jsonEqual(appliedIndexes(w, n), [3]) && [1, 2, 3].every((s) => nodeKnowsSlotChosen(w, n, s))),
    'n1 proposes x=4 in slot 4, y=5 in slot 5 and z=6 in slot 6.': ({ world: w, records }) =>
      jsonEqual(
        [4, 5, 6].map((s) => nodeVoteText(w, 1, s)),
        ['1.n1 x=4', '1.n1 y=5', '1.n1 z=6'],
      ) && records.flatMap((r) => r.sent).filter((f) => f.message.type === 'Accept' && f.message.slot >= 4).length === 12,
    'Those for slot 4 will reach n2 and n4, one for slot 6 will reach n4, and none for slot 5 will reach anybody.': ({
      world: w,
      records,
    }) =>
      jsonEqual(listInFlightMessages(w, 'Accept').sort(), ['n1>n2 4', 'n1>n4 4', 'n1>n4 6']) &&
      records.filter((r) => r.worldNotes.some((n) => n.kind === 'dropped')).length === 9,
    'n1 votes in all three slots as well.': ({ world: w }) => [4, 5, 6].every((s) => nodeVoteText(w, 1, s) !== ''),
  },
  'chosen-unknown': {
    'The votes of n1, n2 and n4 for x=4 in slot 4 are synced, all in ballot 1.n1.': ({ world: w }) =>
      [1, 2, 4].every((n) => jsonEqual(syncedVoteTexts(w, n, 4), ['1.n1 x=4'])),
    'So x=4 is chosen, for good: see the row In fact.': ({ world: w }) =>
      formatEntry(findChosenByQuorum(w, 4)!.entry) === 'x=4' &&
      !everyNode(w, (n) => nodeKnowsSlotChosen(w, n, 4)) &&
      [1, 2, 3, 4, 5].every((n) => !nodeKnowsSlotChosen(w, n, 4)),
    'No node knows it yet: the Accepted of n2 and of n4 are on their way.': ({ world: w }) =>
      jsonEqual(
        listInFlightMessages(w, 'Accepted')
          .filter((f) => f.endsWith(' 4'))
          .sort(),
        ['n2>n1 4', 'n4>n1 4'],
      ) && countVotesReceived(w, 1, 4) === 1,
    'Slot 6 has two votes, of n1 and n4.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3, 4, 5].filter((n) => nodeVoteText(w, n, 6) !== ''),
        [1, 4],
      ) && findChosenByQuorum(w, 6) === null,
    'Slot 5 has one, of n1; n4’s row marks it as a gap, because n4 has voted above it.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3, 4, 5].filter((n) => nodeVoteText(w, n, 5) !== ''),
        [1],
      ) && w.node(4).node.log.last() > 5,
    'n1 is about to crash, before any of these answers arrives.': 'reasoning',
  },
  crash: {
    'n1 is down, and the three Accepted on their way to it are lost.': ({ world: w }) =>
      w.node(1).status === 'crashed' && listInFlightMessages(w, 'Accepted').length === 0,
    'Its memory is gone; its disk keeps its votes in slots 4 to 6, which were synced.': ({ world: w }) =>
      [4, 5, 6].every((s) => syncedVoteTexts(w, 1, s).length === 1),
    'You have no answer to x=4, y=5 and z=6: their outcome is unknown.': ({ world: w }) =>
      jsonEqual(
        w.sessions.map((s) => s.state),
        ['waiting', 'waiting', 'waiting'],
      ),
    'n2, n3, n4 and n5 have not noticed yet.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => isNodeUp(w, n) && w.node(n).node.role === 'follower' && w.node(n).node.leader === 1),
  },
  candidate: {
    'n3 has heard no leader for a whole time-out.': (at) =>
      hasEventText(at, /^n3 starts an election with ballot 2\.n3, because it has not heard from a leader/),
    'It starts an election with ballot 2.n3, one round above the highest that it has met.': ({ world: w }) =>
      w.node(3).node.role === 'candidate' && formatBallot(w.node(3).node.ballot) === '2.n3',
    'It has no vote in slots 4 to 6.': ({ world: w }) => [4, 5, 6].every((s) => nodeVoteText(w, 3, s) === ''),
    'Its Prepare waits until its own promise of 2.n3 is synced.': ({ world: w }) =>
      w.node(3).disk.sync !== null &&
      listInFlightMessages(w, 'Prepare').length === 0 &&
      w
        .node(3)
        .disk.held.flatMap((h) => h.sends)
        .filter((o) => o.message.type === 'Prepare').length === 4,
    'Otherwise n3 could crash, forget it, and use the same ballot again.': 'reasoning',
    'It asks about every slot from 4 on: one Phase 1 for all open slots and all later ones.': ({ world: w }) =>
      w.node(3).node.candidacy!.firstSlot === 4,
    'n3 needs promises of 2.n3 from three of the five, its own among them.': ({ world: w }) => w.nodes.length === 5,
  },
  promises: {
    'n4’s promise of 2.n3 has arrived.': ({ world: w }) => jsonEqual([...w.node(3).node.candidacy!.promises.keys()].sort(), [3, 4]),
    'It says that n4 will never vote below 2.n3 again, and that it has voted for x=4 in slot 4 and for z=6 in slot 6, both in 1.n1.': ({
      world: w,
    }) =>
      formatBallot(w.node(4).node.promised) === '2.n3' &&
      jsonEqual(
        w
          .node(3)
          .node.candidacy!.promises.get(4)!
          .votes.map((v) => `${v.slot} ${formatBallot(v.ballot)} ${formatEntry(v.entry)}`),
        ['4 1.n1 x=4', '6 1.n1 z=6'],
      ),
    'With its own promise, n3 has two of the three that it needs.': ({ world: w }) =>
      w.node(3).node.candidacy!.promises.get(3)!.votes.length === 0,
    'Those of n2 and n5 are on their way: n2 reports a vote for x=4 in slot 4, n5 reports none.': ({ world: w }) => {
      const reports = w
        .flights()
        .flatMap((f) =>
          f.message.type === 'Promise' ? [`n${f.from} ${f.message.votes.map((v) => `${v.slot} ${formatEntry(v.entry)}`).join()}`] : [],
        );
      return jsonEqual(reports.sort(), ['n2 4 x=4', 'n5 ']);
    },
    'In slot 5 only n1 has voted, and n1 is down.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => nodeVoteText(w, n, 5) === '' && syncedVoteTexts(w, n, 5).length === 0) &&
      jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=5']) &&
      w.node(1).status === 'crashed',
    'Once n2’s promise arrives, n3 leads.': ({ world: w }) =>
      w.flights().find((f) => f.message.type === 'Promise' && f.from === 2)!.endsAt <
      w.flights().find((f) => f.message.type === 'Promise' && f.from === 5)!.endsAt,
    'What will it propose in slot 5?': 'reasoning',
  },
  leads: {
    'n3 leads 2.n3: n2, n3 and n4 have promised it, a quorum.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      at.eventTexts.at(-1)!.startsWith('n3 becomes the leader of ballot 2.n3, with promises from a quorum (n2, n3 and n4).'),
    'In slots 4 and 6 it adopts the entry of the highest ballot reported, and proposes it in its own: x=4 and z=6.': (at) =>
      jsonEqual([...at.world.node(3).node.leadership!.reported.keys()].sort(), [4, 6]) &&
      jsonEqual([...at.world.node(3).node.leadership!.proposals.keys()], [4, 5, 6]) &&
      at.eventTexts
        .at(-1)!
        .includes('It adopts x=4 in slot 4 and z=6 in slot 6, because each has the highest ballot reported for its slot (1.n1).'),
    'Either may have been chosen, and n3 cannot tell.': 'reasoning',
    'In slot 5 no vote was reported: so nothing is chosen there, and in 1.n1 nothing can be any more.': ({ world: w }) =>
      findChosenByQuorum(w, 5) === null &&
      !w.node(3).node.leadership!.reported.has(5) &&
      [2, 3, 4].every((n) => formatBallot(w.node(n).node.promised) === '2.n3'),
    'n3 fills the gap with a no-op.': ({ world: w }) => nodeVoteText(w, 3, 5) === '2.n3 ∅',
    'In fact only n1 and n4 had voted for z=6.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 4, 5].filter((n) => nodeVoteText(w, n, 6) !== ''),
        [1, 4],
      ),
    'Why does n3 not put another command in slot 6?': 'reasoning',
  },
  gap: {
    'The votes come in as the network brings them, and slot 5 has its quorum first: n3 knows that the no-op is chosen there, in 2.n3.': ({
      world: w,
    }) => chosenEntryText(w, 3, 5) === '∅' && formatBallot(findChosenByQuorum(w, 5)!.ballot) === '2.n3' && !nodeKnowsSlotChosen(w, 3, 6),
    'In slot 4 it has counted two votes, and does not know that yet.': ({ world: w }) =>
      !nodeKnowsSlotChosen(w, 3, 4) && countVotesReceived(w, 3, 4) === 2,
    'So for n3 there is a gap at slot 4.': ({ world: w }) => jsonEqual(appliedIndexes(w, 3), [3]),
    'May n3 already apply slot 5?': 'reasoning',
  },
  applied: {
    'n3 has applied slots 4 to 6 in order: x=4, a no-op, z=6.': ({ world: w }) =>
      jsonEqual(
        [4, 5, 6].map((s) => chosenEntryText(w, 3, s)),
        ['x=4', '∅', 'z=6'],
      ) && jsonEqual(appliedIndexes(w, 3), [6]),
    'x=4 had been chosen, and still is: two majorities share a node, and that node reported it to n3.': ({ world: w }) =>
      ['1.n1 x=4', '2.n3 x=4'].every((v) => [1, 2, 3, 4, 5].filter((n) => syncedVoteTexts(w, n, 4).includes(v)).length >= 3),
    'z=6 had one vote too few when n1 died.': ({ world: w }) =>
      [1, 2, 3, 4, 5].filter((n) => syncedVoteTexts(w, n, 6).includes('1.n1 z=6')).length === 2,
    'n3 found one of its votes, and so it was chosen after all.': ({ world: w }) => chosenEntryText(w, 3, 6) === 'z=6',
    'You still have no answer: n1 had your requests, and is dead.': ({ world: w }) =>
      w.node(1).status === 'crashed' && w.sessions.every((s) => s.state === 'waiting'),

    'After 400 ms without an answer you send all three requests again, each under its old number.': ({ world: w }) =>
      w.config.clientTimeoutMicros === 400_000,
  },
  retry: {
    'Your requests went to n2.': ({ records }) =>
      records.flatMap((r) => r.worldNotes).filter((n) => n.kind === 'invoke' && n.attempt === 2 && n.to === 2).length === 3,
    'It had applied x=4 and z=6: their numbers were in its session table, and it gave the old answers.': (at) =>
      at.eventTexts.filter((t) => /^n2 has already applied you.*, so it resends the stored reply\.$/.test(t)).length === 2,
    'y=5 had not taken effect: n3 proposed it in slot 7, where it is now chosen.': (at) =>
      hasEventText(at, /^n2 receives you\/2#2 but is not the leader, so it redirects you to n3\.$/) &&
      chosenEntryText(at.world, 3, 7) === 'y=5' &&
      at.world.sessions.every((s) => s.state === 'idle'),
    'n1 will come back.': 'reasoning',
    'On its disk is a synced vote for y=5 in slot 5.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=5']),
    'What will slot 5 hold on n1?': 'reasoning',
  },
  back: {
    'n1 restarted from its disk, heard n3, and follows 2.n3.': (at) =>
      hasEventText(at, /^n1 restarts and replays .* It has promised ballot 1\.n1 and knows that the log is chosen up to slot 3\./) &&
      at.world.node(1).node.leader === 3 &&
      formatBallot(at.world.node(1).node.leaderBallot) === '2.n3' &&
      at.world.node(1).node.role === 'follower',
    'Its card still shows 1.n1, the last ballot that it promised: a heartbeat asks for no promise.': ({ world: w }) =>
      formatBallot(w.node(1).node.promised) === '1.n1',
    'n3 told it that everything up to slot 7 is chosen.': (at) =>
      hasEventText(at, /^n1 is behind, so it asks n3 for the chosen entries in slots 4–7\./),
    'n1’s own votes in slots 4 to 6 are of 1.n1, not of 2.n3, and prove nothing: so it copied the entries from n3.': ({ world: w }) =>
      [4, 5, 6].every((s) => nodeVoteText(w, 1, s).startsWith('1.n1')) &&
      jsonEqual(
        [4, 5, 6, 7].map((s) => chosenEntryText(w, 1, s)),
        ['x=4', '∅', 'z=6', 'y=5'],
      ),
    'Suppose n3 had ignored the reports and put new commands in slots 4, 5 and 6.': 'reasoning',
  },
};

describe('The leader dies', () => {
  leaderDies.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(leaderDies, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('ends with five equal logs in which each command took effect once', () => {
    const { world } = simulateToLessonStop(leaderDies, leaderDies.stops.length - 1);
    const first = world.node(1).node;
    for (const { node } of world.nodes) {
      expect([node.appliedIndex, node.machine.digest()]).toEqual([7, first.machine.digest()]);
      expect(node.machine.contents()).toEqual([
        ['x', '4', 2],
        ['y', '5', 2],
        ['z', '6', 2],
      ]);
    }
  });

  it('n1 would have learned the outcome within 10 ms, as the quiz feedback says', () => {
    const { world } = simulateToLessonStop(leaderDies, 1);
    const remainingDelays = world
      .flights()
      .filter((f) => f.message.type === 'Accepted' && f.message.slot === 4)
      .map((f) => f.arrivesAt - world.now);
    expect(remainingDelays).toHaveLength(2);
    expect(Math.max(...remainingDelays)).toBeLessThan(10_000);
  });
});
