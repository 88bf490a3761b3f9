// Judges the functions that change an acceptor's state: `onPrepare`, `onAccept` and `restore`.
import type { CodeAcceptor, CodeSlotVote, CodeVote, RuleCall, RuleProgram } from '../../consensus/rule-code.ts';
import { LOWEST_BALLOT, probe } from './probe.ts';
import { listViolated, type RulePropertyId } from './properties.ts';

const isSameVote = (a: CodeVote | null, b: CodeVote | null): boolean => a?.ballot === b?.ballot && a?.value === b?.value;

const includesVote = (votes: readonly CodeSlotVote[], vote: CodeSlotVote): boolean =>
  votes.some((other) => other.slot === vote.slot && isSameVote(other, vote));

/** A promise for a lower ballot is harmless if it lowers nothing and reports every vote. */
export function judgePrepare({ args: [node, m], result }: RuleCall<'onPrepare'>): readonly RulePropertyId[] {
  const hasPromised = result.reply === 'promise';
  // The proposer has already picked the value of a slot that has a vote in its own ballot.
  const hidesVote = node.votes.some((vote) => vote.ballot !== m.ballot && !includesVote(result.reported, vote));
  const inventsVote = result.reported.some((vote) => !includesVote(node.votes, vote));
  return listViolated({
    'prepare-keeps-promise': result.promised < node.promised,
    'prepare-records-promise': hasPromised && result.promised < m.ballot,
    'prepare-reports-votes': hasPromised && (hidesVote || inventsVote),
    'prepare-waits-for-fsync': hasPromised && !result.waitsForSync,
    'prepare-is-answered': m.ballot > node.promised && !hasPromised,
  });
}

/** It is harmless to acknowledge an existing vote again, even after a higher promise. */
export function judgeAccept({ args: [node, m], result }: RuleCall<'onAccept'>, program: RuleProgram): readonly RulePropertyId[] {
  const hasAccepted = result.reply === 'accepted';
  const isBelowVote = m.ballot < (node.vote?.ballot ?? 0);
  const isOutdated = m.ballot < node.promised;
  const hasStored = isSameVote(result.vote, m);
  const isRefused = !isOutdated && !isBelowVote && !hasAccepted;
  return listViolated({
    'accept-respects-promise': hasAccepted && isOutdated && !isSameVote(node.vote, m),
    'accept-keeps-promise': result.promised < node.promised,
    'accept-records-vote': hasAccepted && !isOutdated && !hasStored,
    'accept-keeps-vote': !hasAccepted && !isSameVote(result.vote, node.vote) && (!hasStored || isBelowVote),
    'accept-raises-promise': hasAccepted && hasStored && acceptsBelowVote(result, program),
    'accept-waits-for-fsync': hasAccepted && !result.waitsForSync,
    ...(isRefused && { [classifyRefusal(node, m, program)]: true }),
  });
}

/** In The Part-Time Parliament, an acceptor votes only in the ballot that it has promised, and only once. */
function classifyRefusal({ promised, vote }: CodeAcceptor, m: CodeVote, program: RuleProgram): RulePropertyId {
  const acceptsAfterPrepare = (earlierVote: CodeVote | null): boolean =>
    probe(program, 'onAccept', [{ promised: m.ballot, vote: earlierVote }, m])?.result.reply === 'accepted';
  if (m.ballot > promised && acceptsAfterPrepare(vote)) return 'accept-needs-no-prepare';
  return isSameVote(vote, m) && acceptsAfterPrepare(null) ? 'accept-is-answered-again' : 'accept-is-answered';
}

export function judgeRestore({ args: [node, record], result }: RuleCall<'restore'>, program: RuleProgram): readonly RulePropertyId[] {
  const forgetsBallot = result.promised < record.ballot;
  return listViolated({
    'restores-promise': result.promised < node.promised || (record.type === 'promise' && forgetsBallot),
    'restores-checkpoint-promise': record.type === 'checkpoint' && forgetsBallot,
    'restores-vote': record.type === 'vote' && record.ballot >= (node.vote?.ballot ?? 0) && !isSameVote(result.vote, record),
    'restores-vote-promise': record.type === 'vote' && acceptsBelowVote(result, program),
  });
}

// A promise below the vote is harmless if `onAccept` also compares with the vote's ballot.
function acceptsBelowVote({ promised, vote }: CodeAcceptor, program: RuleProgram): boolean {
  const ballot = Math.max(promised, LOWEST_BALLOT);
  if (vote === null || ballot >= vote.ballot) return false;
  const late = probe(program, 'onAccept', [
    { promised, vote },
    { ballot, value: vote.value === 'v1' ? 'v2' : 'v1' },
  ]);
  return late === null || late.result.reply === 'accepted' || !isSameVote(late.result.vote, vote);
}
