// @module-tag slow
import { expect, it } from 'vitest';
import { eachByTier } from '../../../base/tier-testing.ts';
import { RULE_PROPERTIES } from '../../../core/rule-code/properties.ts';
import { openSteppedScenario } from '../../../core/steps/testing.ts';
import { answerWhy } from '../../../core/steps/why/answer-why.ts';
import { checkDraft, type DraftCheck } from './check-draft.ts';
import { describeCallLegend } from '../model/call-legend.ts';
import { titleOfFinding } from '../model/finding-title.ts';
import { LEVELS, startingSource } from '../model/ladder/levels.ts';

const checkLevel = (levelId: string, source = startingSource([levelId])): Promise<DraftCheck> =>
  checkDraft({ source, levelId, oneValue: false });

const MISSED_WRITE = 'Your x=1 was acknowledged, but your read of x later missed it.';
const OTHER_HARMS: Readonly<Record<string, string>> = {
  'node-down': 'Your x=1 timed out: n1 and n2 had voted for it in slot 1, but no running node treated it as chosen.',
  'conflicting-votes': 'Your x=2 was acknowledged, but your read of x later missed it.',
  gap: 'The result is wrong: your read of x in slot 3 misses your x=1 from slot 1.',
  'outdated-vote': 'Invariant violated: n1 applies an entry that differs from the chosen entry.',
  retry: 'The result is wrong: your read of x in slot 4 misses your x=2 from slot 2. In slot 3, your x=1 was executed again.',
};

/** The scenario, its steps, and the answer to "Why?" about the node that makes the wrong call. */
function listTexts({ run, reported }: DraftCheck): string {
  const { source, index } = openSteppedScenario(run!.scenario);
  const why = answerWhy({ moment: source.momentAt(run!.endEvent), source, steps: index }, { kind: 'node', node: reported!.inRun!.node });
  return JSON.stringify([run!.scenario, [...index.between(0, run!.endEvent)], why]);
}

eachByTier(
  it,
  { slow: ({ id }) => ['node-down', 'power-failure', 'gap', 'retry'].includes(id) },
  LEVELS,
)('$id shows the call of its run and the harm, but not the rule', async ({ id, properties: [property] }) => {
  const check = await checkLevel(id);
  expect(check.reported).toMatchObject({ property, inRun: {} });
  expect(titleOfFinding(property!, check)).toBe(id === 'node-down' ? 'Can stall.' : 'Unsafe.');
  expect(check.harm!.text).toBe(OTHER_HARMS[id] ?? MISSED_WRITE);
  expect(check.consequence).toBe(id === 'node-down' ? 'stall' : 'wrong-data');
  expect(listTexts(check)).not.toContain(RULE_PROPERTIES[property!].description);
});

it('withholds the rule in the run for a partial repair, but not outside the levels', async () => {
  const source = 'function isDuplicate(sequence, lastSequence) { return sequence === lastSequence; }';
  const { description } = RULE_PROPERTIES['skips-earlier-command'];
  expect(listTexts(await checkLevel('retry', source))).not.toContain(description);
  expect(listTexts(await checkDraft({ source, levelId: null, oneValue: false }))).toContain(description);
});

it('translates the ballots and values of the call to those on the board', async () => {
  const { call, inRun } = (await checkLevel('late-accept')).reported!;
  expect(describeCallLegend(call, inRun!.entriesByValue)!).toBe("On the board, ballot `203` is 2.n3, `101` is 1.n1 and `'v1'` is x=1.");
});

it('follows a stall past the end of the scenario', async () => {
  const { harm } = await checkLevel('duplicate', 'function isChosen() { return false; }');
  expect(harm!.text).toMatch(/still have no reply/);
});

it('shows the unsafe case of a fixed quorum before its stall in a cluster of one node', async () => {
  const check = await checkLevel('node-down', startingSource(['node-down']).replace('>= size', '>= 2'));
  expect(check).toMatchObject({ levelOutcome: { kind: 'success' }, consequence: 'wrong-data' });
  expect(check.reported!.call.args[2]).toBeGreaterThan(3);
});
