// The explorer omits timers and heartbeat acknowledgments, so it rejects the Multi-Paxos features that depend on them. It would otherwise
// wrongly report a complete search.
import { isPaxosWorld, type AnyWorld } from '../../../core/sim/world.ts';

/** Returns the reason why the state cannot be explored, or null if it can. */
export function explainUnexplorable(world: AnyWorld): string | null {
  if (!isPaxosWorld(world)) return null;
  const { config, nodes } = world;
  if (config.election === 'ble') return 'Ballot leader election cannot be explored: its rounds depend on time. Use another election mode.';
  if (config.preferredLeader !== 0) return 'A run with a preferred leader cannot be explored. Set the preferred leader to none first.';
  const transfers = nodes.some((n) => n.status !== 'crashed' && (n.node.leadership?.transfer ?? null) !== null);
  return transfers ? 'A leadership transfer is under way. Go on until the leader has stepped down, and explore from there.' : null;
}
