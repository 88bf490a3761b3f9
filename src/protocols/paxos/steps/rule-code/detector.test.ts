import { beforeAll, expect, it } from 'vitest';
import { notate } from '../../../../base/index.ts';
import { describeEvent } from '../../../../core/narration/describe.ts';
import { REFERENCE_SOURCE } from '../../../../core/rule-code/reference.ts';
import { RULE_CASES } from '../../../../core/rule-code/testdata/cases.ts';
import { withRuleCode } from '../../../../core/scenario/rule-code.ts';
import { openSteppedScenario, type SteppedRun } from '../../../../core/steps/testing.ts';
import { answerWhy } from '../../../../core/steps/why/answer-why.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';
import { describePaxosRecovery } from '../../presentation/describe-recovery.ts';
import { diskRowsAtRecovery } from '../../../../core/narration/recovery.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';

beforeAll(loadRuleSandbox);

const ELECTION = 'cluster 3 exact clients=0\ntimeout n1';
const WRITE = `${ELECTION}\nrun until leader n1\ncommand x=1 to n1`;
const ONE_VALUE = 'cluster 3 exact one-value=yes\npropose n1 tea';
const WITHOUT_FSYNC = REFERENCE_SOURCE.replaceAll('fsync();', '');

const open = (scenario: string, source: string, focus?: readonly string[]): SteppedRun =>
  openSteppedScenario(withRuleCode(scenario, source, focus));
const stepsOf = ({ index }: SteppedRun): Step[] => index.after({ event: 0, index: -1 }, 100);
const textOf = ({ headline, sentences }: Step): string => notate([headline, ...sentences].join(' '));

it('tells a write by the calls of the code', () => {
  expect(stepsOf(open(WRITE, REFERENCE_SOURCE)).map(textOf)).toMatchInlineSnapshot();
});

it('tells how a second value is chosen', () => {
  const scenario = 'cluster 3 exact one-value=yes\nisolate n3\npropose n1 tea\nrun 200ms\nheal\npropose n3 milk';
  expect(stepsOf(open(scenario, RULE_CASES['m01-no-votes-reported'])).map(textOf)).toMatchInlineSnapshot();
});

it('gives a step to the first violation of each property in the focus', () => {
  const listMistakes = (focus?: readonly string[]): string[] =>
    stepsOf(open(WRITE, WITHOUT_FSYNC, focus)).flatMap(({ kind, calls }) => (kind === 'rule-broken' ? calls![0]!.call.name : []));
  expect(listMistakes()).toEqual(['onPrepare', 'onAccept']);
  expect(listMistakes(['accept-waits-for-fsync'])).toEqual(['onAccept']);
});

it.each([
  [ELECTION, 'No running node is a leader.'],
  [ONE_VALUE, 'n1 has not reached a decision. Nothing is chosen yet.'],
])('ends endless attempts as a stall', (scenario, state) => {
  const steps = stepsOf(open(scenario, 'function isElected() { return false; }'));
  expect(steps.length).toBeLessThan(12);
  expect(textOf(steps.at(-1)!)).toBe(`The run has stalled. ${state}`);
});

it('ends with the message and the line of an error', () => {
  const steps = stepsOf(open(WRITE, 'function isChosen() {\n  throw new Error("not yet");\n}'));
  expect(textOf(steps.at(-1)!)).toMatch(/^The run stops here, because your isChosen fails in line 2\. .*not yet/);
});

it('describes a rejection without the built-in reason or rule', () => {
  const run = open(WRITE, RULE_CASES['m17-accept-needs-higher']);
  const { record, world } = run.source.momentAt(stepsOf(run).find(({ label }) => label === 'Reject')!.event);
  const { text, rules } = describeEvent(record!, world);
  expect(rules).toEqual([]);
  expect(notate(text)).toMatchInlineSnapshot();
});

it('explains a vote that is on disk but was not restored', () => {
  const { source, index, start } = open(`${WRITE}\nrun until acknowledged 1\ncrash n2\nrestart n2`, 'function restore() {}');
  const { state, causes } = answerWhy({ moment: source.momentAt(start), source, steps: index }, { kind: 'slot', slot: 1, node: 2 });
  expect([textOf(state), ...causes.map(({ text }) => notate(text))]).toMatchInlineSnapshot();

  const before = asPaxosWorld(source.momentAt(start - 1).world);
  const after = before.clone();
  const record = after.apply({ kind: 'restart', node: 2 }, after.now);
  const recovery = describePaxosRecovery(diskRowsAtRecovery(before, record, 2), after.node(2), record);
  expect(recovery.map(({ text }) => notate(text))).toMatchInlineSnapshot();
});
