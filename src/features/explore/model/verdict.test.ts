import { describe, expect, it } from 'vitest';
import { MODEL_CHECKER_FAULTS, type ExplorationBounds } from '../../../core/search/bounds.ts';
import { protocolUiTextsOf } from '../../../protocols/catalog.ts';
import { exploreScenario } from './testing.ts';
import { describeNoViolation, describeUnreachedCondition, isExhaustive, listBoundsToRaise } from './verdict.ts';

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
    expect(listBoundsToRaise(byDefault, protocolUiTextsOf()).map((b) => b.name)).toEqual(['candidacies', 'copies', 'commands', 'timers']);
    const chosen = { ...result, chosenBounds: MODEL_CHECKER_FAULTS };
    expect([describeUnreachedCondition(chosen, 'leader n2'), describeNoViolation(chosen)]).toEqual([
      '“leader n2” cannot happen',
      'No invariant can be violated',
    ]);
    expect(describeUnreachedCondition({ ...chosen, unconfirmed: [{ kind: 'condition' }] }, 'leader n2')).toBe(
      '“leader n2” may be possible',
    );
  });

  it('raises only a default slot bound, and names a slot bound that cut the search', () => {
    expect(exploreScenario(scenario(TWO_LAZY_COMMANDS), {}).bounds.slots).toBe(2);
    const cut = exploreScenario(scenario(TWO_LAZY_COMMANDS), { slots: 1 });
    expect([cut.bounds.slots, cut.shown, cut.cutBy.includes('slots')]).toEqual([1, [], true]);
  });

  it('is not exhaustive if the condition needs a new command that the search does not send', () => {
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
