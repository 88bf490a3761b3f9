// Exports a run as a Mermaid sequence diagram. Delivered and lost messages are arrows; crashes, elections and chosen slots are notes.
// Heartbeats and self-messages are omitted, and output stops at Mermaid's size limit.
import { formatAddress, notate, pluralize, type EventNumber, type Terms } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import {
  initialMembers,
  isHeartbeat,
  nodeStateReaderOf,
  type AnyInFlightMessage,
  type NormalizedEventRecord,
  type RunHeader,
} from '../../sim/index.ts';
import { termsOf } from '../../sim/protocol-catalog.ts';
import { isEventDeferred, type ExportWriter } from './replay-events.ts';
import { entryValue } from '../../sim/messages/content.ts';
import { formatMessageLabel } from '../../sim/messages/label.ts';
import { recoveredNodes } from '../../narration/recovery.ts';
import { OneValueMermaidWriter } from './mermaid-one-value.ts';
import { escapeMermaid, MAX_MERMAID_CHARACTERS, mermaidNote } from './mermaid-text.ts';

/** Writes a sequence diagram of the events starting at `from`. */
export function makeMermaidWriter(header: RunHeader, from: EventNumber = 0): ExportWriter {
  const { config } = header;
  if (config.oneValue) return new OneValueMermaidWriter(header, from);
  const before = from === 0 ? [] : [`  Note over n1: ${from} events of the run lie before.`];
  let size = 0;
  const isFull = (): boolean => size > MAX_MERMAID_CHARACTERS;
  return {
    begin: () => ['sequenceDiagram', ...initialMembers(config.nodes).map(participant), ...before],
    *take({ record }) {
      for (const n of record.worldNotes) if (n.kind === 'added') yield participant(n.node);
      if (record.number < from) return;
      for (const line of linesOf(nodeStateReaderOf({ config }).common(record), termsOf(config))) {
        size += line.length + 3;
        if (isFull()) return yield `  Note over n1: The run goes on after event ${record.number}.`;
        yield `  ${line}`;
      }
    },
    isFull,
  };
}

/** A node's ID in the diagram is its default name, because a course's name can be a keyword of Mermaid. */
function participant(node: number): string {
  const id = formatAddress(node);
  return `  participant ${id}${notate(id) === id ? '' : ` as ${notate(id)}`}`;
}

function linesOf(r: NormalizedEventRecord, t: Terms): readonly string[] {
  const { happening: h } = r;
  const lines: string[] = [];
  if ((h.kind === 'deliver' || h.kind === 'lose') && !isEventDeferred(r)) lines.push(...arrow(h.flight, h.kind === 'lose' ? '-x' : '->>'));
  for (const n of r.worldNotes) if (n.kind === 'dropped') lines.push(...arrow(n.flight, '-x'));
  for (const n of r.worldNotes)
    if (n.kind === 'crashed') lines.push(mermaidNote(n.node, `crashes, ${pluralize(n.lost.length, 'record')} lost`));
  for (const n of r.worldNotes) if (n.kind === 'added') lines.push(mermaidNote(n.node, 'is added, with an empty disk'));
  const restarted = recoveredNodes(r);
  r.notes.forEach((n, i) => {
    const by = r.noteActors?.[i] ?? r.actor;
    if (n.kind === 'recovered' && restarted.includes(by)) lines.push(mermaidNote(by, `${t.promised.restart} ${formatBallot(n.ballot)}`));
    else if (n.kind === 'elected') lines.push(mermaidNote(by, `leads ${t.ballotPreposition} ${formatBallot(n.ballot)}`));
    else if (n.kind === 'chosen' && n.how === 'quorum')
      lines.push(mermaidNote(by, `${t.slot.singular} ${n.slot} ${t.choose.participle}: ${entryValue(n.entry)}`));
  });
  return lines;
}

const arrow = ({ from, to, message }: AnyInFlightMessage, line: '->>' | '-x'): readonly string[] =>
  from === to || isHeartbeat(message)
    ? []
    : [`${formatAddress(from)}${line}${formatAddress(to)}: ${escapeMermaid(formatMessageLabel(message))}`];
