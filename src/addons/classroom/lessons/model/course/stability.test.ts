// @module-tag slow
// Checks every statement in the lesson "Why a stable leader matters" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import type { RecentMetrics } from '../../../../../core/metrics/counters.ts';
import type { PaxosDecisionKind } from '../../../../../protocols/paxos/algorithm/effects.ts';
import type { MessageType } from '../../../../../protocols/paxos/algorithm/messages.ts';
import {
  metricsBeforeConfigChange,
  countersAtLessonStop,
  chosenEntryText,
  metricsAtLessonStop,
  nodeKnowsSlotChosen,
  isLeaderWithBallot,
  jsonEqual,
  roundTo3Digits,
  hasEventText,
  nodeVoteText,
} from '../world-queries-testing.ts';
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';

const stability = getBuiltInLesson('stability');
import { getBuiltInLesson } from '../built-in-lessons.ts';

const stopAt = (id: string): LessonStopState =>
  simulateToLessonStop(
    stability,
    stability.stops.findIndex((s) => s.id === id),
  );
const notes = (at: LessonStopState, kind: PaxosDecisionKind, from = 0): number =>
  at.records.slice(from).reduce((sum, r) => sum + r.notes.filter((n) => n.kind === kind).length, 0);
const lastSetIndex = (at: LessonStopState): number =>
  at.records.findLastIndex((r) => r.happening.kind === 'input' && r.happening.input.kind === 'set');
const countSent = (at: LessonStopState, type: MessageType, from = 0): number =>
  at.records
    .slice(from)
    .flatMap((r) => r.sent)
    .filter((f) => f.message.type === type && f.from !== f.to).length;
/** Messages and round trips per command for Phase 1 and Phase 2, as the Numbers panel shows them. */
const costsPerCommand = (at: LessonStopState): number[] => {
  const f = metricsAtLessonStop(at);
  return [f.phase1, f.phase2, f.phase1Rounds, f.phase2Rounds].map((n) => roundTo3Digits(n / f.commands));
};
const hasAlmostOneElectionPerCommand = ({ phase1Rounds, commands }: RecentMetrics): boolean =>
  phase1Rounds > 0.75 * commands && phase1Rounds < commands;
const timeOf = (at: LessonStopState, pattern: RegExp): number => at.records[at.eventTexts.findIndex((t) => pattern.test(t))]!.at;
/** Time until the next message of this type from n1 reaches n3. */
const dueFromN1 = (at: LessonStopState, type: MessageType): number =>
  Math.min(
    ...at.world
      .flights()
      .filter((f) => f.from === 1 && f.to === 3 && f.message.type === type)
      .map((f) => f.endsAt),
  ) - at.world.now;

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  calm: {
    'n1 has been the leader with ballot 1.n1 from the start.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') && countersAtLessonStop(at).elections === 1,
    'A follower starts an election after a random timeout of 200 to 400 ms without a message from the leader.': ({ world: w }) =>
      w.config.electionTimeoutMicros === 200_000,
    'Heartbeats are sent every 50 ms and take 10 to 20 ms, so no follower times out.': ({ world: w }) =>
      jsonEqual([w.config.heartbeatMicros, w.config.delayMicros, w.config.jitterMicros], [50_000, 15_000, 5_000]),
    'Since then, each command has cost 8 messages, all in Phase 2, and throughput is 24.7 commands per second.': (at) =>
      jsonEqual(costsPerCommand(at), [0, 8, 0, 1]) &&
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 24.7 &&
      countersAtLessonStop(at).acknowledged === 60,
    'Now the followers’ timeout drops to between 38 and 76 ms.': 'reasoning',
  },
  alarm: {
    'n3 has timed out and starts an election with ballot 2.n3.': (at) =>
      /^n3 starts an election with ballot 2\.n3, because it has not heard from a leader/.test(at.eventTexts.at(-1)!),
    'n1 is still running as the leader, and its next Accept and heartbeat will reach n3 within a millisecond.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') && dueFromN1(at, 'Accept') < 1_000 && dueFromN1(at, 'Heartbeat') < 1_000,
    'n3’s suspicion is wrong.': 'reasoning',
    'What happens to n1?': 'reasoning',
  },
  deposed: {
    'n3 is the leader with ballot 2.n3.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      hasEventText(at, /^n1 .*steps down as the leader of ballot 1\.n1, because it has seen a higher ballot \(2\.n3/),
    'n1’s in-flight proposal was rejected.': (at) => hasEventText(at, /^n3 rejects n1’s Accept for slot 69/),
    'n3 must first fetch the chosen entry in slot 68 and propose the entry reported in slot 69 again.': (at) =>
      /asks n4 for the chosen entr\w+ in slots? 68\b.*It adopts \S+ in slot 69,/.test(at.eventTexts.at(-1)!) &&
      !nodeKnowsSlotChosen(at.world, 3, 68),
    'The timeouts are still too short, so another follower may soon suspect n3.': 'reasoning',
    'With a stable leader, a command cost 8 messages.': (at) =>
      jsonEqual(costsPerCommand(simulateToLessonStop(stability, 0)), [0, 8, 0, 1]) && at.world.config.nodes === 5,
    'An election costs as many, and there will now be almost one for every command.': () => {
      const f = metricsAtLessonStop(stopAt('churn'));
      return f.phase1 / f.phase1Rounds === 8 && hasAlmostOneElectionPerCommand(f);
    },
  },
  churn: {
    'Phase 1 now runs almost once per command, so Multi-Paxos has lost its advantage over Basic Paxos.': (at) =>
      hasAlmostOneElectionPerCommand(metricsAtLessonStop(at)),
    'A command costs about twice as many messages, and throughput has fallen from 24.7 to 13 commands per second.': (at) =>
      jsonEqual(costsPerCommand(at), [6.24, 11.1, 0.78, 1.05]) &&
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 13 &&
      roundTo3Digits(metricsBeforeConfigChange(at).perSecond) === 24.7,
  },
  restored: {
    'n1 has kept ballot 32.n1 since the timeout was raised, with no Phase 1 messages, and throughput has almost doubled to 25.1 commands per second.':
      (at) =>
        isLeaderWithBallot(at.world, 1, '32.n1') &&
        notes(at, 'lead', lastSetIndex(at)) === 0 &&
        jsonEqual(costsPerCommand(at), [0, 7.93, 0, 1]) &&
        roundTo3Digits(metricsAtLessonStop(at).perSecond) === 25.1 &&
        metricsAtLessonStop(at).perSecond > 1.9 * metricsBeforeConfigChange(at).perSecond &&
        metricsAtLessonStop(at).perSecond < 2 * metricsBeforeConfigChange(at).perSecond &&
        countSent(at, 'Prepare', lastSetIndex(at)) === 0,
  },
  asleep: {
    'n1 got x=1 chosen in slot 1 with ballot 1.n1, and was then paused for ten seconds, or fifty timeouts.': ({ world: w, runner }) =>
      w.node(1).status === 'paused' &&
      chosenEntryText(w, 1, 1) === 'x=1' &&
      runner.clock > 10_000_000 &&
      w.config.electionTimeoutMicros * 50 === 10_000_000,
    'However, none of them has promised a ballot higher than 1.n1.': ({ world: w }) =>
      w.config.election === 'lazy' &&
      [2, 3, 4, 5].every((n) => w.node(n).node.leader === 0) &&
      [2, 3, 4, 5].every((n) => formatBallot(w.node(n).node.promised) === '1.n1'),
    'n1 resumes and receives x=2.': 'reasoning',
  },
  awake: {
    'n1 proposed x=2 in slot 2 with ballot 1.n1, sent four Accept messages and no Prepare, and learned 21 ms later that it was chosen.': (
      at,
    ) =>
      nodeVoteText(at.world, 1, 2) === '1.n1 x=2' &&
      nodeKnowsSlotChosen(at.world, 1, 2) &&
      jsonEqual([countSent(at, 'Prepare'), countSent(at, 'Accept')], [4, 8]) &&
      at.world.now - timeOf(at, /^n1 proposes x=2/) === 21_000,
    'Next, a new cluster starts with the 38 ms timeout and a 150 ms lease.': 'reasoning',
    'What will happen during 60 commands?': 'reasoning',
  },
  lease: {
    'n1 has led with ballot 1.n1 from the start, and throughput is 24.7 commands per second, the same as with the long timeout.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      jsonEqual(costsPerCommand(at), [0, 8, 0, 1]) &&
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 24.7 &&
      jsonEqual([at.world.config.electionTimeoutMicros, at.world.config.leaseMicros], [38_000, 150_000]) &&
      at.eventTexts.filter((t) => /^n[2-5] does not start an election, because it granted n1 a lease/.test(t)).length === 14,
  },
};

describe('Why a stable leader matters', () => {
  stability.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(stability, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the numbers in the quiz feedback and the derived figures are correct', () => {
    const f = metricsAtLessonStop(stopAt('churn'));
    expect(Math.round((f.phase1 + f.phase2) / f.commands)).toBe(17);
    const lease = stopAt('lease');
    expect(lease.eventTexts.filter((t) => /^n[2-5] does not start an election, because it granted n1 a lease/.test(t))).toHaveLength(14);
    expect(notes(lease, 'candidate')).toBe(1);
  });
});
