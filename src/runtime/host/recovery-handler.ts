// Describes how a node recovered from its disk by replaying the event on a copy of the state. Read-only.
import { formatAddress } from '../../base/units.ts';
import { recoveredNodes, diskRowsAtRecovery } from '../../core/narration/recovery.ts';
import { queueQuery } from './handler-context.ts';
import type { RequestHandler } from './host.ts';
import { UserFacingError } from './rejected-error.ts';
import { protocolPresentationOf } from '../../protocols/presentation.ts';
import { nodeStateReaderOf } from '../../core/sim/reader.ts';

export const handleRecoveryDetail: RequestHandler<'recovery'> = (context, { node, event, from, count }) =>
  queueQuery(context, ({ timeline }) => {
    if (event >= timeline.tipEvent)
      throw new UserFacingError(`There is no event ${event} in this branch; expected one below ${timeline.tipEvent}.`);
    const moment = timeline.momentAt(event);
    const before = moment.world.clone();
    const record = moment.step(timeline.current.journal)!;
    if (!recoveredNodes(nodeStateReaderOf(before).common(record)).includes(node))
      throw new UserFacingError(`${formatAddress(node)} does not recover from its disk at event ${event}.`);
    const after = moment.world.node(node);
    const steps = protocolPresentationOf(before.config).describeRecovery(diskRowsAtRecovery(before, record, node), after, record);
    return { at: record.at, total: steps.length, steps: steps.slice(from, from + count) };
  });
