import { expect, it } from 'vitest';
import type { ClusterChoices } from '../cluster-choices.ts';
import { describeActors } from '../describe-sequence.ts';
import type { Sequence } from '../sequence.ts';
import { readSequence } from './read-sequence.ts';

/** The first participant sends a Prepare to each of the others. */
function read(participants: string, choices?: ClusterChoices): Sequence {
  const declarations = participants.split(' | ');
  const [sender, ...receivers] = declarations.map((declaration) => declaration.split(' ')[0]!);
  const lines = [...declarations.map((each) => `participant ${each}`), ...receivers.map((to) => `${sender!}->>${to}: Prepare(1)`)];
  const result = readSequence(['sequenceDiagram', ...lines].join('\n'), choices);
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

it.each([
  ['L as Leader S1 | S2 | S3', 'Acceptors: S1, S2, S3.'],
  ['L as New leader (S2) | S1 | S3 | S4', 'Acceptors: S1, S2, S3, S4.'],
  ['P as Proposer: Node 1 | B as Node 2 | C as Node 3', 'Acceptors: Node1, Node2, Node3.'],
  ['A as Leader A | B | C', 'Acceptors: A, B, C.'],
  ['S1 as Leader | S2 | S3 | S4', 'Acceptors: Leader, S2, S3, S4.'],
  ['Leader | R1 | R2', 'Acceptors: Leader, R1, R2.'],
  ['L | F1 | F2', 'Acceptors: L, F1, F2.'],
  ['Leader | Followers', 'Acceptors: Leader, F1, F2.'],
  ['Leader | Follower | Followers', 'Acceptors: Leader, F1, F2.'],
  ['Leader | F as Followers (4)', 'Acceptors: Leader, F1, F2, F3, F4.'],
  ['Leader | F as Followers (S2, S3)', 'Acceptors: Leader, F1, F2.'],
  ['N1 as Node 1 | O as Other nodes', 'Acceptors: Node1, Node2, Node3.'],
  ['L as Leader S1 | S1 | S2 | S3', 'Acceptors: S1, S2, S3. Proposer: L.'],
  ['P as Proposer 1 | A as Acceptor 2 | B as Acceptor 3', 'Acceptors: Acceptor2, Acceptor3. Proposer: Proposer1.'],
  ['Leader | Acceptors', 'Acceptors: A1, A2, A3. Proposer: Leader.'],
])('finds the roles of %s', (participants, roles) => {
  expect(describeActors(read(participants))).toBe(roles);
});

it('leaves the leader out of its followers', () => {
  expect(read('Leader | Followers').assumptions).toContain('“Followers” stands for F1 and F2.');
});

it('lists its guesses, and applies the user’s choices', () => {
  expect(read('P | A1 | A2').guessedCluster).toEqual({
    roles: [{ lifelineId: 'P', name: 'P', isAcceptor: false, isDoubtful: false }],
    acceptorCount: 2,
    minAcceptorCount: 2,
    maxAcceptorCount: 9,
  });
  const larger = read('P | A1 | A2', { roles: [{ lifelineId: 'P', isAcceptor: true }], acceptorCount: 4 });
  expect(describeActors(larger)).toBe('Acceptors: P, A1, A2, A3.');
  const separate = read('S1 | S2 | S3', { roles: [{ lifelineId: 'S1', isAcceptor: false }], acceptorCount: 1 });
  expect(describeActors(separate)).toBe('Acceptors: S2, S3. Proposer: S1.');
});
