import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { ruleOfStep } from '../../../../core/rules/rule-of-step.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { breaksSafety, ruleSwitchesOf } from '../../../../core/sim/config/switches.ts';
import { makeSteppedRun, openSteppedScenario } from '../../../../core/steps/testing.ts';
import { replayFlattenedRun, toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import { chooseOutcome, ruleExampleOf } from './break-line.ts';
import { breakLine, runRuleExample, type BrokenRun } from '../job/break-line.ts';
import { writeLinearTrace } from '../job/search-findings.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { PROTOCOL_NAMES, type AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import { ruleCatalogOf } from '../../../../protocols/rules.ts';
import { ClientHistory } from '../../../../core/checks/linearizability/client-history.ts';
import { checkLinearizability } from '../../../../core/checks/linearizability/check.ts';
import { ONE_VALUE_SWITCHES } from '../../../../protocols/paxos/algorithm/switches.ts';

function stepsOfTrace({ trace }: BrokenRun): Step[] {
  const { header, journal, events } = toFlattenedRun(unwrapOrReject(readTrace(trace)).run, 0);
  return [...makeSteppedRun(header, journal).index.between(0, events)];
}

/** The linearizability checker confirms the harm from the clients' replies, and no two writes are alike. */
function expectHarmAtEnd({ trace }: BrokenRun): void {
  const run = toFlattenedRun(unwrapOrReject(readTrace(trace)).run, 0);
  const history = new ClientHistory();
  for (const { record } of replayFlattenedRun(run)) history.observe(record);
  expect(checkLinearizability(history).window).not.toBeNull();
  expect(history.operations().find(({ answered }) => answered === run.events - 1)?.operation.op).toBe('get');
  const values = history.operations().flatMap(({ operation }) => (operation.op === 'put' ? operation.value : []));
  expect(values).toEqual([...new Set(values)]);
}

function expectStallAtEnd(run: BrokenRun): void {
  const steps = stepsOfTrace(run);
  const captions = steps.flatMap(({ headline, sentences }) => [headline, ...sentences]).join(' ');
  expect(captions).toContain('skip the rule “otherwise: propose a no-op”');
  expect(captions).not.toContain('skip-no-op');
  expect(steps.filter(({ kind }) => kind === 'gap-skipped' || kind === 'violation').map(({ label }) => label)).toEqual([
    'Gap left open',
    'Stalled',
  ]);
  expect(steps.at(-1)!.claims.map(({ kind }) => kind)).toEqual(['gap-skipped', 'pending']);
  expect(run.harm).toMatch(/^y=2 is chosen in slot 2, but cannot be applied, because slot 1 stays open\. You wait/);
}

it('the stored example of skip-no-op ends in a stall', () => {
  expectStallAtEnd(runRuleExample(ruleExampleOf({ protocol: 'multi-paxos' }, 'skip-no-op')));
});

describe.each(PROTOCOL_NAMES)('the stored example in %s', (protocol) => {
  eachByTier(
    it,
    { quick: 1, slow: 4 },
    ruleSwitchesOf(protocol).filter(breaksSafety),
  )('of %s points out the missing line, violates an invariant, and ends with a read that misses a write', (ruleSwitch) => {
    const example = runRuleExample(ruleExampleOf({ protocol, oneValue: false }, ruleSwitch));
    const steps = stepsOfTrace(example).filter((step) => step.event > example.start);
    expect(steps).toHaveLength(example.steps);
    const removal = steps.findIndex(({ claims: [claim] }) => claim?.kind === 'input' && claim.input.kind === 'break-rule');
    expect(steps.slice(removal + 1).length).toBeLessThanOrEqual(36);
    const claims = steps.flatMap((step) => step.claims);
    expect(
      claims.some((claim) => claim.kind === 'answered' && claim.operation.op === 'put'),
      'shows the write',
    ).toBe(true);
    expect(steps.map((step) => step.kind)).toContain('violation');
    expectHarmAtEnd(example);
    expect(steps.filter((step) => step.kind === 'rule-skipped')).toMatchObject([{ claims: [{ ruleSwitch, action: {} }] }]);
  });
});

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  ONE_VALUE_SWITCHES,
)('the stored example of %s for one value strikes out its line, and ends with two decisions', (ruleSwitch) => {
  const example = runRuleExample(ruleExampleOf({ protocol: 'multi-paxos', oneValue: true }, ruleSwitch));
  const steps = stepsOfTrace(example);
  expect(example.steps).toBeLessThanOrEqual(25);
  expect(steps.flatMap(({ claims }) => claims).findLast((claim) => claim.kind === 'decisions-known')!.decisions).toHaveLength(2);
  const config = { ...unwrapOrReject(readTrace(example.trace)).run.header.config, switches: [ruleSwitch] };
  const { lines } = ruleOfStep(steps.find(({ kind }) => kind === 'rule-skipped')!.claims, config, ruleCatalogOf(config))!;
  expect(lines.filter(({ isRemoved }) => isRemoved)).toMatchObject([{ ruleSwitch }]);
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['multi-paxos', 'lease=400ms follower-lease=200ms', 'command x? follower-lease to n2'],
  ['raft', 'lease=400ms', 'command x? leader-lease to n1'],
] as const)('an ordinary %s run shows a line for every rule switch', (protocol, leases, leaseRead) => {
  const actions = [
    'crash n3',
    'command x=1 to n1',
    'command x? quorum to n1',
    leaseRead,
    'restart n3',
    'add-node',
    'reconfigure n1 n2 n3 n4',
  ];
  const script = ['run 500ms', 'timeout n1', ...actions].map((action) => `${action}\nrun 300ms`).join('\n');
  const scenarios = [`cluster 3 exact protocol=${protocol} timeout=10s heartbeat=50ms checkpoint=1 ${leases}\n${script}`];
  if (protocol === 'multi-paxos')
    scenarios.push(
      'cluster 3 exact\nholds n1 promised 1.n1, voted 1 1.n1 x=1\ntimeout n1\nrun 50ms',
      'cluster 3 exact\nholds n1 promised 1.n1, voted 2 1.n1 x=1\ntimeout n1\nrun 50ms',
    );
  const shown = scenarios.flatMap((scenario) => {
    const { index, source, start } = openSteppedScenario(scenario);
    const { config } = source.momentAt(0).world;
    return [...index.between(0, start)].flatMap(({ claims }) =>
      ruleOfStep(claims, config, ruleCatalogOf(config))?.lines.map((line) => line.ruleSwitch),
    );
  });
  expect(ruleSwitchesOf(protocol).filter((name) => !shown.includes(name))).toEqual([]);
});

describe('breaking a line of a run', () => {
  async function breakAt(scenario: string, kind: Step['kind'], ruleSwitch: AnyRuleSwitch) {
    const { header, journal, startEvent } = unwrapOrReject(loadAndSetUpScenario(scenario));
    const original = [...makeSteppedRun(header, journal).index.between(0, startEvent)];
    const event = original.findLast((step) => step.kind === kind)!.event - 1;
    const trace = writeLinearTrace('Original', { header, journal }, startEvent, null);
    const found = await breakLine({ trace, branch: 0, event, ruleSwitch }, makeTestJobContext<number>().context);
    return { found, before: original.filter((step) => step.event <= event) };
  }

  const WRITE = 'timeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until acknowledged 1';

  it('keeps the earlier steps, even if the switch would have changed them', { tags: ['slow'] }, async () => {
    const { found, before } = await breakAt(`cluster 3 exact\n${WRITE}`, 'learned', 'small-quorum');
    const steps = stepsOfTrace(found!);
    expect(steps.slice(0, before.length)).toEqual(before);
    expect(steps[before.length]).toMatchObject({ label: 'Line removed', event: found!.start });
    expect(steps.map((s) => s.kind).filter((kind) => kind === 'rule-skipped' || kind === 'violation')).toEqual([
      'rule-skipped',
      'violation',
    ]);
  });

  it('needs no further fault if the run’s own future goes wrong', { tags: ['slow'] }, async () => {
    const scenario = `cluster 3 exact\n${WRITE}\ncrash n1\ntimeout n2\nrun 100ms`;
    const { found } = await breakAt(scenario, 'adopt', 'own-value');
    const { journal } = toFlattenedRun(unwrapOrReject(readTrace(found!.trace)).run, 0);
    expect(journal.filter(({ event }) => event >= found!.start).map(({ input }) => input.kind)).toEqual(['go-on', 'command']);
    expect(found!.harm).toBe('You are told that x=1 is done. Later, a read finds that x is absent.');
  });

  it.each([
    ['multi-paxos', 'vote-before-sync'],
    ['raft', 'any-log'],
  ] as const)('continues past the violation until a client sees harm: %s, %s', { tags: ['slow'] }, async (protocol, ruleSwitch) => {
    const { found } = await breakAt(`cluster 3 exact protocol=${protocol}\n${WRITE}`, 'propose', ruleSwitch);
    expectHarmAtEnd(found!);
  });

  it.each([
    [20, 10, 'found'],
    [30, 20, 'found'],
    [38, 20, 'example'],
  ])('of a run with %i steps and an example with %i, shows the %s one', (foundSteps, exampleSteps, shown) => {
    const makeRun = (trace: string, steps: number): BrokenRun => ({ trace, steps, start: 0, harm: '' });
    expect(chooseOutcome(makeRun('found', foundSteps), makeRun('example', exampleSteps)).trace).toBe(shown);
  });

  eachByTier(it, { slow: 1 }, ['own-value', 'small-quorum', 'skip-phase-1'] as const)(
    'continues a run for one value to two decisions: %s',
    async (ruleSwitch) => {
      const { found } = await breakAt('cluster 3 exact one-value=yes proposers=2\npropose n4 tea\nrun 1s', 'value-selected', ruleSwitch);
      const learned = stepsOfTrace(found!).flatMap(({ claims }) => claims.filter((claim) => claim.kind === 'decision-learned'));
      expect(learned.at(-1)!.entry).not.toEqual(learned[0]!.entry);
    },
  );

  it('ends in a stall without the no-op', { tags: ['slow'] }, async () => {
    const intact = ruleExampleOf({ protocol: 'multi-paxos' }, 'skip-no-op').replace('set break=skip-no-op', '');
    expectStallAtEnd((await breakAt(`${intact}\nrun 100ms`, 'fill', 'skip-no-op')).found!);
  });

  it('gives up if the line never matters', { tags: ['slow'] }, async () => {
    expect((await breakAt(`cluster 1 exact\n${WRITE}`, 'learned', 'overwrite-lease')).found).toBeNull();
  });
});
