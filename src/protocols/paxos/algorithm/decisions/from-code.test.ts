import { beforeAll, expect, it } from 'vitest';
import { REFERENCE_SOURCE } from '../../../../core/rule-code/reference.ts';
import { RULE_CASES } from '../../../../core/rule-code/testdata/cases.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';
import type { PaxosNodeEffect } from '../effects.ts';
import type { Message, ReportedVote } from '../messages.ts';
import { recoverNode } from '../recovery.ts';
import { stepPaxosNode } from '../step.ts';
import {
  decisionsOfKind,
  deliverMessage,
  fireTimer,
  makeBallot,
  makePutEntry,
  makePutRequest,
  makeTestLeader,
  makeTestSettings,
  messagesAwaitingSync,
  sentMessages,
  startTestNode,
} from '../testing.ts';

beforeAll(loadRuleSandbox);

const code = (source: string) => ({ rules: { api: 1, source } }) as const;
const argumentsOf = (effects: readonly PaxosNodeEffect[]) => decisionsOfKind(effects, 'rule-call').map(({ call }) => call.args);
const kindsOf = (effects: readonly PaxosNodeEffect[]) => effects.map(({ kind }) => kind);

const X = makePutEntry('x', '1');
const Y = makePutEntry('x', '2');
const promise = (round: number, votes: ReportedVote[] = []): Message => ({
  type: 'Promise',
  ballot: makeBallot(round, 1),
  firstSlot: 1,
  votes,
  chosenUpTo: 0,
  checkpointIndex: 0,
});
const accept = (round: number): Message => ({ type: 'Accept', ballot: makeBallot(round, 1), slot: 1, entry: X, commitIndex: 0 });

function makeCandidate(source: string, round: number) {
  const n1 = startTestNode(1, code(source));
  stepPaxosNode(n1, { kind: 'campaign', round }, 0);
  return n1;
}

it('[U2] passes old and repeated promises to the code, sorted, and does not call them ignored', () => {
  const n1 = makeCandidate(REFERENCE_SOURCE, 3);
  for (const from of [3, 3, 3]) deliverMessage(n1, from, promise(3));
  const effects = deliverMessage(n1, 2, promise(2));
  expect(kindsOf(effects)).toEqual(['rule-call']);
  expect(argumentsOf(effects)).toEqual([
    [
      301,
      [
        { from: 2, ballot: 201 },
        { from: 3, ballot: 301 },
        { from: 3, ballot: 301 },
      ],
      3,
    ],
  ]);
});

it('[U2] keeps the 16 highest ballots of a sender', () => {
  const n1 = makeCandidate(REFERENCE_SOURCE, 30);
  for (let round = 1; round <= 20; round++) deliverMessage(n1, 2, promise(round));
  expect(n1.candidacy!.replies!.map(({ message }) => message.ballot.round)).toEqual(Array.from({ length: 16 }, (_, i) => i + 5));
});

it.each([
  ['the reference', REFERENCE_SOURCE, []],
  ['code that counts it', RULE_CASES['m11-old-promises-count'], [X]],
])('[U2] uses the report of an old promise only if it has counted: %s', (_name, source, proposed) => {
  const n1 = makeCandidate(source, 3);
  deliverMessage(n1, 2, promise(2, [{ slot: 1, ballot: makeBallot(1, 2), entry: X }]));
  const effects = [1, 3].flatMap((from) => deliverMessage(n1, from, promise(3)));
  expect([n1.role, decisionsOfKind(effects, 'propose').map(({ entry }) => entry)]).toEqual(['leader', proposed]);
});

it('[U2] lets a leader that duplicates have elected propose, and choose with duplicates', () => {
  const n1 = makeCandidate('function isElected(b, r) { return r.length > 1; }\nfunction isChosen(b, r) { return r.length > 1; }', 1);
  for (const from of [2, 2]) deliverMessage(n1, from, promise(1));
  deliverMessage(n1, 101, makePutRequest('1'));
  const [, second] = [2, 2].map((from) => deliverMessage(n1, from, { type: 'Accepted', ballot: makeBallot(1, 1), slot: 1 }));
  expect(kindsOf(second!)).toEqual(['rule-call', 'chosen', 'apply', 'send']);
});

it('names the report that the code has adopted', () => {
  const n1 = makeCandidate(RULE_CASES['m03-last-report-wins'], 3);
  deliverMessage(n1, 3, promise(3, [{ slot: 1, ballot: makeBallot(1, 3), entry: X }]));
  const effects = deliverMessage(n1, 2, promise(3, [{ slot: 1, ballot: makeBallot(2, 2), entry: Y }]));
  expect(decisionsOfKind(effects, 'propose')).toMatchObject([{ entry: X, from: makeBallot(1, 3), reporters: [3] }]);
});

it('[U3] asks the code for the own promise, but always syncs the own ballot', () => {
  const effects = fireTimer(startTestNode(1, code('function onPrepare() {}')), 'election');
  expect(messagesAwaitingSync(effects, 'Promise')).toEqual([]);
  expect(kindsOf(effects)).not.toContain('promise');
  expect(messagesAwaitingSync(effects, 'Prepare')[0]!.record).toMatchObject({ ballot: makeBallot(1, 1) });
});

it('[U3] asks the code for the own vote, and reports no vote that is not stored', () => {
  const n1 = makeTestLeader(code('function onAccept() { accepted(); }'));
  const effects = deliverMessage(n1, 101, makePutRequest('1'));
  expect(sentMessages(effects, 'Accepted')).toMatchObject([{ to: 1 }]);
  expect([n1.log.vote(1), decisionsOfKind(effects, 'vote')]).toEqual([undefined, []]);
});

it('refuses to remove a vote', () => {
  const n2 = startTestNode(2, code('function onAccept(node, m) { node.vote = node.vote ? null : m; }'));
  deliverMessage(n2, 1, accept(1));
  expect(() => deliverMessage(n2, 1, accept(2))).toThrow('onAccept removes node.vote');
});

it('[U3] restores only what the code restores, and reports its calls at the start', () => {
  const vote = { type: 'vote', slot: 1, ballot: makeBallot(4, 1), entry: X, commitIndex: 0 } as const;
  const n2 = recoverNode(2, makeTestSettings(code('function restore() {}')), [{ type: 'identity', node: 2, incarnation: 1 }, vote], null);
  const effects = stepPaxosNode(n2, { kind: 'start', isNew: false }, 0);
  expect(effects.slice(0, 2)).toMatchObject([{ kind: 'rule-call', slot: 1, entries: { v1: X } }, { kind: 'recover' }]);
  expect([n2.promised.round, n2.log.vote(1), n2.roundSeen]).toEqual([0, undefined, 4]);
});

it.each([
  ['applied + 1', 40],
  ['1e15', 40],
  ['applied === 0 ? 2 : 0', 2],
])('[U4] applyThrough that returns %s reaches slot %i of 40', (result, slot) => {
  const n2 = startTestNode(2, code(`function applyThrough(applied) { return ${result}; }`));
  deliverMessage(n2, 1, { type: 'CatchUpReply', fromSlot: 1, entries: Array.from({ length: 40 }, () => X), commitIndex: 40 });
  expect([n2.commitIndex, n2.appliedIndex]).toEqual([slot, slot]);
});
