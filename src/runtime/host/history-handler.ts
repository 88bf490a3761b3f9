// Checks the client history on demand and formats the result for the page. Read-only.
import { checkTimelineLinearizable } from '../../core/history/client-log.ts';
import { clientOfSession, formatCommandId, formatOperation } from '../../protocols/common/entry.ts';
import {
  formatClientResult,
  describeClientOperation,
  type NonLinearizableWindow,
} from '../../core/checks/linearizability/counterexample.ts';
import type { ClientOperation } from '../../core/checks/linearizability/client-history.ts';
import { queueQuery } from './handler-context.ts';
import type { RequestHandler } from './host.ts';
import type { HistoryOperation, NonlinearizableWindow } from './protocol.ts';

export const handleCheckHistory: RequestHandler<'check-history'> = (context) =>
  queueQuery(context, async ({ timeline }) => {
    const { event } = timeline.shown;
    const verdict = await context.queue.drive(checkTimelineLinearizable(timeline));
    const { operations, unknown, stale, keys, forgotten, undecided, window } = verdict;
    return { event, operations, unknown, stale, keys, forgotten, undecided, window: window === null ? null : describeWindow(window) };
  });

const describeWindow = ({ key, says, facts, operations, last }: NonLinearizableWindow): NonlinearizableWindow => ({
  key,
  says,
  facts,
  operations: operations.map((o) => toHistoryOperation(o, o.session === last.session && o.sequence === last.sequence)),
});

const toHistoryOperation = (o: ClientOperation, wrong: boolean): HistoryOperation => ({
  client: clientOfSession(o.session),
  command: formatCommandId(o.session, o.sequence),
  text: describeClientOperation(o),
  operation: formatOperation(o.operation),
  told: o.result === null ? '' : formatClientResult(o.result),
  invoked: o.invoked,
  invokedAt: o.invokedAt,
  answered: o.answered,
  answeredAt: o.answeredAt,
  wrong,
});
