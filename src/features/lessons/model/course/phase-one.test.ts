// Checks every statement in the lesson "Why Phase 1 is paid once" against the simulation.
import { describe, expect, it } from 'vitest';
import { compareBallots, formatBallot } from '../../../../protocols/common/ballot.ts';
import type { MessageType } from '../../../../protocols/paxos/algorithm/messages.ts';
import type { EventRecord } from '../../../../core/sim/events.ts';
import type { World } from '../../../../core/sim/world.ts';
import { getCourseLesson } from '../index.ts';
import { chosenEntryText, isLeaderWithBallot, jsonEqual, syncedVoteTexts, hasEventText, nodeVoteText } from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';

const phaseOne = getCourseLesson('phase-one');

/** Counts the messages of one type that a node sent to other nodes. */
const countSent = (records: readonly EventRecord<MultiPaxos>[], type: MessageType, from: number): number =>
  records.flatMap((r) => r.sent).filter((f) => f.message.type === type && f.from === from && f.to !== from).length;
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  words: {
    'n1 has just started an election with 1.n1: round 1, node 1.': ({ world: w }) =>
      w.config.nodes === 5 && w.node(1).node.role === 'candidate' && promised(w, 1) === '1.n1',
    'Which of these ballots is the highest: 1.n5, 2.n1 or 2.n3?': () =>
      [
        { round: 1, node: 5 },
        { round: 2, node: 1 },
      ].every((b) => compareBallots({ round: 2, node: 3 }, b) > 0),
  },
  open: {
    'This is Phase 1: n1 sends a Prepare to every node.': ({ world: w }) =>
      w.node(1).node.role === 'candidate' && promised(w, 1) === '1.n1',
    'With promises from a quorum, n1 leads.': 'reasoning',
    'n1 asks about every slot from 1 on; Basic Paxos would ask about one.': ({ world: w }) => w.node(1).node.candidacy!.firstSlot === 1,
  },
  leads: {
    'n1 leads 1.n1: n1, n2 and n3 have promised it, a quorum.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      at.eventTexts.at(-1)!.startsWith('n1 becomes the leader of ballot 1.n1, with promises from a quorum (n1, n2 and n3).'),
    'The cost: four Prepare, four Promise, a round trip of 20 ms, and two syncs of 1 ms: n1’s before it asked, the others’ before they answered.':
      ({ world: w, records }) =>
        countSent(records, 'Prepare', 1) === 4 &&
        [2, 3, 4, 5].every((n) => countSent(records, 'Promise', n) === 1) &&
        w.now === 22_000 &&
        w.config.delayMicros === 10_000 &&
        w.config.syncMicros === 1_000,
    'No promise reported a vote, so n1 has nothing to propose again.': ({ world: w }) => w.node(1).node.leadership!.reported.size === 0,
    'You send n1 a command.': 'reasoning',
    'After how many round trips between the nodes will n1 know that it is chosen?': 'reasoning',
  },
  one: {
    'n1 proposed x=1 in slot 1 with four Accept and no Prepare.': ({ world: w, records }) =>
      chosenEntryText(w, 1, 1) === 'x=1' && countSent(records, 'Accept', 1) === 4 && countSent(records, 'Prepare', 1) === 4,
    'It knew it to be chosen 21 ms later: a round trip of 20 ms, and the 1 ms of a follower’s sync.': (at) =>
      at.world.now - timeOf(at, /^n1 proposes x=1/) === 21_000,
    'n1’s own sync took place meanwhile and cost no time.': (at) =>
      timeOf(at, /^n1’s own vote in slot 1 is now durable/) < at.world.now - 10_000,
    'Suppose n1 gets no command for an hour, and no other node starts an election.': 'reasoning',
  },
  three: {
    'Three more commands, in slots 2, 3 and 4, at the same time: twelve Accept, and again no Prepare.': (at) =>
      jsonEqual(
        [2, 3, 4].map((s) => chosenEntryText(at.world, 1, s)),
        ['x=2', 'y=3', 'z=4'],
      ) &&
      countSent(at.records, 'Accept', 1) === 16 &&
      countSent(at.records, 'Prepare', 1) === 4 &&
      timeOf(at, /^n1 proposes x=2/) === timeOf(at, /^n1 proposes z=4/),
    'Now n1 is cut off from the others, and n2 starts an election with 2.n2.': 'reasoning',
    'From which moment on can n1 get nothing chosen, even if its messages get through?': 'reasoning',
  },
  'two-leaders': {
    'n2 leads 2.n2: n2, n3 and n4 have promised it.': (at) =>
      isLeaderWithBallot(at.world, 2, '2.n2') &&
      hasEventText(at, /^n2 becomes the leader of ballot 2\.n2, with promises from a quorum \(n2, n3 and n4\)/) &&
      [2, 3, 4, 5].every((n) => promised(at.world, n) === '2.n2'),
    'n1 has heard nothing of it, and still believes that it leads 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && [2, 3, 4, 5].every((n) => w.isCut(1, n) && w.isCut(n, 1)),
    'As every new leader must, n2 ran Phase 1: once, for all slots from 2 on.': (at) =>
      countSent(at.records, 'Prepare', 2) === 4 &&
      hasEventText(at, /^n2 starts an election with ballot 2\.n2, .*Phase 1 covers slot 2 and later/),
    'Votes were reported in slots 2, 3 and 4, so it proposes their entries again under its own ballot.': (at) =>
      at.eventTexts.at(-1)!.includes('It adopts x=2 in slot 2, y=3 in slot 3 and z=4 in slot 4'),
    'You send y=6 to n1, which believes that it leads.': 'reasoning',
  },
  cannot: {
    'n1 has proposed y=6 in slot 5 under 1.n1, and votes for it itself.': ({ world: w }) => nodeVoteText(w, 1, 5) === '1.n1 y=6',
    'If one did, n2, n3, n4 and n5 would refuse it: they have promised 2.n2.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => promised(w, n) === '2.n2'),
    'What will n1 hear from the others?': 'reasoning',
  },
  'steps-down': {
    'n1’s heartbeat got across, and n2, n3, n4 and n5 refused it: each has promised 2.n2.': (at) =>
      at.eventTexts.filter((t) => /^n[2-5] rejects n1’s Heartbeat, because ballot 1\.n1 is lower than .* \(2\.n2\)\.$/.test(t)).length ===
      4,
    'Their Reject says so, and n1 stopped leading.': (at) =>
      at.eventTexts.at(-1) === 'n1 steps down as the leader of ballot 1.n1, because it has seen a higher ballot (2.n2).' &&
      at.world.node(1).node.role === 'follower',
    'It did not tell you that y=6 has failed.': ({ world: w, records }) =>
      w.sessions[0]!.state === 'waiting' && countSent(records.slice(-25), 'Redirect', 1) === 0,
    'n1’s vote for it is on its disk.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=6']),
    'As long as nothing is chosen in slot 5, a later leader may find that vote.': 'reasoning',
    'So the outcome is unknown, to n1 as well.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=6']) && [2, 3, 4, 5].every((n) => nodeVoteText(w, n, 5) === ''),
    'You will send y=6 again under the same number, to n2 this time.': 'reasoning',
    'Must n2 run Phase 1 before it can propose it?': 'reasoning',
  },
  again: {
    'After 400 ms without an answer you sent y=6 to n2.': (at) =>
      at.world.config.clientTimeoutMicros === 400_000 &&
      hasEventText(at, /^You time out without knowing whether y=6 took effect\. The request \(you#2\) is retried at n2\.$/),
    'It proposed it in slot 5 under 2.n2, with four Accept and no Prepare; all five nodes voted, n1 too.': ({ world: w, records }) =>
      chosenEntryText(w, 2, 5) === 'y=6' &&
      countSent(records, 'Prepare', 2) === 4 &&
      countSent(records, 'Accept', 2) === 16 &&
      [1, 2, 3, 4, 5].every((n) => syncedVoteTexts(w, n, 5).includes('2.n2 y=6')),
  },
};

describe('Why Phase 1 is paid once', () => {
  phaseOne.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(phaseOne, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('ends with five commands, two candidacies and two leaders', () => {
    const { world, records } = simulateToLessonStop(phaseOne, phaseOne.stops.length - 1);
    const notes = records.flatMap((r) => r.notes);
    expect(world.sessions.reduce((sum, s) => sum + s.acknowledged, 0)).toBe(5);
    expect(notes.filter((n) => n.kind === 'candidate')).toHaveLength(2);
    expect(notes.filter((n) => n.kind === 'lead')).toHaveLength(2);
  });
});
