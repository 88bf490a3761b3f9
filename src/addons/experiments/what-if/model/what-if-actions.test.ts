// Replaying what-if actions with unchanged settings must reproduce the original run's recorded inputs exactly.
import { describe, expect, it } from 'vitest';
import { eachByTier, seedRangesByTier } from '../../../../base/tier-testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { parseCondition } from '../../../../core/scenario/condition.ts';
import { BUILT_IN_SCENARIOS } from '../../../../core/scenario/built-in-scenarios.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { mappedNodeId, applyRoleMapping, swapNodeMapping, replayWhatIfActions } from './replay-actions.ts';
import {
  adaptActionToOtherProtocol,
  describeWhatIfAction,
  describeActionTrigger,
  printTriggerCondition,
  whatIfActionsToScenario,
} from './what-if-actions.ts';
import { makeRandomWhatIfRun, runFromScenario, deriveWhatIfActionsSync } from './testing.ts';

const replay = ({ header, journal, events }: FlattenedRun, actions = deriveWhatIfActionsSync({ header, journal, events })) =>
  drainGenerator(replayWhatIfActions(header, actions));
describe('what-if actions', () => {
  eachByTier(
    it,
    { slow: ({ id }) => ['failover', 'raft-early-commit', 'livelock', 'race', 'members-window', 'torn-write'].includes(id) },
    BUILT_IN_SCENARIOS,
  )('reproduces the scenario $id when replayed with the same settings', (world) => {
    const run = runFromScenario(world.text);
    const replayed = replay(run);
    expect(replayed.ends, world.id).toBeNull();
    expect(replayed.journal, world.id).toEqual(run.journal);
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 8, soak: 40 }))
    it(`reproduces random runs when replayed with the same settings, ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = makeRandomWhatIfRun(seed);
        const replayed = replay(run);
        expect(replayed.ends, `seed ${seed}`).toBeNull();
        expect(replayed.journal, `seed ${seed}`).toEqual(run.journal);
      }
    });

  it("describes each action's trigger and prints it in the scenario language", () => {
    const run = runFromScenario(BUILT_IN_SCENARIOS.find((w) => w.id === 'leader-dies')!.text);
    for (const step of deriveWhatIfActionsSync(run)) {
      expect(describeWhatIfAction(step)).toMatch(/^[A-Z]/);
      expect(describeActionTrigger(step)).toMatch(/^When [^“]*$|later$|^At the same moment$/);
      if (printTriggerCondition(step) !== '')
        expect(parseCondition(printTriggerCondition(step))).toMatchObject({ ok: true, value: step.trigger });
    }
  });

  it('uses Raft terminology for a Raft run', () => {
    const text =
      'cluster 3 exact protocol=raft\ntimeout n1\nrun until in flight 1 AppendEntries 1 n1 -> n2\ndrop AppendEntries 1 n1 -> n2\nrun 1ms';
    const [drop, set] = deriveWhatIfActionsSync(runFromScenario(`${text}\nset checkpoint=10\nrun 1ms`)).slice(-2);
    for (const words of [describeWhatIfAction(drop!), describeActionTrigger(drop!)]) expect(words).toContain('AppendEntries for index 1');
    expect(describeWhatIfAction(set!)).toBe('Set snapshot interval to 10');
  });

  it('gives the same scenario whatever the key order of the journal', () => {
    const run = runFromScenario(BUILT_IN_SCENARIOS.find((w) => w.id === 'race')!.text);
    const reordered = { ...run, journal: run.journal.map(({ event, at, input }) => ({ input, at, event })) };
    expect(whatIfActionsToScenario(reordered, deriveWhatIfActionsSync(run), 'Race')).toEqual({
      ok: true,
      value: expect.not.stringContaining('different time'),
    });
  });

  for (const { seeds, label, tags } of seedRangesByTier({ slow: 4, soak: 20 }))
    it(`converts to a scenario that runs, ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = makeRandomWhatIfRun(seed);
        const text = whatIfActionsToScenario(run, deriveWhatIfActionsSync(run), 'What I did');
        if (!text.ok) throw new Error(`seed ${seed}: ${text.error}`);
        expect(text.value).toMatch(/^engine \d+$/m);
        expect(loadAndSetUpScenario(text.value)).toMatchObject({ ok: true });
      }
    });
});

describe('role mapping', () => {
  it('swaps the roles of two nodes', () => {
    const mapping = swapNodeMapping(new Map(), 1, 2);
    expect([1, 2, 3].map((n) => mappedNodeId(mapping, n))).toEqual([2, 1, 3]);
    const next = swapNodeMapping(mapping, 3, 1);
    expect([1, 2, 3].map((n) => mappedNodeId(next, n))).toEqual([2, 3, 1]);
  });

  it('maps node IDs and leaves other numbers unchanged', () => {
    const mapping = swapNodeMapping(new Map(), 1, 2);
    expect(applyRoleMapping({ kind: 'crash', node: 1, keeps: 1 }, mapping)).toEqual({ kind: 'crash', node: 2, keeps: 1 });
    expect(applyRoleMapping({ kind: 'partition', groups: [[1, 3], [2]] }, mapping)).toEqual({ kind: 'partition', groups: [[2, 3], [1]] });
    expect(applyRoleMapping({ slot: 1, from: 100, to: 1 }, mapping)).toEqual({ slot: 1, from: 100, to: 2 });
  });
});

it('waits for a leader of the other protocol before it cancels a membership change', () => {
  const timing = { delayMicros: 0, simultaneousEventsBefore: 0, eventsAtSameTime: 0, event: 50, at: 90_000, waitedMicros: 1_000, slot: 1 };
  const cluster = {
    protocol: 'multi-paxos',
    leader: 1,
    nodeCount: 3,
    openUserCommands: 0,
    followsChoice: false,
    isFromScenario: false,
  } as const;
  const directive = { kind: 'input', input: { kind: 'cancel-reconfigure' } } as const;
  expect(adaptActionToOtherProtocol({ ...timing, ...cluster, directive, trigger: null }).trigger).toMatchObject({ kind: 'leader' });
});
