// Registry of the message types of all protocols. All code that counts, names, matches or draws messages uses it.
import type { Slot } from '../../../base/units.ts';
import { termBallot, type Ballot } from '../../../protocols/common/ballot.ts';
import type { Entry } from '../../../protocols/common/entry.ts';
import type { ProtocolName } from '../config.ts';
import type { AnyMessage } from '../events.ts';
import { CLIENT_MESSAGES } from './client.ts';
import { PAXOS_MESSAGES } from '../../../protocols/paxos/simulation/messages.ts';
import { RAFT_MESSAGES } from '../../../protocols/raft/simulation/messages.ts';
import type { MessageKind, MessageSpec } from './spec.ts';

export type AnyMessageType = AnyMessage['type'];

const TABLE: Readonly<Record<AnyMessageType, MessageSpec<AnyMessage>>> = { ...PAXOS_MESSAGES, ...RAFT_MESSAGES, ...CLIENT_MESSAGES };

export const MESSAGE_TYPES = Object.keys(TABLE) as readonly AnyMessageType[];

export const messageSpecOf = ({ type }: { readonly type: AnyMessageType }): MessageSpec<AnyMessage> => TABLE[type];

/** The protocol whose terms describe this message. Client messages use the terms of Multi-Paxos. */
export const protocolOfMessage = (type: string): ProtocolName => (type in RAFT_MESSAGES ? 'raft' : 'multi-paxos');

export function messageKindOf(m: AnyMessage): MessageKind {
  const spec = messageSpecOf(m);
  return spec.isEmpty?.(m) === true ? 'heartbeat' : spec.kind;
}

/** True for heartbeats and their replies, which are most of the traffic but rarely of interest. */
export const isHeartbeat = (m: AnyMessage): boolean => messageKindOf(m) === 'heartbeat';

/** Formats a message as one line: `Accept 3 1.n1 x=4`, `Promise 2.n2 [1 1.n1 x=1]`. */
export const printMessage = (m: AnyMessage): string => messageSpecOf(m).line(m);

/** Returns the slot that a message refers to, or 0 if there is none. */
export const messageSlotOf = (m: AnyMessage): Slot => messageSpecOf(m).slot?.(m) ?? 0;

export const messageEntryOf = (m: AnyMessage): Entry | undefined => messageSpecOf(m).entry?.(m);

export const messageBallotOf = (m: AnyMessage): Ballot | null =>
  messageSpecOf(m).ballot?.(m) ?? ('ballot' in m ? m.ballot : 'term' in m ? termBallot(m.term) : null);
