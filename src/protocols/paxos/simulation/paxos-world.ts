// Typed access to a Multi-Paxos simulation, for code that reads Paxos-specific state.
import { assert } from '../../../base/index.ts';
import { makeAnyWorld, type AnyWorld, type RunHeader, type World } from '../../../core/sim/index.ts';
import { MULTI_PAXOS, type MultiPaxos } from './multi-paxos.ts';

const isPaxosWorld = (world: AnyWorld): world is World<MultiPaxos> => world.rules.name === MULTI_PAXOS.name;

/** Narrows a world to Multi-Paxos. Throws for any other protocol. */
export function asPaxosWorld(world: AnyWorld): World<MultiPaxos> {
  assert(isPaxosWorld(world), 'the world runs Multi-Paxos');
  return world;
}

export const makePaxosWorld = (header: RunHeader): World<MultiPaxos> => asPaxosWorld(makeAnyWorld(header));
