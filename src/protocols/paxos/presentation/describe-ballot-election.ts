// Describes rounds of ballot leader election (E7, E8).
import { formatBallot } from '../../common/ballot.ts';
import type { NotesOfKind } from './describe-acceptor.ts';
import type { NarrationContext, EventSentence } from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export function describeBallotElection(notes: NotesOfKind<'ble'>, c: NarrationContext<MultiPaxos>): EventSentence[] | null {
  if (c.record.notes.some((x) => x.kind === 'candidate')) return null; // The candidacy description is more informative.
  return notes.map((n) => {
    const ballot = formatBallot(n.ballot);
    const [rule, phrase] = (
      {
        connected: ['E7', 'is quorum-connected again: a quorum has answered its probes'],
        disconnected: ['E7', 'is not quorum-connected: too few nodes have answered its probes. Its replies will say so'],
        raised: ['E8', `raises its ballot to ${ballot}: no quorum-connected node has replied with the ballot that it had elected`],
        elected: ['E8', `elects ${ballot}: the highest ballot of the quorum-connected nodes that it hears`],
      } as const
    )[n.stage];
    return { weight: 60, text: (s) => `${s.start} ${phrase}.`, rules: [rule], topics: ['election'], interest: 'notable' };
  });
}
