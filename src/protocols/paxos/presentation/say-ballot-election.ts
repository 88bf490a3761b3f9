// Describes rounds of ballot leader election (E7, E8).
import { printBallot } from '../algorithm/ballot.ts';
import type { Notes } from './say-acceptor.ts';
import type { Context, Wording } from '../../../core/narration/wording.ts';

export function sayBallotElection(notes: Notes<'ble'>, c: Context): Wording[] | null {
  if (c.record.notes.some((x) => x.kind === 'candidate')) return null; // The candidacy description is more informative.
  return notes.map((n) => {
    const ballot = printBallot(n.ballot);
    const [rule, does] = (
      {
        connected: ['E7', 'is quorum-connected again: a quorum has answered its probes'],
        disconnected: ['E7', 'is not quorum-connected: too few nodes have answered its probes. Its replies will say so'],
        raised: ['E8', `raises its ballot to ${ballot}: no quorum-connected node has replied with the ballot that it had elected`],
        elected: ['E8', `elects ${ballot}: the highest ballot of the quorum-connected nodes that it hears`],
      } as const
    )[n.stage];
    return { weight: 60, text: (s) => `${s.start} ${does}.`, rules: [rule], topics: ['election'], interest: 'notable' };
  });
}
