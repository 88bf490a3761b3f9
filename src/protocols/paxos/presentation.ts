import type { ProtocolPresentation } from '../../core/trace/protocol-presentation.ts';
import { PAXOS_EVENT_LINES } from './exports/event-lines.ts';
import { PaxosItfModel } from './exports/itf.ts';
import { PAXOS_NARRATOR } from './presentation/describe-paxos.ts';
import { formatPaxosDecision } from './presentation/format-paxos-notes.ts';
import type { MultiPaxos } from './simulation/multi-paxos.ts';
import { PAXOS_FRAME_BUILDER } from './presentation/paxos-view.ts';

export const PAXOS_PRESENTATION: ProtocolPresentation<MultiPaxos> = {
  narrator: PAXOS_NARRATOR,
  view: PAXOS_FRAME_BUILDER,
  formatNote: formatPaxosDecision,
  eventLines: PAXOS_EVENT_LINES,
  makeItfModel: () => new PaxosItfModel(),
};
