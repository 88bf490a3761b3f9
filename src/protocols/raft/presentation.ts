import type { ProtocolPresentation } from '../../core/trace/protocol-presentation.ts';
import { RAFT_EVENT_LINES } from './exports/event-lines.ts';
import { RaftItfModel } from './exports/itf.ts';
import { RAFT_NARRATOR } from './presentation/describe-raft.ts';
import { formatRaftDecision } from './presentation/format-raft-notes.ts';
import { RAFT_FRAME_BUILDER } from './presentation/raft-view.ts';
import type { Raft } from './simulation/raft.ts';

export const RAFT_PRESENTATION: ProtocolPresentation<Raft> = {
  narrator: RAFT_NARRATOR,
  view: RAFT_FRAME_BUILDER,
  formatNote: formatRaftDecision,
  eventLines: RAFT_EVENT_LINES,
  makeItfModel: () => new RaftItfModel(),
};
