// Checks every statement in the lesson "Why a stable leader" against the simulation.
import { describe, expect, it } from 'vitest';
import { formatBallot } from '../../../../protocols/common/ballot.ts';
import type { PaxosDecisionKind } from '../../../../protocols/paxos/algorithm/effects.ts';
import type { MessageType } from '../../../../protocols/paxos/algorithm/messages.ts';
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

const stability = getCourseLesson('stability');
import { getCourseLesson } from '../index.ts';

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
    'n1 has led 1.n1 from the beginning.': (at) => isLeaderWithBallot(at.world, 1, '1.n1') && countersAtLessonStop(at).elections === 1,
    'A follower starts an election when it has heard nothing for a time drawn from 200 to 400 ms.': ({ world: w }) =>
      w.config.electionTimeoutMicros === 200_000,
    'A heartbeat comes every 50 ms, and takes 10 to 20 ms: so no follower starts one.': ({ world: w }) =>
      jsonEqual([w.config.heartbeatMicros, w.config.delayMicros, w.config.jitterMicros], [50_000, 15_000, 5_000]),
    'Since then: 8 messages a command, all of Phase 2, and 24.7 answers a second.': (at) =>
      jsonEqual(costsPerCommand(at), [0, 8, 0, 1]) &&
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 24.7 &&
      countersAtLessonStop(at).acknowledged === 60,
    'Now followers will wait for 38 to 76 ms only.': 'reasoning',
  },
  alarm: {
    'n3 had heard nothing for a whole time-out, and starts an election with 2.n3.': (at) =>
      /^n3 starts an election with ballot 2\.n3, because it has not heard from a leader/.test(at.eventTexts.at(-1)!),
    'n1 is up, and leads; an Accept and a heartbeat of n1 reach n3 within the next millisecond.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') && dueFromN1(at, 'Accept') < 1_000 && dueFromN1(at, 'Heartbeat') < 1_000,
    'n3 has got it wrong.': 'reasoning',
    'What becomes of n1?': 'reasoning',
  },
  deposed: {
    'n3 leads 2.n3.': (at) =>
      isLeaderWithBallot(at.world, 3, '2.n3') &&
      hasEventText(at, /^n1 .*steps down as the leader of ballot 1\.n1, because it has seen a higher ballot \(2\.n3/),
    'n3 must first fetch the entry of slot 68, which is known to be chosen, and propose again what was reported in slot 69.': (at) =>
      /asks n4 for the chosen entr\w+ in slots? 68\b.*It adopts \S+ in slot 69,/.test(at.eventTexts.at(-1)!) &&
      !nodeKnowsSlotChosen(at.world, 3, 68),
    'What n1 had under way was refused.': (at) => hasEventText(at, /^n3 rejects n1’s Accept for slot 69/),
    'And the time-outs are as short as before: soon a follower may believe that n3 is dead.': 'reasoning',
    'Phase 1 costs 8 more each time, and the next 60 answers will see 46 elections.': () =>
      metricsAtLessonStop(stopAt('churn')).phase1Rounds === 46,
    'With a stable leader a command cost 8 messages.': (at) =>
      jsonEqual(costsPerCommand(simulateToLessonStop(stability, 0)), [0, 8, 0, 1]) && at.world.config.nodes === 5,
  },
  churn: {
    'Measured since the time-out was set: 6.24 messages of Phase 1 and 11.1 messages of Phase 2 a command.': (at) =>
      jsonEqual(costsPerCommand(at), [6.24, 11.1, 0.78, 1.05]),
    'Only 13 answers a second, where it was 24.7.': (at) =>
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 13 && roundTo3Digits(metricsBeforeConfigChange(at).perSecond) === 24.7,
  },
  restored: {
    'n1, which happened to lead, has led 32.n1 ever since: no message of Phase 1, and 25.1 answers a second, nearly twice what it was before.':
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
    'n1 led 1.n1, had x=1 chosen in slot 1, and was then paused for ten seconds, fifty time-outs.': ({ world: w, runner }) =>
      w.node(1).status === 'paused' &&
      chosenEntryText(w, 1, 1) === 'x=1' &&
      runner.clock > 10_000_000 &&
      w.config.electionTimeoutMicros * 50 === 10_000_000,
    'But none of them has promised a ballot above 1.n1.': ({ world: w }) =>
      w.config.election === 'lazy' &&
      [2, 3, 4, 5].every((n) => w.node(n).node.leader === 0) &&
      [2, 3, 4, 5].every((n) => formatBallot(w.node(n).node.promised) === '1.n1'),
    'n1 is resumed, and gets x=2.': 'reasoning',
  },
  awake: {
    'n1 proposed x=2 in slot 2 under 1.n1, with four Accept and no Prepare, and knew it to be chosen 21 ms later.': (at) =>
      nodeVoteText(at.world, 1, 2) === '1.n1 x=2' &&
      nodeKnowsSlotChosen(at.world, 1, 2) &&
      jsonEqual([countSent(at, 'Prepare'), countSent(at, 'Accept')], [4, 8]) &&
      at.world.now - timeOf(at, /^n1 proposes x=2/) === 21_000,

    'The first world again, with its time-out of 38 ms from the beginning, and a lease of 150 ms.': 'reasoning',
    'What will be measured over 60 answers?': 'reasoning',
  },
  lease: {
    'n1 leads 1.n1 from the beginning, with 24.7 answers a second, as with the long time-out.': (at) =>
      isLeaderWithBallot(at.world, 1, '1.n1') &&
      jsonEqual(costsPerCommand(at), [0, 8, 0, 1]) &&
      roundTo3Digits(metricsAtLessonStop(at).perSecond) === 24.7 &&
      jsonEqual([at.world.config.electionTimeoutMicros, at.world.config.leaseMicros], [38_000, 150_000]) &&
      at.eventTexts.filter((t) => /^n[2-5] does not start an election, because it granted n1 a lease/.test(t)).length === 14,
    'The price: when n1 dies, nobody can lead before the lease is over.': 'reasoning',
    'And n1 may answer reads alone, which relies on clocks: their rates must stay within a bound.': 'reasoning',
  },
};

describe('Why a stable leader', () => {
  stability.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(stability, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the numbers in the quiz feedback and the derived figures are correct', () => {
    const at = stopAt('churn');
    const f = metricsAtLessonStop(at);
    expect([f.phase1Rounds, f.commands]).toEqual([46, 59]);
    expect([roundTo3Digits((f.phase1 + f.phase2) / f.commands), roundTo3Digits((f.phase1Rounds + f.phase2Rounds) / f.commands)]).toEqual([
      17.4, 1.83,
    ]);
    expect(notes(at, 'lead', lastSetIndex(at))).toBe(31);
    const lease = stopAt('lease');
    expect(lease.eventTexts.filter((t) => /^n[2-5] does not start an election, because it granted n1 a lease/.test(t))).toHaveLength(14);
    expect(notes(lease, 'candidate')).toBe(1);
  });
});
