// Describes an event's trigger, such as a client message, a loss or an input, if its notes do not. Protocol-independent.
import { isClient, nameOf } from '../../base/units.ts';
import { commandName } from '../../protocols/common/entry.ts';
import type { AnyFlight, AnyMessage, Happening } from '../sim/events.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { isWitnessIn } from '../sim/quorums.ts';
import { sayInput } from './say-input.ts';
import { aboutOf, messageNamed, topicOf, topicOfType } from './say-message.ts';
import { routine, type Context, type Narrator, type Wording } from './wording.ts';

/** `hasSentences` is true if the notes already describe the event. Returns null if there is nothing to add. */
export function sayHappening(
  h: Happening<AnyProtocol>,
  c: Context<AnyProtocol>,
  narrator: Narrator<AnyProtocol>,
  told: boolean,
): Wording | null {
  switch (h.kind) {
    case 'deliver':
      return told ? null : (sayDelivered(h.flight, c) ?? narrator.delivered(h.flight, c));
    case 'lose':
      return sayLost(h.flight, h.why, c);
    case 'group':
      return told ? null : routine(`n${h.node}’s time for a group of records is over: nothing waits for a sync.`, ['disk']);
    case 'sync':
      return told ? null : narrator.sync(h, c);
    case 'timer':
      return told ? null : narrator.timer(h, c);
    case 'client':
      return told ? null : routine(`${nameOf(h.client)} sends nothing more: the load was taken away.`, ['client']);
    case 'input':
      return c.record.worldNotes.some((n) => n.kind === 'refused') ? null : sayInput(h.input, c);
  }
}

function sayRequest(me: string, m: Extract<AnyMessage, { type: 'Request' }>, { record, world }: Context<AnyProtocol>): Wording {
  const command = commandName(m.session, m.sequence);
  const redirect = record.sent.find((f) => f.message.type === 'Redirect')?.message;
  if (redirect?.type !== 'Redirect') return routine(`${me} has ${command}.`, ['client'], [], { command });
  const where = redirect.leader === 0 ? 'knows no leader and says so' : `does not lead and names n${redirect.leader}`;
  if (isWitnessIn(world.config, record.actor))
    return routine(`${me} is a witness and cannot answer ${command}. It ${where}.`, ['client'], ['W1'], { command });
  return routine(`${me} ${where}: it does not propose ${command}.`, ['client'], ['L7'], { command });
}

function sayLost(
  flight: AnyFlight,
  why: Extract<Happening<AnyProtocol>, { kind: 'lose' }>['why'],
  { record, world }: Context<AnyProtocol>,
): Wording {
  const { from, to, message: m } = flight;
  const reads = !isClient(to) && world.node(to).status !== 'crashed' && record.at < world.node(to).readyAt;
  const reason = {
    loss: 'is lost on the way',
    cut: 'is lost: the link is cut',
    down: `is lost: ${nameOf(to)} ${reads ? 'still reads its log' : 'is down'}`,
    hand: 'is dropped by hand',
  }[why];
  return {
    weight: 80,
    text: () => `${messageNamed(m, from)} to ${nameOf(to)} ${reason}.`,
    rules: [],
    topics: ['network', topicOf(m)],
    interest: why === 'loss' && topicOf(m) !== 'heartbeat' ? 'notable' : 'routine',
    ...aboutOf(m),
  };
}

function sayDelivered({ from, to, message: m }: AnyFlight, c: Context<AnyProtocol>): Wording | null {
  const [me, peer] = [nameOf(to), nameOf(from)];
  const node = c.world.nodes[to - 1];
  if (node?.status === 'damaged' && node.disk.full)
    return routine(`${me} has stopped, since its disk is full: it does not handle ${peer}’s ${m.type}.`, [topicOfType(m.type), 'disk']);
  switch (m.type) {
    case 'Request':
      return sayRequest(me, m, c);
    case 'Reply':
    case 'Redirect':
      return routine(
        `${me === 'you' ? 'You have' : `${me} has`} the answer to ${commandName(m.session, m.sequence)} already.`,
        ['client'],
        ['S1'],
        { command: commandName(m.session, m.sequence) },
      );
    default:
      return null;
  }
}
