// The sentences for what happens in a run for one value.
import {
  byVocabulary,
  capitalize,
  formatDuration,
  formatExactDuration,
  groupBy,
  majorityOf,
  nodeName,
  phrase,
  pluralize,
  type NodeId,
} from '../../../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  nameWantedValue,
  ONE_VALUE_SLOT,
  sameBallot,
  sameEntry,
  type Vote,
} from '../../../../consensus/index.ts';
import type { OneValueEventClaims, VoteReport } from '../../../../core/claims/one-value-claims.ts';
import {
  agree,
  captionEachNode,
  draw,
  inBallot,
  joinClauses,
  nameBallot,
  nameMessage,
  nameOtherBallot,
  nameReceivedMessage,
  nodesAndVerb,
  sentenceCase,
  type LossReason,
  type MessageRef,
  type Vocabulary,
} from '../../../../core/claims/parts.ts';
import { nameEntry } from '../../../../core/claims/entry-names.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';
import {
  describeBallotEnd,
  describeHigherBallot,
  describeVotes,
  nameVote,
  receiversOf,
  wordBallotStart,
  wordReplySync,
} from './action-wordings.ts';
import { lasting, temporary, type ClaimRows } from '../../../../core/claims/claim-row.ts';

const nodesOf = (items: readonly { readonly node: NodeId }[]): NodeId[] => [...new Set(items.map(({ node }) => node))];

const messagesOf = (items: readonly { readonly message: MessageRef }[]): MessageRef[] => items.map(({ message }) => message);

const nameReport = (vote: Vote | null, t: Vocabulary): string =>
  vote === null ? `no ${phrase('vote')}` : `${byVocabulary('a vote for', 'having accepted')} ${nameVote(vote, t)}`;

/** `n1 reports a vote for tea in ballot 3, and n2 reports no vote`. `sharedSubject` replaces the names if all report the same. */
function describeReports(reports: readonly VoteReport[], t: Vocabulary, sharedSubject?: string): string {
  const groups = [...groupBy(reports, ({ vote }) => nameReport(vote, t))];
  if (groups.length === 1 && sharedSubject !== undefined) return `${sharedSubject} ${groups[0]![0]}`;
  return joinClauses(groups.map(([name, group]) => `${nodesAndVerb(nodesOf(group), 'reports', 'report')} ${name}`));
}

function describeSelection({ node, entry, wanted, reports, basis }: OneValueEventClaims['value-selected'], t: Vocabulary): string[] {
  const value = nameEntry(entry);
  if (reports.length === 0) return [`${nodeName(node)} proposes its own value, ${value}, without any promise.`];
  const promises = `It has ${agree(reports, 'a promise', 'promises')} from ${formatNodeNames(nodesOf(reports))}`;
  if (basis === 'free')
    return [
      `${nodeName(node)} is free to propose its own value, ${value}.`,
      `${promises}, ${agree(reports, `which reports no ${phrase('vote')}`, `and none of them reports ${phrase('a vote')}`)}.`,
    ];
  const votes = reports.flatMap(({ vote }) => vote ?? []).sort((a, b) => compareBallots(b.ballot, a.ballot));
  const highest = votes[0]!;
  const reporters = reports.filter(
    ({ vote }) => vote !== null && sameBallot(vote.ballot, highest.ballot) && sameEntry(vote.entry, highest.entry),
  );
  const rank = reporters.length < votes.length ? `, the highest reported ${phrase('ballot')}` : '';
  const report =
    reporters.length < reports.length
      ? `and ${describeReports(reporters, t)}`
      : `which ${agree(reports, 'reports', 'report')} ${nameReport(highest, t)}`;
  const evidence = `${promises}, ${report}${rank}.`;
  if (basis === 'broken-rule')
    return [`${nodeName(node)} proposes ${value}, although Paxos requires ${nameEntry(highest.entry)}.`, evidence];
  if (sameEntry(entry, wanted)) return [`${nodeName(node)} must propose ${value}, which is also its own value.`, evidence];
  return [
    `${nodeName(node)} must give up ${nameWantedValue(wanted, nameEntry)} and propose ${value}, in case ${value} is already chosen.`,
    evidence,
  ];
}

function describeAttemptEnd({ node, ballot, phase, preemption }: OneValueEventClaims['attempt-ended'], t: Vocabulary): string {
  const timeout = `too few ${phase === 1 ? 'promises' : phrase('votes:counted')} have arrived in time`;
  return describeBallotEnd(node, ballot, preemption === null ? timeout : describeHigherBallot(preemption.seen, preemption.message, t), t);
}

function describeRetry({ micros, isBackoff }: NonNullable<OneValueEventClaims['attempt-ended']['retry']>): string {
  return isBackoff
    ? `It backs off for a random time, here ${formatDuration(micros)}, so that any other proposer can finish.`
    : `Without backoff, it waits only ${formatDuration(micros)}.`;
}

const LOSS_CAUSES: Readonly<Record<LossReason, string>> = {
  loss: '',
  hand: '',
  cut: ' on a cut link',
  'standing-loss': ', as are all such messages',
  down: ', because the receiver is down',
};

function nameMessages(messages: readonly MessageRef[]): string {
  if (messages.length === 1) return nameMessage(messages[0]!);
  const senders = formatNodeNames([...new Set(messages.map(({ from }) => from))]);
  return `the ${messages[0]!.type} messages from ${senders} to ${formatNodeNames(receiversOf(messages))}`;
}

function describeUnusedMessage({ message, reason }: OneValueEventClaims['message-unused'], t: Vocabulary): string[] {
  const { to, type } = message;
  const name = nameReceivedMessage(message);
  const ballot = nameBallot(message.ballot!, t);
  const ignores = `${nodeName(to)} ignores ${name}.`;
  if (reason === 'queued') return [`${nodeName(to)} is paused, so ${name} waits in the network, where it can still be lost.`];
  if (reason === 'directed') return [`${nodeName(to)} receives ${name}.`, `In this example, it continues with ${ballot}.`];
  if (reason === 'damaged') return [ignores, 'It takes no part, because of its disk.'];
  if (reason === 'stale') return [ignores, `It is no longer ${type === 'Promise' ? 'collecting promises for' : 'using'} ${ballot}.`];
  if (type === 'Prepare') return [`${nodeName(to)} answers ${name} with Promise.`, `It has already promised ${ballot}.`];
  if (type === 'Accept')
    return [`${nodeName(to)} answers ${name} with Accepted.`, `It has already ${phrase('voted')} ${inBallot(message.ballot!, t)}.`];
  return [ignores, type === 'Decided' ? 'It already has a decision.' : 'It counts each acceptor only once.'];
}

export const ONE_VALUE_EVENT_CLAIMS = {
  attempt: lasting('major', 'built-in', wordBallotStart),
  'reply-sync': temporary('detail', 'built-in', ({ writers }, now) => writers.map(({ node }) => now.syncedRecords(node)), wordReplySync),
  broadcast: lasting('detail', 'built-in', ({ ballot, entry, messages }, t) => {
    const { type, from } = messages[0]!;
    const content = entry === null ? nameBallot(ballot, t) : type === 'Accept' ? nameVote({ ballot, entry }, t) : nameEntry(entry);
    return {
      label: type,
      text: `${nodeName(from)} sends ${type} for ${content} to ${formatNodeNames(receiversOf(messages))}.`,
      nodes: [from],
      messages: draw(messages, 'sent'),
    };
  }),
  'promises-made': lasting('event', 'built-in', ({ ballot, reports, messages }, t) => ({
    label: 'Promise',
    text: [
      `${nodesAndVerb(nodesOf(reports), 'promises', 'promise')} to reject anything below ${t.hidesBallots ? `the attempt of ${nodeName(ballot.node)}` : nameBallot(ballot, t)}.`,
      `${describeReports(reports, t, agree(reports, 'It reports', 'They report'))}.`,
    ],
    nodes: nodesOf(reports),
    messages: draw(messages, 'arrived'),
  })),
  'requests-rejected': lasting('event', 'built-in', ({ ballot, entry, rejections }, t) => {
    const request = entry === null ? `the Prepare for ${nameBallot(ballot, t)}` : nameVote({ ballot, entry }, t);
    const text = [...groupBy(rejections, ({ promised }) => formatBallot(promised)).values()].map((group) => {
      const nodes = receiversOf(messagesOf(group));
      const promised = nameOtherBallot('higher', group[0]!.promised, t);
      return `${nodesAndVerb(nodes, 'rejects', 'reject')} ${request}, because ${agree(nodes, 'it has', 'they have')} promised ${promised}.`;
    });
    const messages = messagesOf(rejections);
    return { label: 'Reject', text, nodes: receiversOf(messages), messages: draw(messages, 'arrived') };
  }),
  'value-selected': lasting('election', 'built-in', (claim, t) => ({
    label: sameEntry(claim.entry, claim.wanted) ? 'Own value' : 'Adopt',
    text: describeSelection(claim, t),
    nodes: [claim.node],
    captions: captionEachNode(nodesOf(claim.reports), 'promise counted'),
  })),
  'votes-cast': lasting('event', 'built-in', ({ nodes, messages, ...vote }, t) => ({
    label: byVocabulary('Vote', 'Accepted'),
    text: describeVotes(nodes, nameVote(vote, t)),
    nodes,
    slots: [ONE_VALUE_SLOT],
    messages: draw(messages, 'arrived'),
  })),
  'value-chosen': lasting('event', 'built-in', ({ ballot, entry, voters, acceptors }, t) => {
    const quorum =
      acceptors === 1
        ? 'the only acceptor'
        : `a ${voters.length === majorityOf(acceptors) ? 'majority' : 'quorum'} of the ${acceptors} acceptors`;
    return {
      label: 'Chosen',
      text: [
        `${nameEntry(entry)} is now chosen.`,
        `${formatNodeNames(voters)}, ${quorum}, ${agree(voters, 'has', 'have')} ${phrase('voted for')} it ${inBallot(ballot, t)} and completed fsync.`,
      ],
      nodes: voters,
      slots: [ONE_VALUE_SLOT],
    };
  }),
  'decision-learned': lasting('event', 'built-in', ({ ballot, entry, source, learners, isChosen, messages }, t) => {
    const nodes = nodesOf(learners);
    const subject = isChosen ? nodesAndVerb(nodes, 'learns', 'learn') : nodesAndVerb(nodes, 'concludes', 'conclude');
    const evidence = source === 'Decided' ? 'Decided' : `Accepted for ${nameBallot(ballot, t)}`;
    const groups = [...groupBy(learners, ({ senders }) => formatNodeNames(senders))];
    const clauses = groups.map(([senders, group]) => {
      const receivers = groups.length === 1 ? agree(nodes, 'It has', 'They have') : nodesAndVerb(nodesOf(group), 'has', 'have');
      return `${receivers} ${evidence} from ${senders}`;
    });
    return {
      label: 'Learned',
      text: [`${subject} that ${nameEntry(entry)} is chosen.`, `${clauses.join('; ')}.`],
      nodes,
      messages: draw(messages, 'arrived'),
    };
  }),
  'attempt-ended': lasting('event', 'built-in', (claim, t) => ({
    label: claim.preemption === null ? 'Timeout' : claim.retry?.isBackoff === true ? 'Backoff' : 'Preempted',
    text: [describeAttemptEnd(claim, t), ...(claim.retry === null ? [] : [describeRetry(claim.retry)])],
    nodes: [claim.node],
    messages: draw(claim.preemption === null ? [] : [claim.preemption.message], 'arrived'),
  })),
  'reply-counted': lasting('event', 'built-in', ({ message, ballot, count, needed }, t) => {
    const mistake = sameBallot(ballot, message.ballot!)
      ? ''
      : `, although it answers ${t.hidesBallots ? 'another attempt' : nameBallot(message.ballot!, t)}`;
    const replies = pluralize(count, message.type === 'Promise' ? 'promise' : phrase('vote:counted'));
    return {
      label: message.type,
      text: [
        `${nodeName(message.to)} counts ${nameReceivedMessage(message)}${mistake}.`,
        `It has counted ${replies} for ${nameBallot(ballot, t)}, and it needs ${needed}.`,
      ],
      nodes: [message.to],
      messages: draw(message.from === message.to ? [] : [message], 'arrived'),
    };
  }),
  'message-unused': lasting('event', 'built-in', (claim, t) => ({
    label: claim.message.type,
    text: describeUnusedMessage(claim, t),
    nodes: [claim.message.to],
    messages: draw([claim.message], 'arrived'),
  })),
  'deliveries-changed': lasting('message-fault', 'built-in', ({ action, micros, messages }) => {
    const effect = { delay: `delayed by ${formatExactDuration(micros)}`, hold: 'held for delivery by hand', duplicate: 'duplicated' }[
      action
    ];
    const text = sentenceCase(`${nameMessages(messages)} ${agree(messages, 'is', 'are')} ${effect}.`);
    return { label: capitalize(action), text, messages: draw(messages, 'sent') };
  }),
  'messages-lost': lasting('message-fault', 'built-in', ({ losses }) => ({
    label: 'Lost',
    text: [...groupBy(losses, ({ why }) => LOSS_CAUSES[why])].map(([cause, group]) =>
      sentenceCase(`${nameMessages(messagesOf(group))} ${agree(group, 'is', 'are')} lost${cause}.`),
    ),
    messages: draw(messagesOf(losses), 'lost'),
  })),
} satisfies ClaimRows<OneValueEventClaims>;
