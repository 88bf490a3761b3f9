import { describe, expect, it } from 'vitest';
import { EXPLORATION_BOUND_NAMES, MODEL_CHECKER_FAULTS, type ExplorationBounds } from '../../model/search/bounds.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { exploreScenario } from './testing.ts';
import {
  describeNoViolation,
  describeSlotWithoutEntry,
  describeUnexplored,
  describeUnreachedCondition,
  isExhaustive,
  listBoundsToRaise,
} from './verdict.ts';

const scenario = (lines: string): string => `cluster ${lines.replaceAll('; ', '\n')}`;
const LEADER = 'timeout n1; run until leader n1';
const TWO_LAZY_COMMANDS = '2 exact election=lazy; command x=1 to n1; command y=2 to n1; step 2';

describe('outcomes of simply continuing a run', () => {
  it.each<readonly [string, string, Partial<ExplorationBounds>, string]>([
    ['an entry that is proposed together with a later one', TWO_LAZY_COMMANDS, {}, 'chosen 1'],
    [
      'a transfer to the preferred leader',
      '2 exact protocol=raft preferred-leader=2; timeout n1; run 190ms',
      { timers: 2, slots: 3 },
      'leader n2',
    ],
    ['the arrival of a message without effect', `3 exact protocol=raft; ${LEADER}`, {}, 'arrival Vote n3 -> n1'],
    [
      'a pre-vote that arrives after the timeout',
      '3 exact seed=28; timeout n1; run 100ms; cut n1 -> n2; run 100ms; crash n1; isolate n1; run until sent PreVote n2 -> n3',
      {},
      'leader',
    ],
    ['a duplicate in flight', `2 exact; ${LEADER}; command x=1 to n1`, { copies: 1 }, 'in flight 2 Accept n1 -> n2'],
    ['two duplicates of a request', `1 exact; ${LEADER}; command x=1 to n1`, { copies: 2 }, 'in flight 3 Request and leader n1'],
    ['a duplicate in flight in Raft', '2 exact protocol=raft; timeout n1', { copies: 1 }, 'in flight 2 RequestVote n1 -> n2'],
    ['a duplicate on a cut link', '2 exact; cut n1 -> n2; timeout n1', { copies: 1 }, 'in flight 2 Prepare n1 -> n2'],
    ['a pre-vote', `2 exact; ${LEADER}`, { candidacies: 1, timers: 1 }, 'sent PreVote'],
    ['a leader that loses its quorum', `2 exact; ${LEADER}; isolate n1`, { timers: 1 }, 'step-down n1'],
    ['a sync that waits for its group commit', '2 exact group=4; timeout n1', {}, 'leader n1'],
    [
      'an own promise that waits behind another sync',
      '3 exact; timeout n2; timeout n1; cut n1 -> n2; run until sync n2',
      {},
      'arrival Promise n2 -> n2',
    ],
  ])('finds and replays %s', (_, lines, bounds, condition) => {
    const { shown } = exploreScenario(scenario(lines), bounds, condition);
    expect(shown.map((s) => s.what.kind)).toContain('condition');
  });
});

describe('verdicts', () => {
  it('calls an outcome impossible only if the user chose every bound that cut the search', () => {
    const result = exploreScenario(scenario(`2 exact; ${LEADER}`), {}, 'leader n2');
    const byDefault = { ...result, chosenBounds: ['crashes'] as const };
    expect(describeUnreachedCondition(byDefault, 'leader n2')).toBe('“leader n2” was not reached within these bounds');
    expect(listBoundsToRaise(byDefault, termsOf()).map((b) => b.name)).toEqual(['candidacies', 'commands', 'crashes', 'copies', 'timers']);
    const chosen = { ...result, chosenBounds: MODEL_CHECKER_FAULTS };
    expect([describeUnreachedCondition(chosen, 'leader n2'), describeNoViolation(chosen)]).toEqual([
      '“leader n2” cannot happen in executions without new reads or membership changes',
      'No invariant can be violated in executions without new reads or membership changes',
    ]);
    expect(describeUnreachedCondition({ ...chosen, unconfirmed: [{ kind: 'condition' }] }, 'leader n2')).toBe(
      '“leader n2” may be possible',
    );
  });

  it('offers only more states after a search that ran out of them', () => {
    const result = exploreScenario(scenario('3 clients=0'), { candidacies: 1, states: 20 });
    const offers = listBoundsToRaise({ ...result, chosenBounds: [] }, termsOf()).filter(({ raised }) => raised !== null);
    expect(offers).toMatchObject([{ name: 'states', raised: 40 }]);
  });

  it('names what it did not explore, once', () => {
    const verdictsFor = (bounds: Partial<ExplorationBounds>): string[] => {
      const result = { ...exploreScenario(scenario(`1 exact window=1 alpha=1; ${LEADER}`), bounds), chosenBounds: EXPLORATION_BOUND_NAMES };
      return [describeNoViolation(result), describeUnexplored(result)];
    };
    expect(verdictsFor({ reads: 1 })).toEqual([
      'No invariant can be violated in executions without membership changes',
      expect.stringMatching(/^Not explored: membership changes, link changes/),
    ]);
    expect(verdictsFor({ reads: 1, changes: 1 })[0]).toBe('No invariant can be violated');
  });

  it('does not call a slot open if its entry is chosen above a gap', () => {
    const gap = `3 exact; ${LEADER}; command x=1 to n1; drop next Accept 1 n1 -> n2; drop Accept 1 n1 -> n3; command x=2 to n1; run until chosen 2`;
    const result = { ...exploreScenario(scenario(gap), {}), chosenBounds: MODEL_CHECKER_FAULTS };
    expect([1, 2].map((slot) => describeSlotWithoutEntry(result, `Slot ${slot}`, slot))).toEqual([
      'Slot 1 stays open',
      'Slot 2 already holds x=2',
    ]);
  });

  it.each<readonly [string, string, Partial<ExplorationBounds>, string]>([
    ['the network duplicates it', `2 exact; ${LEADER}; command x=1 to n1`, { copies: 1 }, 'proposal 1 and in flight 2 Accept n1 -> n2'],
    ['its receiver is paused', `2 exact; ${LEADER}; pause n1; timeout n2`, {}, 'arrival Prepare n2 -> n1 and leader n1'],
    ['its receiver is busy', `2 exact receive=2ms; ${LEADER}; timeout n2`, {}, 'arrival Prepare n2 -> n1 and leader n1'],
    [
      'another disk syncs',
      '2 exact quorum1=1 quorum2=2; timeout n1; timeout n2',
      { states: 2_000 },
      'synced n1 and synced n2 and candidate n1 and candidate n2',
    ],
  ])('does not call impossible what holds only for the moment of a message when %s', (_, lines, bounds, condition) => {
    const { shown, limitations } = exploreScenario(scenario(lines), bounds, condition);
    expect([shown.some((s) => s.what.kind === 'condition'), limitations]).toEqual([false, ['coincidence']]);
  });

  it('raises only a default slot bound, and names a slot bound that cut the search', () => {
    expect(exploreScenario(scenario(TWO_LAZY_COMMANDS), {}).bounds.slots).toBe(2);
    const cut = exploreScenario(scenario(TWO_LAZY_COMMANDS), { slots: 1 });
    expect([cut.bounds.slots, cut.shown, cut.cutBy.includes('slots')]).toEqual([1, [], true]);
  });

  it('is not exhaustive if the condition needs a new command that the search does not send', { tags: ['slow'] }, () => {
    const limitationsFor = (condition: string): readonly string[] =>
      exploreScenario(scenario(`1 exact; ${LEADER}; command x=4`), { commands: 1 }, condition).limitations;
    expect(['chosen 1 y=9', 'read'].map(limitationsFor)).toEqual([['new-commands'], ['new-commands']]);
    expect(['chosen 2 x=4', 'acknowledged x=new1', 'chosen 1 no-op'].flatMap(limitationsFor)).toEqual([]);
  });

  it.each([
    ['lease-steps', `2 exact lease=100ms; ${LEADER}`, null],
    ['workload', '2 clients=1', null],
    ['condition', `2 exact; ${LEADER}`, 'loss Heartbeat'],
  ])('is not exhaustive with the limitation %s', (limitation, lines, condition) => {
    const result = exploreScenario(scenario(lines), {}, condition);
    expect([result.limitations, isExhaustive({ ...result, chosenBounds: MODEL_CHECKER_FAULTS })]).toEqual([[limitation], false]);
  });
});
