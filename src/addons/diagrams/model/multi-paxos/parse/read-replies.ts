// Reads Accepted, Reject and Commit. These repeat any fields of an earlier request in any order, so they are read by finding that request.
import type { Slot } from '../../../../../base/index.ts';
import { isSameExchange, listMessages, type LogMessage, type LogMessageEvent } from '../log-sequence.ts';
import type { ActorArrow, ReadingContext } from './reading-context.ts';
import { mayBeSlot } from '../../parse/slots.ts';
import { mayBeBallot, textsOf, type Token } from '../../parse/tokens.ts';

type AcceptEvent = LogMessageEvent<'Accept'>;

interface Match {
  readonly accept: AcceptEvent;
  /** The fields that the Accept does not have. */
  readonly unmatched: readonly Token[];
}

/** Returns the Accepts in the slot that explain the most fields, and every number. */
function matchAccepts(accepts: readonly AcceptEvent[], fields: readonly Token[], slot: Slot | null, context: ReadingContext): Match[] {
  const matches = accepts.flatMap((accept) => {
    const { message } = accept;
    if (slot !== null && slot !== message.slot) return [];
    const unmatched = [...fields];
    const tests: ((token: Token) => boolean)[] = [
      ({ kind, text }) => kind !== 'value' && context.hasLabel(message.ballot, text),
      ({ kind, text }) => kind === 'bare' && slot === null && context.slots.hasName(message.slot, text),
      ({ kind, text }) => kind !== 'ballot' && context.findValue(text) === message.value,
    ];
    for (const test of tests) if (unmatched.some(test)) unmatched.splice(unmatched.findIndex(test), 1);
    const isNumber = ({ kind, text }: Token): boolean =>
      kind === 'ballot' || (kind === 'bare' && context.findValue(text) === undefined && (mayBeBallot(text) || mayBeSlot(text)));
    return unmatched.some(isNumber) ? [] : { accept, unmatched };
  });
  const fewest = Math.min(...matches.map(({ unmatched }) => unmatched.length));
  return matches.filter(({ unmatched }) => unmatched.length === fewest);
}

const STATUS = /^(?:ok|ack|true|yes|success|majority|quorum|\d\/\d)$/i;

const listFields = ({ tokens }: ActorArrow): Token[] =>
  tokens.filter(({ kind, text }) => kind !== 'slot' && kind !== 'progress' && !STATUS.test(text));

function listSlots({ tokens }: ActorArrow, { slots }: ReadingContext): (Slot | null)[] {
  const names = textsOf(tokens, 'slot');
  return names.length === 0 ? [null] : names.map((name) => slots.numberOf(name));
}

/** Returns the value that the arrow states. It may differ from the Accept's, which the judge then finds. */
function readStatedValue({ accept, unmatched }: Match, arrow: ActorArrow, context: ReadingContext): string | null {
  const { source } = arrow;
  const isRepeated = listFields(arrow).some(({ text }) => context.findValue(text) === accept.message.value);
  const isValue = ({ kind, text }: Token): boolean => kind === 'value' || context.findValue(text) !== undefined || /^[\w=]+$/.test(text);
  const other = isRepeated ? undefined : unmatched.find(isValue);
  const words = unmatched.filter((token) => token !== other).map(({ text }) => text);
  context.skipWords(words, source);
  if (other === undefined) return isRepeated ? accept.message.value : null;
  if (context.findValue(other.text) === undefined) context.log.guess(`No Accept has the value on line ${source.line}`, source);
  return context.readValue(other, source);
}

export function readAccepted(arrow: ActorArrow, context: ReadingContext): LogMessage[] {
  const { from, to, source } = arrow;
  // A learner gets the votes for any proposer.
  const isToLearner = context.lastBallotOf(to) === undefined;
  const accepts = context.listAccepts().filter((accept) => isToLearner || accept.from === to);
  const replies = listMessages(context.events, 'Accepted').filter((reply) => reply.from === from && reply.to === to);
  return listSlots(arrow, context).flatMap((slot) => {
    const matches = matchAccepts(accepts, listFields(arrow), slot, context);
    const open = matches.filter(
      ({ accept }) => accept.to === from && accept.delivery !== 'lost' && !replies.some((reply) => isSameExchange(reply, accept)),
    );
    const match = open.at(-1) ?? matches.at(-1);
    if (match === undefined) {
      context.log.doubt('The text shows no Accept that this reply answers', source);
      return [];
    }
    if ((open.length > 0 ? open : matches).some(({ accept }) => !isSameExchange(accept, match.accept)))
      context.log.guess(`The reply on line ${source.line} may answer another Accept`, source);
    return { ...match.accept.message, type: 'Accepted', value: readStatedValue(match, arrow, context) };
  });
}

export function readDecided(arrow: ActorArrow, context: ReadingContext): LogMessage[] {
  const { source } = arrow;
  const fields = listFields(arrow);
  // The number in `Commit(1)` and `Commit(1, x)` is a slot, even if the ballot is also 1.
  const numbers = fields.filter(({ kind, text }) => kind === 'bare' && mayBeSlot(text));
  return listSlots(arrow, context).flatMap((slot) => {
    const matches = matchAccepts(context.listAccepts(), fields, slot, context);
    const named = matches.findLast(({ accept }) => numbers.length === 1 && context.slots.hasName(accept.message.slot, numbers[0]!.text));
    const match = named ?? matches.at(-1);
    if (match === undefined) {
      context.log.doubt('The text shows no Accept for this decision', source);
      return [];
    }
    if (slot === null) context.log.guess(`The decision on line ${source.line} may be about another slot`, source);
    return { type: 'Decided', slot: match.accept.message.slot, value: readStatedValue(match, arrow, context) };
  });
}

/** A Reject may name the rejected ballot, the promised one, or both. */
export function readReject({ tokens, to, source }: ActorArrow, context: ReadingContext): LogMessage[] {
  const own = listMessages(context.events, 'Prepare', 'Accept').flatMap(({ from, message }) => (from === to ? message.ballot : []));
  const first = tokens.find(({ kind }) => kind !== 'slot');
  const ballot = own.findLast((each) => context.hasLabel(each, first?.text ?? '')) ?? own.at(-1);
  const slots = context
    .listAccepts()
    .map(({ message }) => message.slot)
    .filter((slot) => tokens.some(({ kind, text }) => kind === 'slot' && context.slots.hasName(slot, text)));
  if (ballot !== undefined) return [{ type: 'Reject', ballot, ...(slots.length > 0 && { slots: [...new Set(slots)] }) }];
  context.log.doubt('The text shows no request that this Reject answers', source);
  return [];
}
