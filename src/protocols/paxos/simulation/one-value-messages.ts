// The messages of Paxos for one value as users see them: without a slot or a commit index.
import { phrase } from '../../../base/index.ts';
import { formatBallot, formatEntry, formatShortEntry, type Ballot, type Entry } from '../../../consensus/index.ts';
import { entryValue, votesDetail } from '../../../core/sim/messages/content.ts';
import type { MessageSpec } from '../../../core/sim/messages/spec.ts';
import type { PromiseMessage } from '../algorithm/messages.ts';

interface BallotMessage {
  readonly type: string;
  readonly ballot: Ballot;
  readonly entry?: Entry;
}

/** Shows a message's ballot, and its value if it has one. */
export const BALLOT_AND_VALUE: Omit<MessageSpec<BallotMessage>, 'kind'> = {
  name: ({ type, ballot, entry }) =>
    entry === undefined
      ? `${type} for ${phrase('ballot')} ${formatBallot(ballot)}`
      : `${type} (${formatBallot(ballot)}, ${formatShortEntry(entry)})`,
  detail: ({ entry }) => (entry === undefined ? null : { kind: 'value', value: entryValue(entry) }),
  line: ({ type, ballot, entry }) => `${type} ${formatBallot(ballot)}${entry === undefined ? '' : ` ${formatEntry(entry)}`}`,
  fields: ({ ballot, entry }) => [
    [phrase('Ballot'), formatBallot(ballot)],
    ...(entry === undefined ? [] : [['Value', formatEntry(entry)] as const]),
  ],
  slot: () => 0,
  entry: (m) => m.entry,
};

export const PROMISE_WITH_ONE_VOTE: Omit<MessageSpec<PromiseMessage>, 'kind'> = {
  detail: ({ votes: [vote] }) =>
    vote === undefined ? votesDetail([]) : { kind: 'value', value: entryValue(vote.entry), ballot: vote.ballot },
  line: ({ ballot, votes: [vote] }) =>
    `Promise ${formatBallot(ballot)} [${vote === undefined ? '' : `${formatBallot(vote.ballot)} ${formatEntry(vote.entry)}`}]`,
  fields: ({ ballot, votes: [vote] }) => [
    [phrase('Ballot'), formatBallot(ballot)],
    [
      `Reported ${phrase('vote')}`,
      vote === undefined ? 'none' : `${formatEntry(vote.entry)} ${phrase('in ballot')} ${formatBallot(vote.ballot)}`,
    ],
  ],
};
