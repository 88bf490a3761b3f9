// Another system or an earlier engine may let a membership change take effect in the next slot. The current engine waits α slots.
import { expect, it } from 'vitest';
import { ENGINE_VERSION } from '../../../core/sim/engines.ts';
import { checkEventLog } from './testing.ts';

const OTHER_SYSTEM = { format: 'synod-events', version: 1, nodes: ['a', 'b', 'c', 'd', 'e'], members: ['a', 'b', 'c'] };
const headerOf = (engine: number): object => ({ ...OTHER_SYSTEM, configuration: { alpha: 4, window: 4, engine } });

const toLines = (header: object, facts: readonly object[]): string[] =>
  [header, ...facts.map((fact, i) => ({ event: i + 1, ...fact }))].map((line) => JSON.stringify(line));

const preconditionsOf = (header: object, facts: readonly object[]): readonly string[] =>
  checkEventLog(toLines(header, facts)).problems.map(({ rule, precondition }) => precondition?.name ?? rule);

const CHANGE = { ballot: 1, slot: 1, entry: { type: 'configuration', members: ['d', 'e'], after: 1 } };
const write = (ballot: number, slot: number, value: string): object => ({
  ballot,
  slot,
  entry: { type: 'commands', commands: [{ session: 1, sequence: 1, operation: { op: 'put', key: 'x', value } }] },
});

const store = (node: string, lsn: number, record: object): object[] => [
  { kind: 'write', node, lsn, record },
  { kind: 'sync', node, lsn },
];
/** Each of `nodes` votes, and syncs the vote at `lsn`. */
const votes = (nodes: readonly string[], lsn: number, proposal: object): object[] =>
  nodes.flatMap((node) => [{ kind: 'vote', node, ...proposal }, ...store(node, lsn, { type: 'vote', ...proposal })]);
const chosen = (proposal: object): object => ({ kind: 'chosen', node: 'a', ...proposal });

const CHOSEN_CHANGE = [...votes(['a', 'b'], 3, CHANGE), chosen(CHANGE)];
const X = write(1, 2, 'x');

/** In ballot 3, b hears of a's vote for the change, and proposes another entry in its slot. */
const DISCARDED_CHANGE = [
  ...['a', 'b'].flatMap((node, id) => [
    ...store(node, 4, { type: 'promise', ballot: 3 }),
    { kind: 'send', id, from: node, to: 'b', message: { type: 'Promise', ballot: 3, votes: node === 'a' ? [CHANGE] : [] } },
    { kind: 'deliver', id },
  ]),
  { kind: 'lead', node: 'b', ballot: 3 },
  { kind: 'propose', node: 'b', ...write(3, 1, 'z') },
];

it.each<readonly [string, facts: readonly object[], inOtherSystem: readonly string[], inSynod: readonly string[]]>([
  ['the new members choose the next slot', [...CHOSEN_CHANGE, ...votes(['d', 'e'], 2, X), chosen(X)], [], ['vote-quorum']],
  ['the old members choose the next slot', [...CHOSEN_CHANGE, ...votes(['a', 'b'], 4, X), chosen(X)], ['vote-quorum'], []],
  ['the old members have chosen the next slot before', [...votes(['a', 'b'], 2, X), ...CHOSEN_CHANGE], ['known-prefix'], []],
  [
    'a ballot replaces its proposal to the old members',
    [...votes(['a'], 2, X), ...CHOSEN_CHANGE, ...votes(['d'], 2, write(1, 2, 'y'))],
    [],
    ['one-proposal'],
  ],
  ['a leader discards a reported change', [...votes(['a'], 2, CHANGE), ...DISCARDED_CHANGE], ['highest-vote'], ['highest-vote']],
  [
    'a leader discards a change whose slot a higher ballot has used',
    [...votes(['a'], 2, CHANGE), ...votes(['c'], 2, write(2, 1, 'y')), ...DISCARDED_CHANGE],
    [],
    ['highest-vote'],
  ],
])('judges a run in which %s', (_, facts, inOtherSystem, inSynod) => {
  const headers = [OTHER_SYSTEM, headerOf(4), headerOf(ENGINE_VERSION)];
  expect(headers.map((header) => preconditionsOf(header, facts))).toEqual([inOtherSystem, inOtherSystem, inSynod]);
});

it('keeps a void proposal void in engine 5, whose votes name their configuration', () => {
  const facts = [...votes(['a'], 2, X), ...CHOSEN_CHANGE, ...votes(['d', 'e'], 2, X), chosen(X)];
  expect([4, 5].map((engine) => preconditionsOf(headerOf(engine), facts))).toEqual([[], ['vote-quorum']]);
});
