// Describes how a node recovered from its disk by replaying the event on a copy of the state. Read-only.
import { nameOf } from '../../base/units.ts';
import type { Server } from '../../protocols/raft/algorithm/server.ts';
import type { EventRecord } from '../../core/sim/events.ts';
import type { Raft } from '../../protocols/raft/simulation/raft.ts';
import type { SimNode } from '../../core/sim/sim-node.ts';
import { isPaxos, type World } from '../../core/sim/world.ts';
import { tellRaftRecovery } from '../../protocols/raft/presentation/say-raft-recovery.ts';
import { recoveredNodes, rowsFound, tellRecovery } from '../../protocols/paxos/presentation/say-recovery.ts';
import { looking } from './handler-context.ts';
import type { Handler } from './host.ts';
import { Refused } from './refused.ts';

export const recovery: Handler<'recovery'> = (context, { node, event, from, count }) =>
  looking(context, ({ timeline }) => {
    if (event >= timeline.tipEvent)
      throw new Refused(`There is no event ${event} in this branch; expected one below ${timeline.tipEvent}.`);
    const moment = timeline.momentAt(event);
    const before = moment.world.clone();
    const record = moment.step(timeline.current.journal)!;
    if (!recoveredNodes(record).includes(node)) throw new Refused(`At event ${event} ${nameOf(node)} does not come back from its disk.`);
    const after = moment.world.node(node);
    const steps = isPaxos(before)
      ? tellRecovery(rowsFound(before, record, node), record as EventRecord, after as SimNode)
      : tellRaftRecovery(rowsFound(before as World<Raft>, record, node), after.node as Server);
    return { at: record.at, total: steps.length, steps: steps.slice(from, from + count) };
  });
