// @module-tag slow
import { beforeAll, expect, it } from 'vitest';
import { describeEvent } from '../../../../core/narration/describe.ts';
import { REFERENCE_SOURCE } from '../../../../core/rule-code/reference.ts';
import { RULE_CASES } from '../../../../core/rule-code/testdata/cases.ts';
import { withRuleCode } from '../../../../core/scenario/rule-code.ts';
import { openSteppedScenario, type SteppedRun } from '../../../../core/steps/testing.ts';
import { answerWhy } from '../../../../core/steps/why/answer-why.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';
import { listNodeNotes } from '../../../../core/view/board/node-notes.ts';
import { sceneAtEnd } from '../../../../core/view/board/cluster-testing.ts';

beforeAll(loadRuleSandbox);

const ELECTION = 'cluster 3 exact clients=0\ntimeout n1';
const WRITE = `${ELECTION}\nrun until leader n1\ncommand x=1 to n1`;
const ONE_VALUE = 'cluster 3 exact one-value=yes\npropose n1 tea';
const WITHOUT_FSYNC = REFERENCE_SOURCE.replaceAll('fsync();', '');

const open = (scenario: string, source: string, focus?: readonly string[]): SteppedRun =>
  openSteppedScenario(withRuleCode(scenario, source, focus));
const stepsOf = ({ index }: SteppedRun): Step[] => index.after({ event: 0, index: -1 }, 100);
const textOf = ({ headline, sentences }: Step): string => [headline, ...sentences].join(' ');

it('tells a write by the calls of the code', () => {
  expect(stepsOf(open(WRITE, REFERENCE_SOURCE)).map(textOf)).toMatchInlineSnapshot(`
    [
      "3 nodes start without a leader. Every node runs your code.",
      "n1 starts an election with ballot 1.n1. n1 sends Prepare for ballot 1.n1 to n2 and n3. A ballot is a round and a node. The round is higher than any that the node has seen.",
      "n2 and n3 promise ballot 1.n1, and report no vote. n2 and n3 wait 1 ms for fsync before sending Promise. Until fsync ends, a crash could erase the write.",
      "n1 becomes the leader in ballot 1.n1. It uses the promises of n1 and n2.",
      "You send x=1 to n1.",
      "n1 proposes x=1 in slot 1, and sends Accept to n2 and n3.",
      "n2 and n3 vote for x=1 in slot 1 (ballot 1.n1). n2 has waited 1 ms, and n3 waits 1 ms for fsync before sending Accepted. x=1 is now chosen in slot 1: n1 and n2 have synced it to disk.",
      "n1 treats x=1 as chosen in slot 1. Your isChosen receives Accepted from n1 and n2, and returns true. n1 applies slot 1 and replies to you. Only the leader counts the replies. Its later messages tell the other nodes how far the log is chosen.",
      "You hear from n1 that x=1 is done, after 41 ms.",
      "The run has settled without violating an invariant. n1, n2 and n3 have applied the log up to slot 1, and the state is x=1.",
    ]
  `);
});

it('tells how a second value is chosen', () => {
  const scenario = 'cluster 3 exact one-value=yes\nisolate n3\npropose n1 tea\nrun 200ms\nheal\npropose n3 milk';
  expect(stepsOf(open(scenario, RULE_CASES['m01-no-votes-reported'])).map(textOf)).toMatchInlineSnapshot(`
    [
      "3 nodes try to choose one value. Every node runs your onPrepare. The other rules are built in. n1, n2 and n3 are the acceptors, and an acceptor can also propose.",
      "n3 is isolated.",
      "n1 wants v=tea, and starts an attempt with ballot 1.n1. n1 sends Prepare for ballot 1.n1 to n2 and n3. A ballot is a round and a node. The round is higher than any that the node has seen.",
      "n2 promises ballot 1.n1, and reports no vote. n2 waits 1 ms for fsync before sending Promise. Until fsync ends, a crash could erase the write.",
      "n1 moves on to Phase 2 in ballot 1.n1. It uses the promises of n1 and n2.",
      "n1 proposes v=tea, and sends Accept to n2 and n3.",
      "n2 votes for v=tea (ballot 1.n1). n2 has waited 1 ms for fsync before sending Accepted. v=tea is now chosen: n1 and n2 have synced it to disk.",
      "n1 treats v=tea as chosen.",
      "n2 treats v=tea as chosen, on receiving Decided.",
      "All links are healed.",
      "n3 wants v=milk, and starts an attempt with ballot 1.n3. n3 sends Prepare for ballot 1.n3 to n1 and n2.",
      "Your onPrepare goes wrong at n1: it replies Promise and reports no vote. It was given a Prepare for ballot 1.n3, while n1 has a vote for v=tea (ballot 1.n1). A promise must report every vote in node.votes, unchanged.",
      "n2 promises ballot 1.n3, and reports no vote. Your onPrepare goes wrong again at n2: it replies Promise and reports no vote.",
      "n3 moves on to Phase 2 in ballot 1.n3. It uses the promises of n1 and n3.",
      "n3 proposes v=milk, and sends Accept to n1 and n2.",
      "Invariant violated: A higher ballot proposes a value other than the chosen one.",
    ]
  `);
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
  expect(text).toMatchInlineSnapshot(
    `"At n3, onAccept receives an Accept for x=1 in slot 1 (ballot 1.n1), while n3 has a promise for ballot 1.n1. The function replies Reject, and leaves n3’s memory with a promise for ballot 1.n1 and no vote. n3 rejects the Accept for ballot 1.n1."`,
  );
});

it('explains a vote that is on disk but was not restored', () => {
  const { source, index, start } = open(`${WRITE}\nrun until acknowledged 1\ncrash n2\nrestart n2`, 'function restore() {}');
  const { state, causes } = answerWhy({ moment: source.momentAt(start), source, steps: index }, { kind: 'slot', slot: 1, node: 2 });
  expect([textOf(state), ...causes.map(({ text }) => text)]).toMatchInlineSnapshot(`
    [
      "n2 has x=1 from ballot 1.n1 in slot 1, on disk. x=1 is chosen in slot 1, and n1 knows it.",
      "n1 proposes x=1 in slot 1, and sends Accept to n2 and n3.",
      "n2 and n3 vote for x=1 in slot 1 (ballot 1.n1).",
      "x=1 is now chosen in slot 1: n1 and n2 have synced it to disk.",
      "Your restore goes wrong at n2: it leaves n2’s memory with no vote in slot 1. It was given the record of a vote for x=1 in slot 1 (ballot 1.n1), while n2 has no vote in slot 1. A restart must restore the last vote of each slot, with its ballot and value.",
    ]
  `);
});

it('shows a missing fsync on a promise to another node', () => {
  const wrong = stepsOf(open(ELECTION, WITHOUT_FSYNC)).find(({ kind }) => kind === 'rule-broken')!;
  expect(textOf(wrong)).toMatch(/^Your onPrepare goes wrong at n2/);
});

it.each([
  [REFERENCE_SOURCE, []],
  ['function restore() {}', ['in memory: no promise']],
])('notes on the board when a promise is only on disk (%#)', (source, restarted) => {
  const scene = sceneAtEnd(withRuleCode(`${WRITE}\nrun 100ms\ncrash n2\nrestart n2`, source));
  const notes = scene.frame.nodes.map((node) => listNodeNotes(scene, node, false).map(({ wordings }) => wordings[0]));
  expect(notes).toEqual([['leader, ballot 1.n1'], restarted, []]);
});

it('does not call a leader without a quorum reconfiguring', () => {
  const { frame } = sceneAtEnd(withRuleCode(`${ELECTION}\nrun until leader n1`, 'const isElected = () => true;'));
  expect(frame.nodes[0]).toMatchObject({ role: 'leader', change: '' });
});
