// The part of the presentation that describes and exports events. A worker loads it after it has started.
import type { ProtocolPresentation } from '../../core/trace/protocol-presentation.ts';
import { PAXOS_EVENT_LINES } from './exports/event-lines.ts';
import { PaxosItfModel } from './exports/itf.ts';
import { PAXOS_NARRATOR } from './presentation/describe-paxos.ts';
import { describePaxosRecovery } from './presentation/describe-recovery.ts';
import { formatPaxosDecision } from './presentation/format-paxos-notes.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';

export const PAXOS_NARRATION: Omit<ProtocolPresentation<MultiPaxos>, 'view'> = {
  narrator: PAXOS_NARRATOR,
  formatNote: formatPaxosDecision,
  describeRecovery: describePaxosRecovery,
  eventLines: PAXOS_EVENT_LINES,
  makeItfModel: () => new PaxosItfModel(),
};
