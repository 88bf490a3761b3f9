// Checks the client history on demand and formats the result for the page. Read-only.
import { judgeClients } from '../../core/history/client-log.ts';
import { clientOfSession, commandName, printOperation } from '../../protocols/common/entry.ts';
import { printResult, sentence, type Window } from '../../core/checks/linearizability/explain.ts';
import type { ClientOperation } from '../../core/checks/linearizability/operations.ts';
import { looking } from './handler-context.ts';
import type { Handler } from './host.ts';
import type { HistoryOperation, HistoryWindow } from './protocol.ts';

export const checkHistory: Handler<'check-history'> = (context) =>
  looking(context, async ({ timeline }) => {
    const { event } = timeline.shown;
    const judged = await context.queue.drive(judgeClients(timeline));
    const { operations, unknown, stale, keys, forgotten, undecided, window } = judged;
    return { event, operations, unknown, stale, keys, forgotten, undecided, window: window === null ? null : inWords(window) };
  });

const inWords = ({ key, says, facts, operations, last }: Window): HistoryWindow => ({
  key,
  says,
  facts,
  operations: operations.map((o) => operationInWords(o, o.session === last.session && o.sequence === last.sequence)),
});

const operationInWords = (o: ClientOperation, wrong: boolean): HistoryOperation => ({
  client: clientOfSession(o.session),
  command: commandName(o.session, o.sequence),
  text: sentence(o),
  operation: printOperation(o.operation),
  told: o.result === null ? '' : printResult(o.result),
  invoked: o.invoked,
  invokedAt: o.invokedAt,
  answered: o.answered,
  answeredAt: o.answeredAt,
  wrong,
});
