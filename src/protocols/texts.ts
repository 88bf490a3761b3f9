// Registry of each protocol's short texts. The page imports it at startup, so it must not import the simulator or `help.ts`.
import type { ProtocolTexts } from '../core/narration/protocol-texts.ts';
import type { ProtocolName } from '../core/sim/config.ts';
import { PAXOS_TEXTS } from './paxos/presentation/paxos-texts.ts';
import { RAFT_TEXTS } from './raft/presentation/raft-texts.ts';

export const PROTOCOL_TEXTS: Readonly<Record<ProtocolName, ProtocolTexts>> = { 'multi-paxos': PAXOS_TEXTS, raft: RAFT_TEXTS };

/** Returns the texts for a configuration or a part of a frame. Data from engine 3 names no protocol and is Multi-Paxos. */
export const textsOf = (source?: { readonly protocol?: ProtocolName | undefined }): ProtocolTexts =>
  PROTOCOL_TEXTS[source?.protocol ?? 'multi-paxos'];
