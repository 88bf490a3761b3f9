// Checks every statement in the lesson "Crash recovery" against the simulation.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { openSteppedScenario } from '../../../../../core/steps/testing.ts';
import { scenarioUpToLessonStop } from '../stop-scenario.ts';
import { formatBallot } from '../../../../../consensus/ballot.ts';
import { isMember } from '../../../../../protocols/paxos/algorithm/configuration.ts';
import { findChosenOnDisks } from '../../../../../protocols/paxos/simulation/disk-votes-testing.ts';
import type { World } from '../../../../../core/sim/world.ts';
import { getBuiltInLesson } from '../built-in-lessons.ts';
import {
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
import { simulateToLessonStop, findLessonClaimFailures, type LessonStopState, type LessonClaimCheck } from '../testing.ts';
import type { MultiPaxos } from '../../../../../protocols/paxos/simulation/multi-paxos.ts';

const recovery = getBuiltInLesson('recovery');

/** Lists a node's disk records, such as `vote 4` or `checkpoint 3`, with the suffix `unsynced` or `torn` where it applies. */
function disk(w: World<MultiPaxos>, node: number): string[] {
  const { rows, durable } = w.node(node).disk;
  return Array.from({ length: rows.length }, (_, i) => {
    const { record: r, flaw } = rows.get(i)!;
    const what = r.type === 'vote' || r.type === 'learned' ? ` ${r.slot}` : r.type === 'checkpoint' ? ` ${r.checkpoint.index}` : '';
    return `${r.type}${what}${flaw === undefined ? '' : ` ${flaw}`}${i < durable ? '' : ' unsynced'}`;
  });
}
const promised = (w: World<MultiPaxos>, node: number): string => formatBallot(w.node(node).node.promised);
const eventOf = (at: LessonStopState, pattern: RegExp): number => at.eventTexts.findLastIndex((t) => pattern.test(t));
const answered = (at: LessonStopState, command: string): boolean =>
  hasEventText(at, new RegExp(`^You receive the reply to .*: ${command} is done`));
const value = (w: World<MultiPaxos>, node: number, key: string): string =>
  w
    .node(node)
    .node.machine.contents()
    .find(([k]) => k === key)?.[1] ?? '';

const PROOFS: Readonly<Record<string, Readonly<Record<string, LessonClaimCheck>>>> = {
  open: {
    'n1 is the leader with ballot 1.n1.': ({ world: w }) =>
      isLeaderWithBallot(w, 1, '1.n1') && [2, 3].every((n) => w.node(n).node.leader === 1),
    'n3 has a slow disk.': ({ world: w }) => w.config.nodeSyncMicros[2] === 20_000 && w.config.syncMicros === 1_000,
    'That disk durably holds a checkpoint of slots 1 to 3, followed by a write-ahead log with n3’s votes in slots 4 and 5.': ({
      world: w,
    }) => jsonEqual(disk(w, 3).slice(0, 4), ['identity', 'checkpoint 3', 'vote 4', 'vote 5']) && w.node(3).node.log.floor === 3,
    'n3’s votes in slots 6, 7 and 8 are in the write cache and are not yet fsynced.': ({ world: w }) =>
      jsonEqual(disk(w, 3).slice(4), ['vote 6 unsynced', 'vote 7 unsynced', 'vote 8 unsynced']),
    'The three Accepted messages to n1 are waiting for the fsync.': ({ world: w }) =>
      jsonEqual(
        w.node(3).disk.held.flatMap((h) => h.sends.map((o) => o.message.type)),
        ['Accepted', 'Accepted', 'Accepted'],
      ),
    'n3 crashes now.': 'reasoning',
  },
  crashed: {
    'n3 has crashed and lost its memory.': ({ world: w }) => w.node(3).status === 'crashed',
    'Of the three cached records, the vote in slot 6 reached the disk.': ({ world: w }) => disk(w, 3).includes('vote 6'),
    'The vote in slot 7 is torn, which means that it was only partly written.': ({ world: w }) => disk(w, 3).at(-1) === 'vote 7 torn',
    'The vote in slot 8 is missing.': ({ world: w }) => disk(w, 3).every((r) => !r.includes('vote 8')),
    'n1 and n2 did not wait for n3.': ({ world: w }) => [1, 2].every((n) => isNodeUp(w, n)),
    'They form a quorum, so slots 6 to 8 are chosen.': ({ world: w }) =>
      [6, 7, 8].every((s) => nodeKnowsSlotChosen(w, 1, s) && [1, 2].every((n) => syncedVoteTexts(w, n, s).length === 1)) &&
      listInFlightMessages(w, 'Reply').filter((f) => f.startsWith('n1')).length === 3,
    'n3 restarts and reads its disk.': 'reasoning',
    'What must n3 do?': 'reasoning',
  },
  back: {
    'n3 discarded the torn record.': (at) =>
      isNodeUp(at.world, 3) &&
      at.eventTexts.at(-1)!.includes('It restarts and replays 5 records from its disk.') &&
      at.eventTexts.at(-1)!.startsWith('n3 discards a torn record'),
    'It loaded the checkpoint of slot 3, with the state, the session table and its promise for 1.n1.': ({ world: w }) =>
      w.node(3).node.checkpoint?.index === 3 && promised(w, 3) === '1.n1' && w.node(3).node.checkpoint!.state.sessions.length > 0,
    'Then it replayed its votes in slots 4, 5 and 6 from the write-ahead log.': ({ world: w }) =>
      jsonEqual(disk(w, 3), ['identity', 'checkpoint 3', 'vote 4', 'vote 5', 'vote 6']),
    'So n3 applied slots 4 and 5 again.': (at) => {
      const { record } = at.world.node(3).disk.rows.get(4)!;
      return (
        at.eventTexts.at(-1)!.endsWith('It applies slots 4 and 5.') &&
        jsonEqual(appliedIndexes(at.world, 3), [5]) &&
        record.type === 'vote' &&
        record.slot === 6 &&
        record.commitIndex === 5
      );
    },
    'For slot 6, it knows only its own vote.': ({ world: w }) => nodeVoteText(w, 3, 6) === '1.n1 f=6' && !nodeKnowsSlotChosen(w, 3, 6),
    'n3 voted in slots 7 and 8 and has forgotten those votes.': ({ world: w }) =>
      nodeVoteText(w, 3, 7) === '' && nodeVoteText(w, 3, 8) === '',
  },
  caught: {
    'n3 was lagging after its restart.': ({ world: w }) =>
      w.node(3).node.log.floor === 3 && ['vote 4', 'vote 5', 'vote 6'].every((r) => disk(w, 3).includes(r)),
    'It asked n1 for slots 7 and 8 and copied them.': (at) => hasEventText(at, /^n3 learns from n1 that slots 7 and 8 are chosen/),
    'Before those entries arrived, n1 proposed i=9 in slot 9 and n3 voted for it, since a lagging node can vote.': (at) =>
      eventOf(at, /^n3 votes for i=9 in slot 9 \(ballot 1\.n1\)/) < eventOf(at, /^n3 learns from n1 that slots 7 and 8/),
    'Its vote was needed, because the link from n1 to n2 is down.': ({ world: w }) => w.isCut(1, 2),
    'i=9 is chosen by n1 and n3, and you have a reply.': (at) =>
      jsonEqual(
        [1, 2, 3].filter((n) => syncedVoteTexts(at.world, n, 9).includes('1.n1 i=9')),
        [1, 3],
      ) &&
      nodeVoteText(at.world, 2, 9) === '' &&
      answered(at, 'i=9'),
    'n2 has not seen it.': ({ world: w }) => nodeVoteText(w, 2, 9) === '' && !nodeKnowsSlotChosen(w, 2, 9),
    'Now n3’s disk fails and is replaced with an empty one.': 'reasoning',
    'When may it vote again as n3?': 'reasoning',
  },
  lost: {
    'n3 found no identity record on its disk, so it refuses to participate under its old name (rule D8).': (at) =>
      at.world.node(3).disk.rows.length === 0 &&
      hasEventText(at, /^n3 restarts but cannot participate, because its disk is empty/) &&
      at.world.node(3).node.damage !== null,
    'It could copy the chosen entries again, for example from n1.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 1), [9]) && w.node(1).node.checkpoint?.index === 3,
    'But it cannot recover its promise or its vote in slot 9, because only n3 had a complete record of its promises and votes.': ({
      world: w,
    }) => nodeVoteText(w, 3, 9) === '' && promised(w, 3) !== '1.n1' && findChosenOnDisks(w, 9) === null,
    'Suppose n3 continued as if it had never voted.': 'reasoning',
    'n1 crashes, and n2 starts an election.': 'reasoning',
    'What happens to i=9, which was chosen and acknowledged?': (at) => answered(at, 'i=9'),
  },
  forgetful: {
    'This run repeats the same events with rule D8 disabled, so n3 restarted with an empty disk and participates under its old name.': (
      at,
    ) =>
      jsonEqual(at.world.config.switches, ['amnesia']) &&
      hasEventText(at, /^n3 restarts and replays 0 records from its disk\. It has made no promise/) &&
      at.world.node(3).node.damage === null &&
      answered(at, 'i=9'),
    'n1 has crashed.': ({ world: w }) => w.node(1).status === 'crashed',
    'n2 has started an election with ballot 2.n2, and its Prepare is in flight to n3.': ({ world: w }) =>
      w.node(2).node.role === 'candidate' && promised(w, 2) === '2.n2' && listInFlightMessages(w, 'Prepare').includes('n2>n3'),
    'How will n3 reply?': 'reasoning',
  },
  violated: {
    'n3 has promised 2.n2 without reporting any votes.': ({ world: w }) =>
      w
        .flights()
        .some(
          (f) => f.from === 3 && f.message.type === 'Promise' && f.message.votes.length === 0 && formatBallot(f.message.ballot) === '2.n2',
        ),
    'The lesson continues past the violation, and you send n2 the command j=10.': ({ runner }) =>
      runner.violation?.invariant === 'I4' && runner.violation.says.startsWith('n3 participates under its old identity'),
    'n2 will become the leader and propose slots 6 to 8 again, where it has its own votes.': ({ world: w }) =>
      [6, 7, 8].every((s) => nodeVoteText(w, 2, s) !== '') && nodeVoteText(w, 2, 9) === '',
    'What will it do with j=10?': 'reasoning',
  },
  harm: {
    'n2 and n3 have voted for j=10 in slot 9, and the command was acknowledged.': (at) =>
      [2, 3].every((n) => jsonEqual(syncedVoteTexts(at.world, n, 9), ['2.n2 j=10'])) &&
      answered(at, 'j=10') &&
      chosenEntryText(at.world, 2, 9) === 'j=10',
    'i=9 was acknowledged earlier in the same slot.': (at) =>
      answered(at, 'i=9') && jsonEqual(syncedVoteTexts(at.world, 1, 9), ['1.n1 i=9']),
    'n2’s state has no key i at all.': ({ world: w }) =>
      jsonEqual(appliedIndexes(w, 2), [9]) && value(w, 2, 'i') === '' && value(w, 2, 'j') === '10',
  },
  identity: {
    'With rule D8 enabled, n3 stayed silent, so there was no leader until n1 restarted.': (at) =>
      at.world.config.switches.length === 0 &&
      hasEventText(at, /^n3 ignores n2’s Prepare, because a node with a lost or corrupted disk/) &&
      eventOf(at, /^n1 restarts/) < eventOf(at, /^n2 becomes the leader of ballot 2\.n2/),
    'n1 reported its vote for i=9, n2 adopted it, and it remains chosen in slot 9.': (at) =>
      hasEventText(
        at,
        /^n2 becomes the leader of ballot 2\.n2.* It adopts i=9 in slot 9, because that vote has the highest reported ballot \(1\.n1, from n1\)\./,
      ) && chosenEntryText(at.world, 2, 9) === 'i=9',
    'n3’s machine rejoined as n4, a new node with no earlier promises or votes.': (at) =>
      hasEventText(at, /^n4 is added with an empty disk/) && [9, 10].every((s) => nodeVoteText(at.world, 4, s) === ''),
    'It caught up as a non-voting learner, and then a membership change in slot 10 made it a member in place of n3.': (at) =>
      eventOf(at, /^n4 replaces its state with n2’s checkpoint of slots 1–3/) < eventOf(at, /^n4 learns from n2 that slots 4–9/) &&
      chosenEntryText(at.world, 4, 10) === '{n1 n2 n4}' &&
      isMember(at.world.node(4).node),
    'A node was down for an hour with its disk intact, while 5,000 slots were chosen.': 'reasoning',
  },
};

describe('Crash recovery', () => {
  recovery.stops.forEach((stop, i) => {
    it(`the statements at "${stop.title}" are true`, () => {
      expect(findLessonClaimFailures(stop, simulateToLessonStop(recovery, i), PROOFS[stop.id] ?? {})).toEqual([]);
    });
  });

  it('the substeps of the recovery match the text of the third stop', () => {
    const { index, start } = openSteppedScenario(scenarioUpToLessonStop(recovery, 2));
    const substeps = [...index.between(start, start)][0]!.substeps!;
    expect(substeps.map(({ kind, slots }) => [kind, ...slots!].join(' '))).toEqual([
      'tail-cut',
      'checkpoint-loaded',
      'promise-restored',
      'entries-replayed 4',
      'entries-replayed 5',
      'entries-restored 6',
    ]);
  });

  it('n1 had counted none of the votes that n3 lost', () => {
    const { world } = simulateToLessonStop(recovery, 0);
    expect([6, 7, 8].map((s) => countVotesReceived(world, 1, s))).toEqual([1, 1, 1]);
  });
});
