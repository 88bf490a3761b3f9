// Refuses a diagram that shows more than one decision or another protocol, which would wrongly look like a violation of the rules for one value.
import { quote, refuse } from '../../../../../core/table/table-source.ts';
import type { SequenceEvent } from '../sequence.ts';
import type { Statement } from './diagram.ts';
import { findMessageWord, withoutQuoted } from './message-words.ts';
import type { ReadingLog } from './reading-log.ts';

const EXPECTED_ONE_VALUE =
  'Paxos for one value. Keep the messages of one slot, as in “P1 -> A2: Accept(3, X)”, or write the logs as a table, as in “S1: 1:a 1:b”';
const SLOT =
  /(?:\b(?:slot|instance|inst|(?:log_?)?index|idx|i(?= ?=)|log(?=\[))(?:_?id)?|槽位?|实例)[ =:#[]{0,3}(\d+|[ijkns](?:\+\d)?\b)/gi;

export function refuseOtherProtocols(statements: readonly Statement[]): void {
  const variant = statements.find(({ label }) => /flexible (quorum|paxos)|fast (paxos|round|quorum)/i.test(withoutQuoted(label)));
  if (variant !== undefined) refuse(variant.source.line, quote(variant.label), 'classic Paxos, in which every quorum is a majority');
  const raft = statements.find(
    ({ kind, label }) => kind === 'arrow' && /append ?entries|request ?vote|pre-?(prepare|accept)/i.test(withoutQuoted(label)),
  );
  if (raft !== undefined)
    refuse(raft.source.line, `${quote(raft.label)}, a message of another protocol`, 'Paxos messages, as in “P1 -> A2: Prepare(3)”');
}

export function refuseSeveralSlots(statements: readonly Statement[], log: ReadingLog): void {
  const slots = statements.flatMap(({ label, source }) =>
    [...withoutQuoted(label).matchAll(SLOT)].map(([written, slot]) => ({ written, slot, source })),
  );
  const second = slots.find(({ slot }) => slot !== slots[0]!.slot);
  if (second !== undefined) refuse(second.source.line, `a second slot, ${quote(second.written)}`, EXPECTED_ONE_VALUE);
  if (slots.length > 0) log.assume(`Every message is about ${quote(slots[0]!.written)}`);
}

/** Multi-Paxos proposes several values in one ballot. Without a sign of it, such as a leader, a second value is a mistake. */
export function refuseSeveralCommands(events: readonly SequenceEvent[], text: string): void {
  if (!/multi.?paxos|leader|skip|subsequent|next (request|command|value)|跳过|省略|后续/i.test(withoutQuoted(text))) return;
  const values = new Map<number, string>();
  for (const event of events) {
    if (event.kind !== 'message' || event.message.type !== 'Accept' || event.message.value === null) continue;
    const { ballot, value } = event.message;
    if ((values.get(ballot) ?? value) !== value) refuse(event.line, `a leader’s second value, ${quote(value)}`, EXPECTED_ONE_VALUE);
    values.set(ballot, value);
  }
}

/** Cases that use the same ballot again are separate runs. */
export function refuseSeveralCases(statements: readonly Statement[], log: ReadingLog): void {
  const [, second] = statements.filter(
    ({ kind, label }) => kind === 'note' && /^[^\p{L}]*((scenario|case|example) \w\b|场景|情况)/iu.test(label),
  );
  if (second === undefined) return;
  const prepares = statements.filter(({ kind, label }) => kind === 'arrow' && findMessageWord(label)?.word === 'prepare');
  const earlier = new Set(prepares.filter(({ source }) => source.line < second.source.line).map(({ label }) => label));
  if (prepares.some(({ source, label }) => source.line > second.source.line && earlier.has(label)))
    refuse(second.source.line, `a second case, ${quote(second.label)}`, 'one case at a time');
  log.assume('The cases follow each other in one run', second.source);
}
