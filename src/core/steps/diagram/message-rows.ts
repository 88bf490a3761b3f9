// Makes the row of a message, for the space-time diagram and for Mermaid.
import type { EventNumber } from '../../../base/index.ts';
import { formatCommandId, NO_BALLOT, type Operation } from '../../../consensus/index.ts';
import { listNewCommands, type EndedMessage } from '../../sim/event-facts.ts';
import { operationValue } from '../../sim/messages/content.ts';
import { messageBallotOf, messageContentOf } from '../../sim/messages/table.ts';
import type { AnyEventRecord, AnyInFlightMessage, AnyWorld } from '../../sim/types.ts';
import { toBallotViewModel } from '../../view/labels.ts';
import type { MessageRow } from '../../view/row-diagram/model.ts';

export class MessageRowMaker {
  /** The operation of each command, by its ID. A reply has only the ID. */
  private readonly operations = new Map<string, Operation>();

  /** `sessions` are those before the first observed event. */
  constructor(sessions: AnyWorld['sessions']) {
    for (const { id, sequence, operation } of sessions)
      if (operation !== null) this.operations.set(formatCommandId(id, sequence), operation);
  }

  observe(record: AnyEventRecord): void {
    for (const { session, sequence, operation } of listNewCommands(record))
      this.operations.set(formatCommandId(session, sequence), operation);
  }

  /** Returns the text of the command, if the message is a reply to a client. */
  findAnsweredCommand({ message }: AnyInFlightMessage): string | undefined {
    const operation = message.type === 'Reply' ? this.operations.get(formatCommandId(message.session, message.sequence)) : undefined;
    return operation && operationValue(operation);
  }

  makeRow(event: EventNumber, { flight, fate }: EndedMessage): MessageRow {
    const { id, from, to, arrivesAt, sentBy } = flight;
    const ballot = toBallotViewModel(messageBallotOf(flight.message) ?? NO_BALLOT);
    const message = { id, from, to, ballot, arrivesAt, fate, ...messageContentOf(flight.message) };
    const answeredCommand = this.findAnsweredCommand(flight);
    return { event, kind: 'message', sentBy, message, ...(answeredCommand !== undefined && { answeredCommand }) };
  }
}
