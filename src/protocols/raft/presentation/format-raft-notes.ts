// Formats the decisions of Raft servers compactly for the golden files of scenario tests.
import { formatMembers, nodeName, pluralize } from '../../../base/index.ts';
import { formatCommandId, formatEntry } from '../../../consensus/index.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import { formatCommonDecision } from '../../../core/scenario/format-common-note.ts';

const vote = ({ pre }: { readonly pre: boolean }): string => (pre ? 'pre-vote' : 'vote');

export function formatRaftDecision(n: RaftDecision): string {
  switch (n.kind) {
    case 'restart':
      return n.damage === null
        ? `recovers ${pluralize(n.replayed, 'record')}: term ${n.term}, applied up to ${n.applied}`
        : `takes no part: ${n.damage}`;
    case 'start-election':
      return `asks for ${vote(n)}s in t${n.term} (${n.why})`;
    case 'ballot':
      return `${n.granted ? 'gives' : 'refuses'} ${nodeName(n.candidate)} its ${vote(n)} in t${n.term}${n.granted ? '' : ` (${n.why})`}`;
    case 'voted':
      return `has ${n.count} of ${n.needed} ${vote(n)}s`;
    case 'lead':
      return `leads t${n.term} by ${formatMembers(n.quorum)}`;
    case 'resign':
      return `steps down from t${n.term} (${n.why})`;
    case 'hear':
      return `follows ${nodeName(n.leader)} in t${n.term}`;
    case 'append':
      return `${n.removed === 0 ? '' : `removes ${n.removed}, `}appends ${n.index} t${n.term} ${formatEntry(n.entry)}`;
    case 'mismatch':
      return `no match at ${n.prevIndex}`;
    case 'back-up':
      return `goes back to ${n.next} for ${nodeName(n.to)}`;
    case 'resend':
      return `sends again from ${n.from} to ${nodeName(n.to)}`;
    case 'commit':
      return `commit ${n.index} (${n.how})`;
    case 'install':
      return `installs snapshot ${n.index} of ${nodeName(n.from)}`;
    case 'use-configuration':
      return `${n.reverted ? 'goes back to' : 'uses'} ${n.old === null ? '' : `${formatMembers(n.old)}+`}${formatMembers(n.members)}`;
    case 'change':
      return `change to ${formatMembers(n.members)}: ${n.stage}`;
    case 'hand-over':
      return `transfer to ${nodeName(n.to)}: ${n.stage}`;
    case 'read':
      return `read ${formatCommandId(n.session, n.sequence)} ${n.stage}${n.by === undefined ? '' : ` by ${n.by}`} at ${n.index}`;
    case 'ignore':
      return `ignores it (${n.why})`;
    case 'checkpoint':
      return `snapshot ${n.index} ${n.stage}`;
    case 'offer':
      return `sends snapshot ${n.index} to ${nodeName(n.to)}`;
    default:
      return formatCommonDecision(n);
  }
}
