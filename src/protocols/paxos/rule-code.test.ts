// Worlds with rule code: their configuration, identity, errors and checks.
import { beforeAll, expect, it } from 'vitest';
import { deserializeSimState, serializeSimState } from '../../core/history/snapshot.ts';
import { advanceTimeline, makeTestTimeline } from '../../core/history/testing.ts';
import { REFERENCE_SOURCE } from '../../core/rule-code/reference.ts';
import { RULE_CASES } from '../../core/rule-code/testdata/cases.ts';
import { VOTE_KEEPS_FIRST_BALLOT } from '../../core/rule-code/testdata/edits.ts';
import { loadAndSetUpScenario } from '../../core/scenario/open-scenario.ts';
import { withRuleCode } from '../../core/scenario/rule-code.ts';
import { configuredQuorumSize, DEFAULT_CONFIG, makeAnyWorld, parseWorldConfig, type SimulationInput } from '../../core/sim/index.ts';
import { validateInput } from '../../core/sim/validate-input.ts';
import { projectSides } from '../../core/view/project-quorums.ts';
import { unwrapOrReject } from '../../runtime/host/rejected-error.ts';
import { loadRuleSandbox } from '../../runtime/sandbox/load-sandbox.ts';

beforeAll(loadRuleSandbox);

const code = (source: string) => ({ rules: { api: 1, source } }) as const;
const makeWorld = (source: string) => makeAnyWorld({ config: { ...DEFAULT_CONFIG, ...code(source) } });

it.each([
  [{ protocol: 'raft' }, 'only with Paxos'],
  [{ engine: 6 }, 'needs engine 7'],
  [{ witnesses: 1 }, 'cannot have witnesses'],
  [{ quorum2: 2 }, 'cannot have configured quorum sizes'],
  [{ switches: ['no-dedup'] }, 'cannot have rule switches'],
  [{ rules: { api: 2, source: '' } }, 'expected {"api": 1'],
  [{ rules: null }, 'rules is null'],
])('[U1] refuses %j', (settings, error) => {
  expect(() => unwrapOrReject(parseWorldConfig({ ...code(''), ...settings }))).toThrow(error);
});

it.each<SimulationInput>([
  { kind: 'add-node' },
  { kind: 'reconfigure', members: [1], policy: 'alpha-window' },
  { kind: 'break-rule', name: 'no-dedup' },
])('[U1] refuses the input $kind', (input) => {
  expect(validateInput(makeWorld(''), input)).toContain('A run with rule code cannot have');
});

it('[U1] includes the source in the digest', () => {
  const digests = [makeWorld('// a'), makeWorld('// b'), makeAnyWorld({ config: DEFAULT_CONFIG })].map((world) => world.digest());
  expect(new Set(digests).size).toBe(3);
});

it('[U1] halts at an error of the code, and keeps the past', () => {
  const timeline = makeTestTimeline(code('function isChosen() {\n  return null.length;\n}'));
  expect(() => advanceTimeline(timeline, 1000)).toThrow('the run ends');
  expect(timeline.stopped()).toMatch(/^The rule code stopped the run before event \d+\. Line 2 /);
  timeline.seek(1);
  expect(timeline.forward()?.number).toBe(1);
});

it('continues from a snapshot', () => {
  const timeline = makeTestTimeline(code(REFERENCE_SOURCE));
  advanceTimeline(timeline, 100);
  const restored = deserializeSimState(serializeSimState(timeline.shown));
  advanceTimeline(timeline, 100);
  while (restored.event < 200) restored.step([]);
  expect(restored.world.digest()).toBe(timeline.shown.world.digest());
});

it.each([
  ['v03-even-quorums', [2, 3]],
  ['m05-half-is-majority', [3, 3]],
] as const)('[U5] the checks count %s with quorums of %j among four nodes', (name, sizes) => {
  const config = { ...DEFAULT_CONFIG, nodes: 4, ...code(RULE_CASES[name]) };
  expect([configuredQuorumSize(config, 'phase1'), configuredQuorumSize(config, 'phase2')]).toEqual(sizes);
});

const HELD_ACCEPT = 'timeout n1; run until leader n1; command x=1 to n1; hold next Accept n1 -> n3; run 100ms; timeout n2';
const MISSED_PREPARE = `${HELD_ACCEPT}; drop next Prepare n2 -> n3; command y=2 to n2; run 100ms`;

it.each([
  ['m09-accepted-without-vote', `${HELD_ACCEPT}; run 100ms`],
  ['m13-vote-keeps-promise', MISSED_PREPARE],
  ['m21-restore-ignores-vote-ballot', `${MISSED_PREPARE}; crash n3; restart n3`],
] as const)('[U6] a late Accept violates I3 with %s, but not with the reference', (name, lines) => {
  const scenario = `cluster 3 exact timeout=10s resend=10s heartbeat=2s; ${lines}; deliver Accept n1 -> n3; run 100ms`.replaceAll(
    '; ',
    '\n',
  );
  const findViolation = (source: string) => unwrapOrReject(loadAndSetUpScenario(withRuleCode(scenario, source))).violation?.invariant;
  expect([RULE_CASES[name], REFERENCE_SOURCE].map(findViolation)).toEqual(['I3', undefined]);
});

it.each([
  ['I2', VOTE_KEEPS_FIRST_BALLOT, /^n1 has stored a vote that differs from the Accept/],
  ['I4', 'function onAccept() { fsync(); accepted(); }', /^n1 crashed, and its disk lacks a /],
])('%s does not presume that an acceptor stores what it is asked to', (invariant, source, says) => {
  const scenario = `cluster 3 exact one-value=yes
go on
propose n1 tea to n1 n2
run 25ms
send Accept n1 to n1
run 25ms
crash n1
restart n1
propose n3 coffee ballot 2 to n2 n3
run 25ms
send Accept n3 to n1
run 25ms`;
  expect(unwrapOrReject(loadAndSetUpScenario(withRuleCode(scenario, source))).violation).toMatchObject({
    invariant,
    says: expect.stringMatching(says),
  });
});

it('does not say that a side of a partition has enough nodes, because the code decides that', () => {
  expect(projectSides(makeWorld('const isChosen = () => false;')).map((side) => side.quorums)).toEqual([null]);
});
