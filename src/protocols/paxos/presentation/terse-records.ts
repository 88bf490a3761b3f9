import { assertNever } from '../../../base/assert.ts';
import { nameOf } from '../../../base/units.ts';
import { printBallot } from '../algorithm/ballot.ts';
import { printEntry } from '../../common/entry.ts';
import { printCheckpoint } from '../simulation/messages.ts';
import type { AnyProtocol } from '../../../core/sim/protocol.ts';

/** Formats a disk record for golden scenario output, such as `promise 1.n1` or `vote 3 1.n1 x=4`. The output is deterministic. */
export function printRecord(r: AnyProtocol['record']): string {
  switch (r.type) {
    case 'identity':
      return `identity ${nameOf(r.node)}`;
    case 'promise':
      return `promise ${printBallot(r.ballot)}`;
    case 'vote':
      return `vote ${r.slot} ${printBallot(r.ballot)} ${printEntry(r.entry)}`;
    case 'learned':
      return `learned ${r.slot} ${printEntry(r.entry)}`;
    case 'checkpoint':
      return `checkpoint ${printCheckpoint(r.checkpoint)} ${printBallot(r.ballot)}`;
    case 'term':
      return `term ${r.term}${r.votedFor === 0 ? '' : ` vote ${nameOf(r.votedFor)}`}`;
    case 'append':
      return `append ${r.index} t${r.term} ${printEntry(r.entry)}`;
    case 'snapshot':
      return `snapshot ${r.snapshot.index} (${r.snapshot.bytes} bytes) t${r.term}`;
    default:
      return assertNever(r);
  }
}
