// Describes pre-vote requests and replies (E5).
import { formatAddress } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import { localTime } from '../../../core/sim/clock.ts';
import type { NotesOfKind } from './describe-acceptor.ts';
import { candidacyReason } from './describe-election.ts';
import type { NarrationContext, EventSentence } from '../../../core/narration/narration-helpers.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export function describePreVote([n]: NotesOfKind<'pre-vote'>, c: NarrationContext<MultiPaxos>): EventSentence | null {
  if (c.record.notes.some((x) => x.kind === 'candidate')) return null; // The pre-vote succeeded, and the candidacy description is more informative.
  const base = { rules: ['E5'], topics: ['election', 'phase1'], interest: 'notable' } as const;
  const ballot = formatBallot(n.ballot);
  switch (n.stage) {
    case 'asked':
      return {
        ...base,
        weight: 64,
        text: (s) => `${s.start} asks the others whether they would promise ${ballot}: ${candidacyReason(n.why!, c)}.`,
      };
    case 'granted':
      return {
        ...base,
        weight: 51,
        text: (s) => `${s.start} would promise ${formatAddress(n.node)} the ballot ${ballot}, and says so. It promises nothing yet.`,
        interest: 'routine',
      };
    case 'refused':
      return {
        ...base,
        weight: 51,
        text: (s) => `${s.start} would not promise ${formatAddress(n.node)} a ballot now: ${rejectionReason(c)}.`,
        interest: 'routine',
      };
    case 'counted':
      return {
        ...base,
        weight: 50,
        text: (s) =>
          `${s.start} counts ${formatAddress(n.node)}’s ${n.granted === true ? 'yes' : 'no'}: ${n.count} of the ${n.needed} pre-votes that it needs.`,
        interest: 'routine',
      };
  }
}

function rejectionReason(c: NarrationContext<MultiPaxos>): string {
  const sim = c.world.node(c.record.actor);
  const { node } = sim;
  if (node.role === 'leader') return 'it leads';
  const heardFromLeader = node.heardAt !== null && localTime(sim.clock, c.world.now) - node.heardAt < node.settings.electionTimeoutMicros;
  if (!heardFromLeader) return 'it has granted a lease that still lasts';
  return node.leader === 0 ? 'it has just promised another node’s ballot' : `it hears ${formatAddress(node.leader)}, which leads`;
}
