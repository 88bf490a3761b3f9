// The Raft facts of the event lines (docs/reference/event-lines.md).
import { formatAddress, formatDigest, type NodeId } from '../../../base/index.ts';
import {
  nameOrNull,
  stateMachineNoteToLine,
  toExternalJson,
  type EventLineData,
  type ProtocolEventLines,
} from '../../../core/trace/exports/event-line-data.ts';
import type { ExecutedEvent } from '../../../core/trace/exports/replay-events.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';

export const RAFT_EVENT_LINES: ProtocolEventLines<Raft> = { headerFields: () => ({ protocol: 'raft' }), noteToLines };

function noteToLines(
  n: RaftDecision,
  by: NodeId,
  { record, world }: Pick<ExecutedEvent<Raft>, 'record' | 'world'>,
): readonly EventLineData[] {
  const node = formatAddress(by);
  const { term, votedFor, log, snapshot } = world.node(by).node;
  switch (n.kind) {
    case 'restart': {
      const { replayed, applied, damage } = n;
      const recovered = { term: n.term, votedFor: nameOrNull(votedFor), lastIndex: log.last(), lastTerm: log.lastTerm() };
      return [{ kind: 'restart', node, replayed, ...recovered, applied, checkpoint: snapshot?.index ?? 0, damage }];
    }
    case 'lead':
      return [{ kind: 'lead', node, term: n.term }];
    case 'resign':
      return [{ kind: 'step-down', node, term: n.term }];
    case 'append':
      return [{ kind: 'append', node, index: n.index, term: n.term, entry: toExternalJson(n.entry) }];
    case 'commit':
      return [{ kind: 'commit', node, index: n.index, term }];
    case 'apply':
    case 'checkpoint':
    case 'truncate':
      return [stateMachineNoteToLine(n, by, record, snapshot?.digest ?? 0)];
    case 'install':
      return [{ kind: 'install', node, index: n.index, term: snapshot!.term, digest: formatDigest(n.digest), from: formatAddress(n.from) }];
    default:
      return [];
  }
}
