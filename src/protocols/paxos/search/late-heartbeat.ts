// A multi-step fault that random faults do not produce: a former leader's heartbeat arrives after another node is elected.
import type { Flight as FlightOf } from '../../../core/sim/events.ts';
import type { SimulationInput } from '../../../core/sim/inputs.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';
import type { SimNode as NodeOf } from '../../../core/sim/sim-node.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { FaultScript } from '../../../core/search/fault-script.ts';

type SimNode = NodeOf<AnyProtocol>;
type Flight = FlightOf<AnyProtocol>;

const MAX_WAIT_EVENTS = 400;

// A node misses an election but hears from the new leader, so it has an old promise and a new lease. It then gets a delayed heartbeat from
// the old leader, which campaigns again.
export function* lateHeartbeatFaultScript(world: AnyWorld): FaultScript {
  const until = function* (holds: () => boolean): Generator<readonly SimulationInput[], boolean> {
    for (let i = 0; i < MAX_WAIT_EVENTS && !holds(); i++) yield [];
    return holds();
  };
  const leads = (n: SimNode): boolean => n.status === 'up' && n.node.role === 'leader';
  const first = world.nodes.find(leads);
  const others = world.nodes.filter((n) => n !== first && n.status === 'up');
  if (first === undefined || others.length < 2) return;
  const [second, third] = others as [SimNode, SimNode];
  const all = world.nodes.map((n) => n.id);
  const partitionOff = (n: SimNode): SimulationInput => ({ kind: 'partition', groups: [[n.id], all.filter((id) => id !== n.id)] });
  const heartbeat = (): Flight | undefined =>
    world.flights().find((f) => f.message.type === 'Heartbeat' && f.from === first.id && f.to === third.id && f.fate === 'arrive');
  if (!(yield* until(() => heartbeat() !== undefined))) return;
  const late = heartbeat()!.id;
  yield [{ kind: 'hold', flight: late }, { kind: 'crash', node: first.id }, { kind: 'restart', node: first.id }, partitionOff(third)];
  const leaseExpiry = world.now + 2 * world.config.leaseMicros;
  if (!(yield* until(() => world.now > leaseExpiry))) return;
  yield [{ kind: 'campaign', node: second.id }];
  if (!(yield* until(() => leads(second)))) return;
  yield [partitionOff(first)];
  if (!(yield* until(() => third.node.leader === second.id))) return;
  yield [{ kind: 'deliver', flight: late }, partitionOff(second), { kind: 'campaign', node: first.id }];
}
