// Each listed scenario with a rule off must lead to a visible harm, which the rule prevents.
import { expect, it } from 'vitest';
import type { EventNumber } from '../../../../base/index.ts';
import { eachByTier } from '../../../../base/tier-testing.ts';
import type { ClaimKind } from '../../../../core/claims/claim.ts';
import { listHarms } from '../../../../core/harm/harm-tracker.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { findBuiltInScenario, LISTED_SCENARIOS, type BuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { conditionHolds, parseCondition } from '../../../../core/scenario/condition.ts';
import { parseScenario } from '../../../../core/scenario/parse-scenario.ts';
import { isBrokenOnPurpose } from '../../../../core/sim/config/unsafe-config.ts';
import { makeSteppedRun } from '../../../../core/steps/testing.ts';
import type { FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { unwrapOrReject } from '../../../../runtime/host/rejected-error.ts';
import { FakeBrowserStorage, HostTestPage, PAINT_WAIT_MS } from '../../../../runtime/host/testing.ts';
import { makeTestJobContext } from '../../../../runtime/jobs/testing.ts';
import type { ComparisonReport } from './comparison-report.ts';
import { compareWithRuleOn } from './rule-on.ts';

const MAX_PRESSES_OF_NEXT = 20;
const MAX_STEPS_AFTER_HARM = 2;
/** The run with the rule on must also stay safe for this many events after its end. */
const LATER_EVENTS = 300;
/** A run for one value has its own step for two chosen values. */
const HARM_STEP_KINDS: readonly ClaimKind[] = ['harm', 'conflicting-choice'];

function hasRuleOff({ text }: BuiltInScenario): boolean {
  const { config, blocks } = unwrapOrReject(parseScenario(text));
  const directives = blocks.flatMap(({ steps }) => steps.map(({ directive }) => directive));
  return isBrokenOnPurpose(config) || directives.some((directive) => directive.kind === 'input' && directive.input.kind === 'break-rule');
}

async function open({ title, text }: BuiltInScenario): Promise<HostTestPage> {
  const page = await HostTestPage.open(new FakeBrowserStorage(), { fallback: { title, scenario: text } });
  await page.request('board', { view: 'cluster' });
  await page.advance(PAINT_WAIT_MS);
  return page;
}

/** Returns the steps that Next displays before the scenario's end. */
async function pressNextToEnd(page: HostTestPage): Promise<Step[]> {
  const end = page.run.tipEvent;
  const steps: Step[] = [];
  while ((await page.request('show-step', { to: 'next' })).moved) {
    await page.advance(PAINT_WAIT_MS);
    const step = page.frame.frame.board!.step!;
    if (step.event > end) break;
    steps.push(step);
  }
  return steps;
}

async function compare(page: HostTestPage): Promise<ComparisonReport> {
  const { text: trace } = await page.request('save');
  return compareWithRuleOn({ trace, branch: page.run.branches.find(({ current }) => current)!.id }, makeTestJobContext().context);
}

function replay({ header, journal }: FlattenedRun, events: EventNumber): Moment {
  const moment = Moment.first(header);
  while (moment.event < events && moment.step(journal) !== null);
  return moment;
}

eachByTier(
  it,
  { quick: ([id]) => id === 'phantom-write', slow: 'all' },
  LISTED_SCENARIOS.filter(hasRuleOff).map((scenario) => [scenario.id, scenario] as const),
)('Next leads %s to its harm, and the same actions do none with the rule on', async (_, scenario) => {
  const page = await open(scenario);
  expect(page.frame.frame.violation, 'it opens before the violation').toBeNull();
  const steps = await pressNextToEnd(page);
  const presses = steps.findLastIndex(({ kind }) => HARM_STEP_KINDS.includes(kind)) + 1;
  const headlines = steps.map(({ headline }) => headline).join('\n');
  expect(presses, headlines).toBeGreaterThan(0);
  expect(presses, headlines).toBeLessThanOrEqual(MAX_PRESSES_OF_NEXT);
  expect(steps.length - presses, headlines).toBeLessThanOrEqual(MAX_STEPS_AFTER_HARM);

  const { runs, warnings } = await compare(page);
  const [{ run: ruleOff }, { run: ruleOn }] = runs;
  expect(warnings, 'every action is repeated').toEqual([]);
  expect(listHarms(replay(ruleOff, ruleOff.events))).not.toEqual([]);
  const end = replay(ruleOn, ruleOn.events + LATER_EVENTS);
  expect([listHarms(end), end.violation]).toEqual([[], null]);
});

it('with the rule on, the phantom write gets no reply from n1, succeeds after a retry, and is read', { tags: ['slow'] }, async () => {
  const { runs } = await compare(await open(findBuiltInScenario('phantom-write')!));
  const { header, journal, events } = runs[1].run;
  const steps = makeSteppedRun(header, journal).index.upTo({ event: events, index: Infinity }, 50);
  expect(steps.filter(({ kind }) => ['crash', 'retry', 'answered'].includes(kind)).map(({ headline }) => headline)).toEqual([
    'The leader n1 crashes.',
    'You have no reply in time, and send x=7 again, to n2.',
    expect.stringContaining('from n2 that x=7 is done'),
    expect.stringContaining('from n2 that x is 7'),
  ]);
});

it('with Phase 1, the second proposer of one-phase learns the value of the first', { tags: ['slow'] }, async () => {
  const { runs } = await compare(await open(findBuiltInScenario('one-phase')!));
  const { world, violation, checks } = replay(runs[1].run, runs[1].run.events);
  expect(conditionHolds(unwrapOrReject(parseCondition('chosen 1 v=tea on n5')), null, world, violation, checks)).toBe(true);
});
