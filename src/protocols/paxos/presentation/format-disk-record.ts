import { assertNever } from '../../../base/assert.ts';
import { formatAddress } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import { formatEntry } from '../../common/entry.ts';
import { printCheckpoint } from '../simulation/messages.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';

/** Formats a disk record for golden scenario output, such as `promise 1.n1` or `vote 3 1.n1 x=4`. The output is deterministic. */
export function formatDiskRecord(r: AnyProtocol['record']): string {
  switch (r.type) {
    case 'identity':
      return `identity ${formatAddress(r.node)}`;
    case 'promise':
      return `promise ${formatBallot(r.ballot)}`;
    case 'vote':
      return `vote ${r.slot} ${formatBallot(r.ballot)} ${formatEntry(r.entry)}`;
    case 'learned':
      return `learned ${r.slot} ${formatEntry(r.entry)}`;
    case 'checkpoint':
      return `checkpoint ${printCheckpoint(r.checkpoint)} ${formatBallot(r.ballot)}`;
    case 'term':
      return `term ${r.term}${r.votedFor === 0 ? '' : ` vote ${formatAddress(r.votedFor)}`}`;
    case 'append':
      return `append ${r.index} t${r.term} ${formatEntry(r.entry)}`;
    case 'snapshot':
      return `snapshot ${r.snapshot.index} (${r.snapshot.bytes} bytes) t${r.term}`;
    default:
      return assertNever(r);
  }
}
