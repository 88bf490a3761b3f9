// A message in a few characters, for pictures of other tools: its type and what tells it from others of its type.
import { printEntry } from '../../../protocols/common/entry.ts';
import { printBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import type { ReportedVote } from '../../../protocols/paxos/algorithm/messages.ts';
import type { AnyMessage } from '../../sim/events.ts';
import { specOf } from '../../sim/messages/table.ts';

/** `Accept 3.n2 slot 14 x=4`. */
export function labelOf(m: AnyMessage): string {
  if ('term' in m) return `${specOf(m).label(m)} (term ${m.term})`;
  const parts: string[] = [m.type];
  if ('ballot' in m) parts.push(printBallot(m.ballot));
  if ('refused' in m) parts.push(printBallot(m.refused));
  if ('slot' in m) parts.push(`slot ${m.slot}`);
  if ('firstSlot' in m) parts.push(`from slot ${m.firstSlot}`);
  if ('fromSlot' in m) parts.push(`from slot ${m.fromSlot}`);
  if ('index' in m) parts.push(`slot ${m.index}`);
  if ('entry' in m) parts.push(printEntry(m.entry));
  if ('sequence' in m) parts.push(`#${m.sequence}`);
  if (m.type === 'Promise') parts.push(reported(m.votes));
  return parts.join(' ');
}

/** Votes that a label names; a node that was away long reports many. */
const MAX_VOTES = 3;

/** `reports slot 1 (1.n1, x=4)`: what decides what the candidate proposes. */
function reported(votes: readonly ReportedVote[]): string {
  if (votes.length === 0) return 'reports no vote';
  const named = votes.slice(0, MAX_VOTES).map((v) => `slot ${v.slot} (${printBallot(v.ballot)}, ${printEntry(v.entry)})`);
  const rest = votes.length - named.length;
  return `reports ${named.join(', ')}${rest === 0 ? '' : ` and ${rest} more`}`;
}
