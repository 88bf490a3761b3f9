// Registry of the protocols' names.
export type ProtocolName = 'multi-paxos' | 'raft';

/** Headers and frames of engine 3 name no protocol, and use this one. */
export const DEFAULT_PROTOCOL: ProtocolName = 'multi-paxos';

/** A configuration, a part of a frame, or anything else that may name a protocol. */
export interface ProtocolSource {
  readonly protocol?: ProtocolName | undefined;
}
