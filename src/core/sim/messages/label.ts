// The text of a message's label, which the board and all diagrams share.
import { nameRange, nodeName, type Terms } from '../../../base/index.ts';
import { formatBallot, NO_BALLOT } from '../../../consensus/index.ts';
import type { AnyMessage } from '../events.ts';
import { termsOf } from '../protocol/protocol-catalog.ts';
import type { CarriedEntry, MessageDetail } from './content.ts';
import { messageBallotOf, messageContentOf, protocolOfMessage } from './table.ts';

type HiddenParts = Readonly<Partial<Record<'ballots' | 'state' | 'outcomes', boolean>>>;

/** One way to write a detail, as lines. */
export type Wording = readonly string[];

/** Returns the wordings of a detail, from the most complete to the shortest. */
export function listWordings(detail: MessageDetail | null, terms: Terms, hidden: HiddenParts): Wording[] {
  if (detail === null) return [[]];
  const nameSlot = (slot: number): string => nameRange(terms.slot, slot);
  const showsBallots = hidden.ballots !== true;
  switch (detail.kind) {
    case 'entries':
    case 'votes': {
      const { listed, count, lastSlot } = detail;
      // Beside an election, “no votes” would read as a lack of support.
      if (count === 0) return [['nothing to report'], ['empty']];
      const format = ({ slot, value, ballot }: CarriedEntry): string =>
        `${slot}: ${value}${ballot !== undefined && showsBallots ? ` (${formatBallot(ballot)})` : ''}`;
      const lines = listed.map(format);
      const named = lines.map((line) => `${terms.slot.singular} ${line}`);
      const complete = count === listed.length ? [named, lines] : [[...named, `${count - listed.length} more up to ${nameSlot(lastSlot)}`]];
      return count === 1 ? complete : [...complete, [lines[0]!, `+${count - 1}, up to ${lastSlot}`]];
    }
    case 'slot':
      return [[nameSlot(detail.slot)]];
    case 'from-slot':
      return [[`from ${nameSlot(detail.slot)}`]];
    case 'up-to-slot':
      return [[`up to ${nameSlot(detail.slot)}`]];
    case 'mismatch':
      return [[`no match at ${nameSlot(detail.slot)}`], [`no match at ${detail.slot}`]];
    case 'checkpoint': {
      const range = nameRange(terms.slot, 1, detail.slot);
      return detail.values.length === 0 || hidden.state === true ? [[range]] : [[range, detail.values.join(' ')], [range]];
    }
    case 'value':
      return [[detail.ballot !== undefined && showsBallots ? `${detail.value} (${formatBallot(detail.ballot)})` : detail.value]];
    case 'answer':
      return [[detail.isGranted ? 'yes' : 'no']];
    case 'promised':
      return [showsBallots ? [`promised ${formatBallot(detail.ballot)}`] : []];
    case 'command':
      return [[detail.value]];
    case 'result':
      return [[hidden.outcomes === true ? '?' : detail.value]];
    case 'leader':
      return [[detail.node === 0 ? 'no leader' : `to ${nodeName(detail.node)}`]];
  }
}

/** Formats the label as one line: `Accept 2.n5, slot 3: x=4`, `Request x=4`. It omits a checkpoint's values, which a question may hide. */
export function formatMessageLabel(message: AnyMessage): string {
  const { name, detail } = messageContentOf(message);
  const ballot = messageBallotOf(message) ?? NO_BALLOT;
  const details = listWordings(detail, termsOf({ protocol: protocolOfMessage(message.type) }), { state: true })[0]!;
  return joinMessageLabel(name, ballot.round === 0 ? undefined : formatBallot(ballot), details);
}

export function joinMessageLabel(name: string, ballot: string | undefined, details: Wording): string {
  const parts = ballot === undefined ? details : [ballot, ...details];
  return parts.length === 0 ? name : `${name} ${parts.join(', ')}`;
}
