import { formatEntry, formatBallot } from '../../../consensus/index.ts';
import { messageSpecOf, type AnyMessage, type VoteReport } from '../../sim/index.ts';
import { phrase } from '../../../base/index.ts';

/** Returns a short message label for exported diagrams: `Accept 3.n2 slot 14 x=4`. */
export function exportedMessageLabel(m: AnyMessage): string {
  if ('term' in m) return `${messageSpecOf(m).label(m)} (term ${m.term})`;
  const parts: string[] = [m.type];
  if ('ballot' in m) parts.push(formatBallot(m.ballot));
  if ('refused' in m) parts.push(formatBallot(m.refused));
  if ('slot' in m) parts.push(`slot ${m.slot}`);
  if ('firstSlot' in m) parts.push(`from slot ${m.firstSlot}`);
  if ('fromSlot' in m) parts.push(`from slot ${m.fromSlot}`);
  if ('index' in m) parts.push(`slot ${m.index}`);
  if ('entry' in m) parts.push(formatEntry(m.entry));
  if ('sequence' in m) parts.push(`#${m.sequence}`);
  const report = messageSpecOf(m).voteReport?.(m);
  if (report !== undefined) parts.push(formatReportedVotes(report));
  return parts.join(' ');
}

/** Maximum votes listed in a message label. A Promise can report many votes after a long outage. */
const MAX_VOTES = 3;

/** Lists the votes in a Promise, which determine what the candidate proposes: `reports slot 1 (1.n1, x=4)`. */
function formatReportedVotes({ votes }: VoteReport): string {
  if (votes.length === 0) return `reports no ${phrase('vote')}`;
  const named = votes.slice(0, MAX_VOTES).map((v) => `slot ${v.slot} (${formatBallot(v.ballot)}, ${formatEntry(v.entry)})`);
  const rest = votes.length - named.length;
  return `reports ${named.join(', ')}${rest === 0 ? '' : ` and ${rest} more`}`;
}
