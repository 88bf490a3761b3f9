// Checks every statement in the lesson "Why Phase 1 runs only once" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { compareBallots, formatBallot } from '../../../../../consensus/ballot.ts';
import type { MessageType } from '../../../../../protocols/paxos/algorithm/messages.ts';
import type { EventRecord } from '../../../../../core/sim/events.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import { chosenEntryText, isLeaderWithBallot, jsonEqual, syncedVoteTexts, hasEventText, nodeVoteText } from '../world-queries-testing.ts';
import { rightAnswerOf } from '../lesson.ts';
import {
  simulateLastTask,
  simulateToLessonStop,
  findLessonClaimFailures,
  type LessonStopState,
  type LessonClaimCheck,
} from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const phaseOne = getBuiltInLesson('phase-one');

/** Counts the messages of one type that a node sent to other nodes. */
const countSent = (records: readonly EventRecord<MultiPaxos>[], type: MessageType, from: number): number =>
  records.flatMap((r) => r.sent).filter((f) => f.message.type === type && f.from === from && f.to !== from).length;
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
const stopAt = (id: string): LessonStopState =>
  simulateToLessonStop(
    phaseOne,
    phaseOne.stops.findIndex((s) => s.id === id),
  );

/** The Phase 2 messages that n1 exchanged with other nodes, and its fsyncs since its first proposal. */
function countLeaderCosts({ records }: LessonStopState): { messages: number; fsyncs: number } {
  const phase2 = records.slice(records.findIndex((r) => r.notes.some((n) => n.kind === 'propose')));
  const messages = phase2.flatMap((r) => r.sent).filter((f) => f.from !== f.to && ['Accept', 'Accepted'].includes(f.message.type));
  return { messages: messages.length, fsyncs: phase2.filter((r) => r.actor === 1 && r.happening.kind === 'sync').length };
}

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  words: {
    'n1 has just started an election with ballot 1.n1, which means round 1, node 1.': ({ world: w }) =>
      w.config.nodes === 5 && w.node(1).node.role === 'candidate' && promised(w, 1) === '1.n1',
    'Which of the ballots 1.n5, 2.n1 and 2.n3 is the highest?': () =>
      [
        { round: 1, node: 5 },
        { round: 2, node: 1 },
      ].every((b) => compareBallots({ round: 2, node: 3 }, b) > 0),
  },
  open: {
    'In Phase 1, the candidate n1 sends Prepare to every node.': ({ world: w }) =>
      w.node(1).node.role === 'candidate' && promised(w, 1) === '1.n1',
    'Basic Paxos decides a single slot, but n1 asks for the votes in every slot from 1 on.': ({ world: w }) =>
      w.node(1).node.candidacy!.firstSlot === 1,
  },
  leads: {
    'n1 is the leader with ballot 1.n1, because n1, n2 and n3 have promised it.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      at.eventTexts.at(-1)!.startsWith('n1 becomes the leader of ballot 1.n1, with promises from a quorum (n1, n2 and n3).'),
    'Phase 1 cost four Prepare and four Promise messages, a 20 ms round trip and two fsyncs of 1 ms, one on n1 before it asked and one on each acceptor before it replied.':
      ({ world: w, records }) =>
        countSent(records, 'Prepare', 1) === 4 &&
        [2, 3, 4, 5].every((n) => countSent(records, 'Promise', n) === 1) &&
        w.now === 22_000 &&
        w.config.delayMicros === 10_000 &&
        w.config.syncMicros === 1_000,
    'No promise reported a vote, so n1 has no entries to propose again.': ({ world: w }) => w.node(1).node.leadership!.reported.size === 0,
    'You send n1 a command.': 'reasoning',
    'How many round trips between nodes does n1 need to learn that it is chosen?': 'reasoning',
  },
  one: {
    'n1 proposed x=1 in slot 1 with four Accept messages and no Prepare.': ({ world: w, records }) =>
      chosenEntryText(w, 1, 1) === 'x=1' && countSent(records, 'Accept', 1) === 4 && countSent(records, 'Prepare', 1) === 4,
    'It learned that the command was chosen 21 ms later, after a 20 ms round trip and a follower’s 1 ms fsync.': (at) =>
      at.world.now - timeOf(at, /^n1 proposes x=1/) === 21_000,
    'n1’s own fsync ran in parallel and added no time.': (at) =>
      timeOf(at, /^n1’s own vote in slot 1 is now durable/) < at.world.now - 10_000,
    'Suppose n1 is idle for an hour and no other node starts an election.': 'reasoning',
    'What must n1 do before it proposes the next command?': 'reasoning',
  },
  three: {
    'n1 proposed three more commands in slots 2, 3 and 4 at once, with twelve Accept messages and again no Prepare.': (at) =>
      jsonEqual(
        [2, 3, 4].map((s) => chosenEntryText(at.world, 1, s)),
        ['x=2', 'y=3', 'z=4'],
      ) &&
      countSent(at.records, 'Accept', 1) === 16 &&
      countSent(at.records, 'Prepare', 1) === 4 &&
      timeOf(at, /^n1 proposes x=2/) === timeOf(at, /^n1 proposes z=4/),
    'Now n1 is partitioned from the others, and n2 starts an election with 2.n2.': 'reasoning',
    'At what point can n1 no longer get a new entry chosen, even if its messages arrive?': 'reasoning',
  },
  'two-leaders': {
    'n2 is the leader with ballot 2.n2, which n2, n3 and n4 have promised.': (at) =>
      isLeaderWithBallot(at.world, 2, '2.n2') &&
      hasEventText(at, /^n2 becomes the leader of ballot 2\.n2, with promises from a quorum \(n2, n3 and n4\)/) &&
      [2, 3, 4, 5].every((n) => promised(at.world, n) === '2.n2'),
    'n1 has not heard about the election and still acts as the leader of 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && [2, 3, 4, 5].every((n) => w.isCut(1, n) && w.isCut(n, 1)),
    'Like every new leader, n2 ran Phase 1 once, for all slots from 2 on.': (at) =>
      countSent(at.records, 'Prepare', 2) === 4 &&
      hasEventText(at, /^n2 starts an election with ballot 2\.n2, .*Phase 1 covers slot 2 and later/),
    'The promises reported votes in slots 2, 3 and 4, so n2 proposes those entries again with its own ballot.': (at) =>
      at.eventTexts.at(-1)!.includes('It adopts x=2 in slot 2, y=3 in slot 3 and z=4 in slot 4'),
    'You send y=6 to n1, the old leader.': 'reasoning',
  },
  cannot: {
    'n1 has proposed y=6 in slot 5 with ballot 1.n1 and voted for it.': ({ world: w }) => nodeVoteText(w, 1, 5) === '1.n1 y=6',
    'Even if they could, n2, n3, n4 and n5 would reject them, because they have promised 2.n2.': ({ world: w }) =>
      [2, 3, 4, 5].every((n) => promised(w, n) === '2.n2'),
    'What will n1 receive from the other nodes?': 'reasoning',
  },
  'steps-down': {
    'n1’s heartbeat, the periodic message that shows a leader is alive, reached n2, n3, n4 and n5, and they rejected it because they have promised 2.n2.':
      (at) =>
        at.eventTexts.filter((t) => /^n[2-5] rejects n1’s Heartbeat, because ballot 1\.n1 is lower than .* \(2\.n2\)\.$/.test(t)).length ===
        4,
    'Their Reject messages name that ballot, so n1 stepped down.': (at) =>
      at.eventTexts.at(-1) === 'n1 steps down as the leader of ballot 1.n1, because it has seen a higher ballot (2.n2).' &&
      at.world.node(1).node.role === 'follower',
    'n1 did not report y=6 as failed.': ({ world: w, records }) =>
      w.sessions[0]!.state === 'waiting' && countSent(records.slice(-25), 'Redirect', 1) === 0,
    'Its vote for the command is still on its disk.': ({ world: w }) => jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=6']),
    'Until an entry is chosen in slot 5, a later leader could find that vote, so even n1 does not know the outcome.': ({ world: w }) =>
      jsonEqual(syncedVoteTexts(w, 1, 5), ['1.n1 y=6']) && [2, 3, 4, 5].every((n) => nodeVoteText(w, n, 5) === ''),
    'You will retry y=6, this time at n2.': 'reasoning',
    'What does n2 need before it can propose the command?': 'reasoning',
  },
  again: {
    'After 400 ms without a reply, you resent y=6 to n2.': (at) =>
      at.world.config.clientTimeoutMicros === 400_000 &&
      hasEventText(at, /^You time out without knowing whether y=6 took effect\. The request \(you#2\) is retried at n2\.$/),
    'n2 proposed it in slot 5 with four Accept messages and no Prepare, and all five nodes voted for it in 2.n2.': ({
      world: w,
      records,
    }) =>
      chosenEntryText(w, 2, 5) === 'y=6' &&
      countSent(records, 'Prepare', 2) === 4 &&
      countSent(records, 'Accept', 2) === 16 &&
      [1, 2, 3, 4, 5].every((n) => syncedVoteTexts(w, n, 5).includes('2.n2 y=6')),
  },
  larger: {
    'With five nodes, each command cost the leader eight messages, four Accept and four Accepted, and one fsync.': () =>
      jsonEqual(countLeaderCosts(stopAt('one')), { messages: 8, fsyncs: 1 }),
    'The leader n1 has completed Phase 1 and waits for a command.': ({ world: w }) =>
      w.nodes.length === 9 && isLeaderWithBallot(w, 1, '1.n1') && w.node(1).node.log.last() === 0,
    'You send n1 a command.': 'reasoning',
    'How many messages and fsyncs will it cost n1?': 'reasoning',
  },
};

describe('Why Phase 1 runs only once', () => {
  phaseOne.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(phaseOne, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('gives the measured cost of a command with nine nodes as the last answer', () => {
    const at = simulateLastTask(phaseOne, 'command x=1 to n1\nrun 200ms');
    expect(countLeaderCosts(at)).toEqual({ messages: 16, fsyncs: 1 });
    expect(rightAnswerOf(phaseOne.stops.at(-1)!.question!).text).toBe('Sixteen messages, one fsync');
    expect(countSent(at.records, 'Accept', 1)).toBe(8);
  });

  it('ends its first run with five commands, two candidacies and two leaders', () => {
    const { world, records } = stopAt('again');
    const notes = records.flatMap((r) => r.notes);
    expect(world.sessions.reduce((sum, s) => sum + s.acknowledged, 0)).toBe(5);
    expect(notes.filter((n) => n.kind === 'candidate')).toHaveLength(2);
    expect(notes.filter((n) => n.kind === 'lead')).toHaveLength(2);
  });
});
