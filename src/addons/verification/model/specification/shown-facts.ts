// What the lines of a file show. Another system may omit kinds of lines, and the absence of an omitted line proves nothing.
import type { EventLogLine } from './event-file.ts';
import type { RaftEventLine } from './raft-event-file.ts';

type Line = EventLogLine | RaftEventLine;

/** A kind of line, or a kind with a detail that some check needs. */
export type Fact =
  | Line['kind']
  | `send ${Extract<Line, { kind: 'send' }>['message']['type']}`
  | `write ${Extract<Line, { kind: 'write' }>['record']['type']}`
  | 'send Promise with firstSlot'
  | `apply with ${'commands' | 'results' | 'digest'}`;

export type ShownFacts = Pick<ReadonlySet<Fact>, 'has'>;

export function factsOf(line: Line): Fact[] {
  if (line.kind === 'write') return ['write', `write ${line.record.type}`];
  if (line.kind === 'send') {
    const { message } = line;
    const hasFirstSlot = message.type === 'Promise' && message.firstSlot !== undefined;
    return hasFirstSlot ? ['send Promise', 'send Promise with firstSlot'] : [`send ${message.type}`];
  }
  if (line.kind !== 'apply') return [line.kind];
  const facts: Fact[] = ['apply'];
  if (line.entry.type === 'commands') facts.push('apply with commands');
  if (line.results !== undefined) facts.push('apply with results');
  if (line.digest !== undefined) facts.push('apply with digest');
  return facts;
}

/** Whether disk lines show when the records of this type become durable. */
export const showsDurability = (shown: ShownFacts, record: 'vote' | 'append'): boolean =>
  shown.has(`write ${record}`) && (shown.has('sync') || shown.has('crash'));
