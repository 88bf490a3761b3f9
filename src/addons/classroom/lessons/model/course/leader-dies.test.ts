// Checks every statement in the lesson "The leader dies" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import { formatEntry } from '../../../../../consensus/entry.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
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
  sessionOf,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonClaimCheck } from '../testing.ts';

const leaderDies = getBuiltInLesson('leader-dies');

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 is the leader with ballot 1.n1.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1'),
    'Slots 1 to 3 are chosen, and every node has applied them.': ({ world: w }) =>
      everyNode(w, (n) => jsonEqual(appliedIndexes(w, n), [3]) && [1, 2, 3].every((s) => nodeKnowsSlotChosen(w, n, s))),
    'n1 proposes x=4 in slot 4, y=5 in slot 5 and z=6 in slot 6.': ({ world: w, records }) =>
      jsonEqual(
        [4, 5, 6].map((s) => nodeVoteText(w, 1, s)),
        ['1.n1 x=4', '1.n1 y=5', '1.n1 z=6'],
      ) && records.flatMap((r) => r.sent).filter((f) => f.message.type === 'Accept' && f.message.slot >= 4).length === 12,
    'Slot 4 will reach n2 and n4, slot 6 will reach only n4, and slot 5 will reach no other node.': ({ world: w, records }) =>
      jsonEqual(listInFlightMessages(w, 'Accept').sort(), ['n1>n2 4', 'n1>n4 4', 'n1>n4 6']) &&
      records.filter((r) => r.worldNotes.some((n) => n.kind === 'dropped')).length === 9,
    'n1 also votes in all three slots.': ({ world: w }) => [4, 5, 6].every((s) => nodeVoteText(w, 1, s) !== ''),
  },
  'chosen-unknown': {
    'n1, n2 and n4 have fsynced their votes for x=4 in slot 4, all in ballot 1.n1.': ({ world: w }) =>
      [1, 2, 4].every((n) => jsonEqual(syncedVoteTexts(w, n, 4), ['1.n1 x=4'])),
    'So x=4 is chosen, as the log’s “Chosen” row shows.': ({ world: w }) =>
      formatEntry(findChosenOnDisks(w, 4)!.entry) === 'x=4' &&
      !everyNode(w, (n) => nodeKnowsSlotChosen(w, n, 4)) &&
      [1, 2, 3, 4, 5].every((n) => !nodeKnowsSlotChosen(w, n, 4)),
    'No node knows this yet, because the Accepted messages from n2 and n4 are still in flight.': ({ world: w }) =>
      jsonEqual(
        listInFlightMessages(w, 'Accepted')
          .filter((f) => f.endsWith(' 4'))
          .sort(),
        ['n2>n1 4', 'n4>n1 4'],
      ) && countVotesReceived(w, 1, 4) === 1,
    'Slot 6 has two votes, from n1 and n4.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3, 4, 5].filter((n) => nodeVoteText(w, n, 6) !== ''),
        [1, 4],
      ) && findChosenOnDisks(w, 6) === null,
    'Slot 5 has only n1’s vote, and is a gap in n4’s log.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3, 4, 5].filter((n) => nodeVoteText(w, n, 5) !== ''),
        [1],
      ) && w.node(4).node.log.last() > 5,
    'n1 is about to crash, before any of these messages arrive.': 'reasoning',
  },
  crash: {
    'n1 has crashed, and the three Accepted messages to it are lost.': ({ world: w }) =>
      w.node(1).status === 'crashed' && listInFlightMessages(w, 'Accepted').length === 0,
    'Its memory is gone, but its fsynced votes in slots 4 to 6 remain on disk.': ({ world: w }) =>
      [4, 5, 6].every((s) => syncedVoteTexts(w, 1, s).length === 1),
    'You have no reply to x=4, y=5 or z=6, so their outcome is unknown.': ({ world: w }) =>
      jsonEqual(
        w.sessions.map((s) => s.state),
        ['waiting', 'waiting', 'waiting'],
      ),
    'n2, n3, n4 and n5 have not noticed the crash yet.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => isNodeUp(w, n) && w.node(n).node.role === 'follower' && w.node(n).node.leader === 1),
  },
  candidate: {
    'n3’s election timeout has expired without a message from the leader.': (at) =>
      hasEventText(at, /^n3 starts an election with ballot 2\.n3, because it has not heard from a leader/),
    'It starts an election with ballot 2.n3, one round above the highest that it has seen.': ({ world: w }) =>
      w.node(3).node.role === 'candidate' && formatBallot(w.node(3).node.ballot) === '2.n3',
    'It has no votes in slots 4 to 6.': ({ world: w }) => [4, 5, 6].every((s) => nodeVoteText(w, 3, s) === ''),
    'n3 sends Prepare only after its own promise for 2.n3 is fsynced.': ({ world: w }) =>
      w.node(3).disk.sync !== null &&
      listInFlightMessages(w, 'Prepare').length === 0 &&
      w
        .node(3)
        .disk.held.flatMap((h) => h.sends)
        .filter((o) => o.message.type === 'Prepare').length === 4,
    'The Prepare asks about every slot from 4 on, so one Phase 1 covers all open and future slots.': ({ world: w }) =>
      w.node(3).node.candidacy!.firstSlot === 4,
    'n3 needs promises for 2.n3 from three of the five nodes, including itself.': ({ world: w }) => w.nodes.length === 5,
  },
  promises: {
    'n4’s promise for 2.n3 has arrived.': ({ world: w }) => jsonEqual([...w.node(3).node.candidacy!.promises.keys()].sort(), [3, 4]),
    'It reports votes for x=4 in slot 4 and z=6 in slot 6, both in ballot 1.n1.': ({ world: w }) =>
      formatBallot(w.node(4).node.promised) === '2.n3' &&
      jsonEqual(
        w
          .node(3)
          .node.candidacy!.promises.get(4)!
          .votes.map((v) => `${v.slot} ${formatBallot(v.ballot)} ${formatEntry(v.entry)}`),
        ['4 1.n1 x=4', '6 1.n1 z=6'],
      ),
    'Including its own, n3 has two of the three promises that it needs.': ({ world: w }) =>
      w.node(3).node.candidacy!.promises.get(3)!.votes.length === 0,
    'Two more are in flight: n2 reports a vote for x=4 in slot 4, and n5 reports no votes.': ({ world: w }) => {
      const reports = w
        .flights()
        .flatMap((f) =>
          f.message.type === 'Promise' ? [`n${f.from} ${f.message.votes.map((v) => `${v.slot} ${formatEntry(v.entry)}`).join()}`] : [],
        );
      return jsonEqual(reports.sort(), ['n2 4 x=4', 'n5 ']);
    },
    'Only the crashed n1 has voted in slot 5.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => nodeVoteText(w, n, 5) === '' && syncedVoteTexts(w, n, 5).length === 0) &&
      jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=5']) &&
      w.node(1).status === 'crashed',
    'n3 becomes the leader when n2’s promise arrives.': ({ world: w }) =>
      w.flights().find((f) => f.message.type === 'Promise' && f.from === 2)!.endsAt <
      w.flights().find((f) => f.message.type === 'Promise' && f.from === 5)!.endsAt,
    'What will it propose in slot 5?': 'reasoning',
  },
  leads: {
    'n3 is the leader with ballot 2.n3, promised by n2, n3 and n4.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      at.eventTexts.at(-1)!.startsWith('n3 becomes the leader of ballot 2.n3, with promises from a quorum (n2, n3 and n4).'),
    'In slots 4 and 6 it adopts the reported entry with the highest ballot, so it proposes x=4 and z=6 again.': (at) =>
      jsonEqual([...at.world.node(3).node.leadership!.reported.keys()].sort(), [4, 6]) &&
      jsonEqual([...at.world.node(3).node.leadership!.proposals.keys()], [4, 5, 6]) &&
      at.eventTexts
        .at(-1)!
        .includes('It adopts x=4 in slot 4 and z=6 in slot 6, because each has the highest ballot reported for its slot (1.n1).'),
    'No vote was reported in slot 5, so no entry is chosen there, and none can be chosen in 1.n1 any more.': ({ world: w }) =>
      findChosenOnDisks(w, 5) === null &&
      !w.node(3).node.leadership!.reported.has(5) &&
      [2, 3, 4].every((n) => formatBallot(w.node(n).node.promised) === '2.n3'),
    'n3 fills the gap with a no-op, an entry that has no effect.': ({ world: w }) => nodeVoteText(w, 3, 5) === '2.n3 ∅',
    'Only n1 and n4 had actually voted for z=6.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 4, 5].filter((n) => nodeVoteText(w, n, 6) !== ''),
        [1, 4],
      ),
    'Why does n3 not use slot 6 for another command?': 'reasoning',
  },
  gap: {
    'Slot 5 reaches a quorum first, so n3 knows that the no-op is chosen in 2.n3.': ({ world: w }) =>
      chosenEntryText(w, 3, 5) === '∅' && formatBallot(findChosenOnDisks(w, 5)!.ballot) === '2.n3' && !nodeKnowsSlotChosen(w, 3, 6),
    'In slot 4, n3 has counted only two votes so far.': ({ world: w }) =>
      !nodeKnowsSlotChosen(w, 3, 4) && countVotesReceived(w, 3, 4) === 2,
    'Among the entries that it knows to be chosen, slot 4 is a gap.': ({ world: w }) => jsonEqual(appliedIndexes(w, 3), [3]),
    'When may n3 apply the entry in slot 5?': 'reasoning',
  },
  applied: {
    'n3 has applied slots 4 to 6 in order: x=4, a no-op and z=6.': ({ world: w }) =>
      jsonEqual(
        [4, 5, 6].map((s) => chosenEntryText(w, 3, s)),
        ['x=4', '∅', 'z=6'],
      ) && jsonEqual(appliedIndexes(w, 3), [6]),
    'x=4 was chosen before the crash and survived, because the two quorums overlap and its votes were reported to n3.': ({ world: w }) =>
      ['1.n1 x=4', '2.n3 x=4'].every((v) => [1, 2, 3, 4, 5].filter((n) => syncedVoteTexts(w, n, 4).includes(v)).length >= 3),
    'z=6 was one vote short when n1 crashed, so it was not chosen then.': ({ world: w }) =>
      [1, 2, 3, 4, 5].filter((n) => syncedVoteTexts(w, n, 6).includes('1.n1 z=6')).length === 2,
    'It became chosen only now, after n3 found a vote for it and proposed it again.': ({ world: w }) => chosenEntryText(w, 3, 6) === 'z=6',
    'You still have no replies, because your requests went to the crashed n1.': ({ world: w }) =>
      w.node(1).status === 'crashed' && w.sessions.every((s) => s.state === 'waiting'),
    'You sent three at once, so each has its own session.': ({ world: w }) => w.sessions.length === 3,
    'After 400 ms without a reply, you retry all three requests with their original sequence numbers.': ({ world: w }) =>
      w.config.clientTimeoutMicros === 400_000,
  },
  retry: {
    'Your retries went to n2.': ({ records }) =>
      records.flatMap((r) => r.worldNotes).filter((n) => n.kind === 'invoke' && n.attempt === 2 && n.to === 2).length === 3,
    'It had already applied x=4 and z=6, so it returned the stored results.': (at) =>
      at.eventTexts.filter((t) => /^n2 has already applied you.*, so it resends the stored reply\.$/.test(t)).length === 2,
    'y=5 had not taken effect, so n3 proposed it in slot 7, where it is now chosen.': (at) =>
      hasEventText(at, /^n2 receives you\/2#2 but is not the leader, so it redirects you to n3\.$/) &&
      chosenEntryText(at.world, 3, 7) === 'y=5' &&
      at.world.sessions.every((s) => s.state === 'idle'),
    'It did not count as a duplicate, because z=6 belongs to another session.': (at) => sessionOf(at, 'y=5') !== sessionOf(at, 'z=6'),
    'n1 will restart with a vote for y=5 in slot 5 on its disk.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=5']),
    'What will slot 5 hold on n1 in the end?': 'reasoning',
  },
  back: {
    'n1 recovered from its disk, received a heartbeat from n3, and now follows ballot 2.n3.': (at) =>
      hasEventText(at, /^n1 restarts and replays .* It has promised ballot 1\.n1 and knows that the log is chosen up to slot 3\./) &&
      at.world.node(1).node.leader === 3 &&
      formatBallot(at.world.node(1).node.leaderBallot) === '2.n3' &&
      at.world.node(1).node.role === 'follower',
    'Its last promise is still 1.n1, because a heartbeat does not ask for a promise.': ({ world: w }) =>
      formatBallot(w.node(1).node.promised) === '1.n1',
    'n3 told it that all slots up to 7 are chosen.': (at) =>
      hasEventText(at, /^n1 is behind, so it asks n3 for the chosen entries in slots 4–7\./),
    'n1’s own votes in slots 4 to 6 are from the older ballot 1.n1 and may be outdated, so it copied the chosen entries from n3.': ({
      world: w,
    }) =>
      [4, 5, 6].every((s) => nodeVoteText(w, 1, s).startsWith('1.n1')) &&
      jsonEqual(
        [4, 5, 6, 7].map((s) => chosenEntryText(w, 1, s)),
        ['x=4', '∅', 'z=6', 'y=5'],
      ),
    'Suppose n3 had ignored the old votes and proposed new commands in slots 4, 5 and 6.': 'reasoning',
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
