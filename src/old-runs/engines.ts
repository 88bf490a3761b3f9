// Registers engines 3 to 6 with the simulator. Engine 6 runs the current algorithms, and the earlier ones those in this folder.
import type { Micros } from '../base/units.ts';
import { OLD_BEHAVIORS, type OldBehavior } from '../consensus/old-behavior.ts';
import { OLD_ENGINES } from '../core/sim/old-engines.ts';
import { termsOf } from '../core/sim/protocol/protocol-catalog.ts';
import type { AnyProtocol, SimulationInput, WorldConfig } from '../core/sim/types.ts';
import { OLD_PAXOS_ALGORITHMS } from '../protocols/paxos/simulation/multi-paxos.ts';
import { OLD_RAFT_ALGORITHMS } from '../protocols/raft/simulation/raft.ts';
import { OLD_PAXOS, OLD_RAFT } from './algorithms.ts';

const FIXED_IN_ENGINE_7: readonly OldBehavior[] = [
  'witness-discards-entries',
  'lose-checkpoint-keep-truncation',
  'keep-checkpoint-round',
  'lose-checkpoint-deadline',
  'skip-recovery-truncation',
  'resend-before-sync',
  'keep-bandwidth-backlog',
];

/** The first engine of each rule switch that engine 3 lacks. */
const FIRST_ENGINE_BY_SWITCH: Readonly<Record<string, number>> = {
  'longest-log-wins': 5,
  'forget-vote': 5,
  'always-truncate': 5,
  'adopt-any-vote': 6,
  'forget-vote-ballot': 6,
  'vote-keeps-promise': 6,
  'count-old-promise': 6,
  'trust-heartbeat-commit': 6,
  'retry-fsync': 7,
  'skip-no-op': 7,
};

function findSwitchError(engine: number, name: string): string | null {
  if (name === 'adopt-stale-stop' && engine > 5) return `The rule switch “${name}” needs engine 5, but the run uses engine ${engine}.`;
  const first = FIRST_ENGINE_BY_SWITCH[name] ?? 0;
  return engine < first ? `The rule switch “${name}” needs engine ${first} or later, but the run uses engine ${engine}.` : null;
}

function findInputError(input: SimulationInput, config: WorldConfig): string | null {
  const { engine } = config;
  if (input.kind === 'checkpoint' && engine < 6) return `This run uses engine ${engine}. This action needs engine 6 or later.`;
  const namesTerm = input.kind === 'campaign' && input.round !== undefined && config.protocol === 'raft';
  return namesTerm && engine < 5 ? `${termsOf(config).title} has no ballots and no proposers; expected a plain timeout.` : null;
}

const ENGINE_3_ITEM_BYTES = 64;

/** In engine 3, the envelope and each command, vote or entry have the same size. */
function countEngine3Bytes(m: AnyProtocol['message']): number {
  if (m.type === 'InstallCheckpoint') return ENGINE_3_ITEM_BYTES + m.checkpoint.bytes;
  if (m.type === 'Promise') return ENGINE_3_ITEM_BYTES * (1 + m.votes.length);
  if (m.type === 'CatchUpReply') return ENGINE_3_ITEM_BYTES * (1 + m.entries.length);
  if (m.type === 'Accept') return ENGINE_3_ITEM_BYTES * (1 + (m.entry.type === 'commands' ? m.entry.commands.length : 1));
  return ENGINE_3_ITEM_BYTES;
}

const engine3LinkMicros = (message: AnyProtocol['message'], kibPerSecond: number): Micros =>
  Math.ceil((countEngine3Bytes(message) * 1_000_000) / (kibPerSecond * 1024));

OLD_BEHAVIORS.set(3, [...FIXED_IN_ENGINE_7, 'instant-battery-sync'])
  .set(4, FIXED_IN_ENGINE_7)
  .set(5, [...FIXED_IN_ENGINE_7, 'votes-name-configuration'])
  .set(6, FIXED_IN_ENGINE_7);

for (const engine of OLD_BEHAVIORS.keys())
  OLD_ENGINES.set(engine, {
    findSwitchError: (name) => findSwitchError(engine, name),
    findInputError,
    ...(engine === 3 && { linkMicros: engine3LinkMicros }),
  });

for (const engine of [3, 4, 5]) {
  OLD_PAXOS_ALGORITHMS.set(engine, OLD_PAXOS);
  OLD_RAFT_ALGORITHMS.set(engine, OLD_RAFT);
}
