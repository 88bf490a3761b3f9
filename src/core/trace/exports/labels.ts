import { printEntry } from '../../../protocols/common/entry.ts';
import { printBallot } from '../../../protocols/paxos/algorithm/ballot.ts';
import type { ReportedVote } from '../../../protocols/paxos/algorithm/messages.ts';
import type { AnyMessage } from '../../sim/events.ts';
import { specOf } from '../../sim/messages/table.ts';

/** Returns a short message label for exported diagrams: `Accept 3.n2 slot 14 x=4`. */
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

/** Maximum votes listed in a label. A node that was offline for long reports many. */
const MAX_VOTES = 3;

/** Lists the votes in a Promise, which determine what the candidate proposes: `reports slot 1 (1.n1, x=4)`. */
function reported(votes: readonly ReportedVote[]): string {
  if (votes.length === 0) return 'reports no vote';
  const named = votes.slice(0, MAX_VOTES).map((v) => `slot ${v.slot} (${printBallot(v.ballot)}, ${printEntry(v.entry)})`);
  const rest = votes.length - named.length;
  return `reports ${named.join(', ')}${rest === 0 ? '' : ` and ${rest} more`}`;
}
