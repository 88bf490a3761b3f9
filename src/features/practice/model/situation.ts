// A moment at which one node has to decide something: its state just before, and what comes in. Only what the node itself knows is in it.
import type { Address, EventNumber, Micros } from '../../../base/units.ts';
import type { Ballot } from '../../../protocols/paxos/algorithm/ballot.ts';
import type { Effect, NodeInput } from '../../../protocols/paxos/algorithm/effects.ts';
import type { Message, MessageType } from '../../../protocols/paxos/algorithm/messages.ts';
import { cloneNode, type Node } from '../../../protocols/paxos/algorithm/node.ts';
import type { DiskRecord } from '../../../protocols/paxos/algorithm/records.ts';
import { step } from '../../../protocols/paxos/algorithm/step.ts';
import type { SwitchName } from '../../../protocols/paxos/algorithm/switches.ts';

export interface Situation {
  /** The event of its run at which it came. */
  readonly event: EventNumber;
  readonly at: Micros;
  /** Just before. Never changed. */
  readonly node: Node;
  /** What it has written, and no sync has covered. */
  readonly unsynced: readonly DiskRecord[];
  /** D7: the highest ballot in what is synced: what it has promised, were it to crash now. */
  readonly syncedPromise: Ballot;
  readonly input: NodeInput;
}

/** What the engine wants done, by the rules; or without some of them, for the tests. */
export function effectsOf({ node, input, at }: Situation, broken: readonly SwitchName[] = []): readonly Effect[] {
  const copy = cloneNode(node);
  copy.settings = { ...copy.settings, broken: new Set(broken) };
  return step(copy, input, at);
}

/** The message that has come, where it is of that type. */
export function incoming<T extends MessageType>(s: Situation, type: T): Extract<Message, { type: T }> | null {
  return s.input.kind === 'message' && s.input.message.type === type ? (s.input.message as Extract<Message, { type: T }>) : null;
}

/** Who sent what has come; 0 where it is no message. */
export const senderOf = ({ input }: Situation): Address => (input.kind === 'message' ? input.from : 0);

/** A message that the node wants sent. */
export interface Leaving {
  readonly to: Address;
  readonly message: Message;
  /** Until its disk has synced what is written. */
  readonly waits: boolean;
}

export const leaving = (effects: readonly Effect[]): readonly Leaving[] =>
  effects.flatMap((e): Leaving[] => {
    if (e.kind === 'send') return [{ to: e.to, message: e.message, waits: false }];
    return e.kind === 'write' ? e.then.map(({ to, message }) => ({ to, message, waits: true })) : [];
  });

/** The first record that it wants written, but for those that may wait. */
export function recordIn(effects: readonly Effect[]): DiskRecord | null {
  for (const e of effects) if (e.kind === 'write' && e.record !== null && e.lazy !== true) return e.record;
  return null;
}
