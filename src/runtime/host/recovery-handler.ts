// Describes how a node recovered from its disk by replaying the event on a copy of the state. Read-only.
import { formatAddress } from '../../base/units.ts';
import type { RaftServer } from '../../protocols/raft/algorithm/server.ts';
import type { EventRecord } from '../../core/sim/events.ts';
import type { Raft } from '../../protocols/raft/simulation/raft.ts';
import type { SimNode } from '../../core/sim/sim-node.ts';
import { isPaxosWorld, type World } from '../../core/sim/world.ts';
import { describeRaftRecovery } from '../../protocols/raft/presentation/describe-raft-recovery.ts';
import { recoveredNodes, rowsAtRecovery } from '../../core/narration/recovery.ts';
import { describePaxosRecovery } from '../../protocols/paxos/presentation/describe-recovery.ts';
import { queueQuery } from './handler-context.ts';
import type { RequestHandler } from './host.ts';
import { RejectedError } from './rejected-error.ts';

export const handleRecoveryDetail: RequestHandler<'recovery'> = (context, { node, event, from, count }) =>
  queueQuery(context, ({ timeline }) => {
    if (event >= timeline.tipEvent)
      throw new RejectedError(`There is no event ${event} in this branch; expected one below ${timeline.tipEvent}.`);
    const moment = timeline.momentAt(event);
    const before = moment.world.clone();
    const record = moment.step(timeline.current.journal)!;
    if (!recoveredNodes(record).includes(node))
      throw new RejectedError(`At event ${event} ${formatAddress(node)} does not come back from its disk.`);
    const after = moment.world.node(node);
    const steps = isPaxosWorld(before)
      ? describePaxosRecovery(rowsAtRecovery(before, record, node), record as EventRecord, after as SimNode)
      : describeRaftRecovery(rowsAtRecovery(before as World<Raft>, record, node), after.node as RaftServer);
    return { at: record.at, total: steps.length, steps: steps.slice(from, from + count) };
  });
