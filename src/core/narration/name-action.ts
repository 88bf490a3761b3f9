// Names an action for a branch or for Undo.
import { formatAddress, formatExactDuration } from '../../base/index.ts';
import { messageSpecOf, type AnyWorld, type InFlightMessageAction, type SimulationInput } from '../sim/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { describeInput } from './describe-input.ts';

/** Returns a name such as "Crash n1" or "Accept to n3 lost". An input has only a message's number, so `world` must have that message. */
export function nameAction(input: SimulationInput, world: AnyWorld): string {
  const flight = 'flight' in input ? world.flights().find(({ id }) => id === input.flight) : undefined;
  if (!('flight' in input) || flight === undefined) return describeInput(input, termsOf(world.config));
  const { message, from, to } = flight;
  // The requests of one round differ in their recipient, and its replies in their sender.
  const route = messageSpecOf(message).isReply === true ? `from ${formatAddress(from)}` : `to ${formatAddress(to)}`;
  return `${message.type} ${route} ${describeFate(input)}`;
}

function describeFate(input: InFlightMessageAction): string {
  switch (input.kind) {
    case 'drop':
      return 'lost';
    case 'delay':
      return `delayed by ${formatExactDuration(input.byMicros)}`;
    case 'duplicate':
      return 'duplicated';
    case 'hold':
      return 'held';
    case 'deliver':
      return 'delivered';
  }
}
