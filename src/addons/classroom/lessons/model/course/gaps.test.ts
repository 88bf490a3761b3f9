// Checks every statement in the lesson "A gap in the log" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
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
  nodeVoteText,
  sessionOf,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const gaps = getBuiltInLesson('gaps');

const NODES = [1, 2, 3, 4, 5];
const voters = (w: World<MultiPaxos>, slot: number, voteText: string): number[] =>
  NODES.filter((n) => syncedVoteTexts(w, n, slot).includes(voteText));
const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);

/** Whether the node has ever proposed an entry in the slot. */
const proposed = (at: LessonStopState, node: number, slot: number): boolean =>
  at.records.some((r) => r.actor === node && r.notes.some((n) => n.kind === 'propose' && n.slot === slot));

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'You have sent n1 five commands at once.': ({ world: w }) => isLeaderWithBallot(w, 1, '1.n1') && w.sessions.length === 5,
    'It has proposed a=1, b=2 and c=3 in slots 1 to 3 without waiting for votes, which is called pipelining.': ({ world: w }) =>
      jsonEqual(
        [1, 2, 3].map((s) => nodeVoteText(w, 1, s)),
        ['1.n1 a=1', '1.n1 b=2', '1.n1 c=3'],
      ) && [1, 2, 3].every((s) => countVotesReceived(w, 1, s) === 0),
    'd=4 and e=5 are queued.': ({ world: w }) =>
      w.node(1).node.commitIndex === 0 && w.node(1).node.queue.length === 2 && nodeVoteText(w, 1, 4) === '' && w.config.window === 3,
    'All four Accept messages for slot 2 are lost, and so is the one for slot 3 to n5.': ({ world: w }) =>
      jsonEqual(listInFlightMessages(w, 'Accept').sort(), ['n1>n2 1', 'n1>n2 3', 'n1>n3 1', 'n1>n3 3', 'n1>n4 1', 'n1>n4 3', 'n1>n5 1']),
    'Which slots will be chosen while slot 2 is still open?': 'reasoning',
  },
  above: {
    'n1 knows that slots 1, 3 and 4 are chosen.': ({ world: w }) =>
      jsonEqual(
        [1, 3, 4].map((s) => chosenEntryText(w, 1, s)),
        ['a=1', 'c=3', 'd=4'],
      ) && !nodeKnowsSlotChosen(w, 1, 2),
    'In slot 2 it has only its own vote.': ({ world: w }) =>
      countVotesReceived(w, 1, 2) === 1 && jsonEqual(syncedVoteTexts(w, 1, 2), ['1.n1 b=2']),
    'Among the chosen entries, slot 2 is a gap.': ({ world: w }) => findChosenOnDisks(w, 2) === null && findChosenOnDisks(w, 3) !== null,
    'So you have a reply to a=1, while the replies to c=3 and d=4 wait for slot 2.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1), [1]) &&
      jsonEqual(
        w.sessions.map((s) => s.acknowledged),
        [1, 0, 0, 0, 0],
      ) &&
      [3, 4].every((s) => findChosenOnDisks(w, s) !== null),
    'A majority has voted in slot 4, the highest slot so far.': ({ world: w }) =>
      voters(w, 4, '1.n1 d=4').length >= 3 && everyNode(w, (n) => nodeVoteText(w, n, 5) === ''),
    'What is n1’s commit index?': ({ world: w }) => w.node(1).node.commitIndex === 1,
  },
  gap: {
    'n1 resent its Accept for slot 2 and then applied slots 2, 3 and 4 together.': (at) =>
      hasEventText(at, /^n1 resends its Accept for slot 2 to n2, n3, n4 and n5, which have not replied\.$/) &&
      hasEventText(at, /^n1 now knows that b=2 is chosen in slot 2.* It applies slots 2–4 and replies to you\. It proposes e=5 in slot 5/),
    'n2, n3 and n4 have such votes in all four slots.': ({ world: w }) =>
      [2, 3, 4].every((n) => [1, 2, 3, 4].every((s) => nodeVoteText(w, n, s).startsWith('1.n1'))) &&
      jsonEqual(appliedIndexes(w, 2, 3, 4), [4, 4, 4]),
    'n5 has no vote in slot 3, so its log has a gap there.': ({ world: w }) =>
      nodeVoteText(w, 5, 3) === '' &&
      [1, 2, 4].every((s) => nodeVoteText(w, 5, s).startsWith('1.n1')) &&
      jsonEqual(appliedIndexes(w, 5), [2]) &&
      nodeKnowsSlotChosen(w, 5, 4) &&
      !nodeKnowsSlotChosen(w, 5, 3) &&
      w.node(5).node.log.floor === 0,
    'n1 needs no more votes in slot 3.': ({ world: w }) => nodeKnowsSlotChosen(w, 1, 3) && !w.node(1).node.leadership!.proposals.has(3),
    'How will n5 get c=3?': 'reasoning',
  },
  copied: {
    'n5 asked n1 for the chosen entries from slot 3 on, and received c=3, d=4 and e=5.': (at) =>
      hasEventText(at, /^n5 is behind, so it asks n1 for the chosen entr(y|ies) in slots? 3/) &&
      hasEventText(at, /^n1 sends n5 the chosen entries in slots 3–5/) &&
      jsonEqual(
        [3, 4, 5].map((s) => chosenEntryText(at.world, 5, s)),
        ['c=3', 'd=4', 'e=5'],
      ) &&
      nodeVoteText(at.world, 5, 3) === '',
    'n1 closed its gap by resending Accept, and n5 closed its gap by copying.': (at) =>
      jsonEqual(appliedIndexes(at.world, ...NODES), [5, 5, 5, 5, 5]) &&
      hasEventText(at, /^n5 learns from n1 that slots 3 and 5 are chosen/),
    'If n1 had already truncated slot 3, it would have sent n5 a checkpoint instead.': 'reasoning',
    'Slots 6 to 8 are free.': ({ world: w }) => everyNode(w, (n) => [6, 7, 8].every((s) => nodeVoteText(w, n, s) === '')),
    'What happens if a client wants its next command in slot 9?': 'reasoning',
  },
  pair: {
    'n1’s links to n2, n3 and n4 are now down, so only n5 receives its messages.': ({ world: w }) =>
      [2, 3, 4].every((n) => w.isCut(1, n)) && !w.isCut(1, 5),
    'You have sent f=6, and n1 has proposed it in slot 6.': ({ world: w }) => nodeVoteText(w, 1, 6) === '1.n1 f=6',
    'n1 and n5 have voted for it, but three votes are needed.': ({ world: w }) =>
      jsonEqual(voters(w, 6, '1.n1 f=6'), [1, 5]) && everyNode(w, (n) => n === 1 || n === 5 || nodeVoteText(w, n, 6) === ''),
    'Now the link from n1 to n5 fails, and the link to n2 recovers.': 'reasoning',
    'You send g=7.': 'reasoning',
    'What does n1 do with it?': 'reasoning',
  },
  pairs: {
    'Slot 6 has votes from n1 and n5, and slot 7 has votes from n1 and n2, all in ballot 1.n1.': ({ world: w }) =>
      jsonEqual(voters(w, 6, '1.n1 f=6'), [1, 5]) &&
      jsonEqual(voters(w, 7, '1.n1 g=7'), [1, 2]) &&
      [3, 4].every((n) => [6, 7].every((s) => nodeVoteText(w, n, s) === '')),
    'Neither entry is chosen, but neither is lost: a third vote in 1.n1 would choose it, and a later leader may find the existing votes.':
      ({ world: w }) => [6, 7].every((s) => findChosenOnDisks(w, s) === null),
    'n1 crashes.': 'reasoning',
    'n3 starts an election with 2.n3 and gets promises from n2 and n4, but not from n5.': 'reasoning',
    'What will n3 propose in slots 6 and 7?': 'reasoning',
  },
  filled: {
    'n3 is the leader with ballot 2.n3, promised by n2, n3 and n4.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      at.eventTexts.at(-1)!.startsWith('n3 becomes the leader of ballot 2.n3, with promises from a quorum (n2, n3 and n4).'),
    'The reported votes have a gap at slot 6, so it proposes a no-op there and g=7 in slot 7.': ({ world: w }) =>
      nodeVoteText(w, 3, 6) === '2.n3 ∅' &&
      nodeVoteText(w, 3, 7) === '2.n3 g=7' &&
      listInFlightMessages(w, 'Accept').filter((f) => f.startsWith('n3')).length === 8,
    'n3 does not know that n1 and n5 voted for f=6.': ({ world: w }) =>
      jsonEqual(voters(w, 6, '1.n1 f=6'), [1, 5]) && !w.node(3).node.leadership!.reported.has(6),
    'This is safe, because n2, n3 and n4 have promised not to vote in 1.n1, so a third vote in that ballot is impossible.': ({
      world: w,
    }) => findChosenOnDisks(w, 6) === null && [2, 3, 4].every((n) => promised(w, n) === '2.n3'),
    'n3 also crashes, after its Accepts reach only n4.': 'reasoning',
    'n5 starts an election with 3.n5 and gets promises from n2 and n4.': 'reasoning',
    'In slot 6, n5 has voted in 1.n1 for f=6, and n4 in 2.n3 for n3’s entry.': ({ world: w }) => nodeVoteText(w, 5, 6) === '1.n1 f=6',
    'What must n5 propose there?': 'reasoning',
  },
  highest: {
    'n5 is the leader with ballot 3.n5.': ({ world: w }) => isLeaderWithBallot(w, 5, '3.n5'),
    'In each slot it adopted the reported entry with the highest ballot, even against its own vote for f=6 in slot 6.': (at) =>
      jsonEqual(syncedVoteTexts(at.world, 4, 6), ['2.n3 ∅']) &&
      jsonEqual(syncedVoteTexts(at.world, 4, 7), ['2.n3 g=7']) &&
      at.eventTexts
        .at(-1)!
        .includes(
          'It adopts a no-op in slot 6 and g=7 in slot 7, because each has the highest ballot reported for its slot (2.n3, from n4).',
        ) &&
      jsonEqual(syncedVoteTexts(at.world, 5, 6), ['1.n1 f=6']),
    'In slot 7, n1, n2 and n4 had all voted for g=7, yet it was not chosen.': ({ world: w }) =>
      [1, 2, 4].every((n) => syncedVoteTexts(w, n, 7).length === 1) && findChosenOnDisks(w, 7) === null,
    'n1 and n2 voted in 1.n1, while n4 voted in 2.n3.': ({ world: w }) =>
      jsonEqual(voters(w, 7, '1.n1 g=7'), [1, 2]) && jsonEqual(voters(w, 7, '2.n3 g=7'), [4]),
    'Suppose n3’s two Accepts to n4 had been lost as well.': 'reasoning',
    'What would n5 have proposed in slot 6?': 'reasoning',
  },
  whole: {
    'The no-op is chosen in slot 6 and g=7 in slot 7.': ({ world: w }) =>
      voters(w, 6, '3.n5 ∅').length >= 3 &&
      voters(w, 7, '3.n5 g=7').length >= 3 &&
      chosenEntryText(w, 1, 6) === '∅' &&
      chosenEntryText(w, 1, 7) === 'g=7',
    'Your retry of g=7 got an immediate reply, because the command had already taken effect.': (at) =>
      hasEventText(at, /whether f=6 took effect\. The request \(you#2\) is retried at n2\.$/) &&
      hasEventText(at, /whether g=7 took effect\. The request \(you\/2#2\) is retried at n2\./) &&
      hasEventText(at, /^n2 has already applied you\/2#2, so it resends the stored reply\.$/),
    'f=6 had not, so its retry is now chosen in slot 8.': ({ world: w }) =>
      chosenEntryText(w, 5, 8) === 'f=6' && w.sessions.every((s) => s.state === 'idle'),
    'The two commands were outstanding together, so each has its own session, and g=7 does not make f=6 a duplicate.': (at) =>
      sessionOf(at, 'f=6') !== sessionOf(at, 'g=7'),
    'In one slot, n1 and n2 last voted for a in 1.n1, n3 and n5 for b in 2.n3, and n4 for a in 3.n4.': 'reasoning',
  },
};

describe('A gap in the log', () => {
  gaps.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(gaps, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('puts each command in the slot that the quiz feedback names', () => {
    const at = simulateToLessonStop(gaps, gaps.stops.length - 1);
    const log = [1, 2, 3, 4, 5, 6, 7, 8].map((s) => chosenEntryText(at.world, 1, s));
    expect(log).toEqual(['a=1', 'b=2', 'c=3', 'd=4', 'e=5', '∅', 'g=7', 'f=6']);
    expect([1, 2, 3, 4, 5, 6, 7].every((s) => proposed(at, 1, s))).toBe(true);
    expect(new Set(at.world.nodes.map((n) => n.node.machine.digest())).size).toBe(1);
  });

  it('n3 loses its own votes in the crash, so only n4 has votes in 2.n3', () => {
    const { world } = simulateToLessonStop(gaps, 7);
    expect([syncedVoteTexts(world, 3, 6), syncedVoteTexts(world, 3, 7)]).toEqual([[], []]);
  });
});
