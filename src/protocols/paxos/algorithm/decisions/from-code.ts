// The decisions of rule code (rules U1–U4). A function that the code omits keeps the built-in rule.
import type { NodeId, Slot } from '../../../../base/index.ts';
import { compareBallots, NOOP, sameBallot, sameEntry, type Ballot, type Vote } from '../../../../consensus/index.ts';
import {
  RULE_FUNCTION_NAMES,
  RuleCodeError,
  type CodeRecord,
  type CodeReply,
  type RuleFunctionName,
  type RuleProgram,
} from '../../../../consensus/rule-code.ts';
import type { Accepted, PromiseMessage } from '../messages.ts';
import type { Candidacy, HighestReportedVote, ReceivedReply } from '../node.ts';
import { BUILT_IN_DECISIONS } from './built-in.ts';
import { CodeCall, fromCodeBallot, toCodeBallot } from './code-call.ts';
import type { Decisions } from './decisions.ts';

type Adapter = (program: RuleProgram) => Partial<Decisions>;

/** These limits keep the lists of replies, and thus the model checker's states, finite. */
const MAX_COPIES_OF_REPLY = 2;
const MAX_REPLIES_PER_SENDER = 16;

/** With this many slots in one call, quadratic code stays within the sandbox's limit. */
const MAX_CHOSEN_SLOTS = 32;

const REPLIES = { promise: 'grant', accepted: 'grant', reject: 'reject', none: 'none' } as const;

const onPrepare: Adapter = (program) => ({
  answerPrepare(promised, votes, ballot, out) {
    const call = new CodeCall(program);
    const node = { promised: toCodeBallot(promised), votes: votes.map((vote) => ({ slot: vote.slot, ...call.encodeVote(vote) })) };
    const result = call.run('onPrepare', [node, { ballot: toCodeBallot(ballot) }], out);
    return {
      reply: REPLIES[result.reply ?? 'none'],
      promised: fromCodeBallot(result.promised),
      reported: result.reported.map((vote) => ({ slot: vote.slot, ...call.decodeVote(vote) })),
      waitsForSync: result.waitsForSync,
    };
  },
});

const onAccept: Adapter = (program) => ({
  answerAccept(promised, vote, m, out) {
    const call = new CodeCall(program);
    const node = { promised: toCodeBallot(promised), vote: vote === undefined ? null : call.encodeVote(vote) };
    const args = [node, call.encodeVote(m)] as const;
    const result = call.run('onAccept', args, out, m.slot);
    if (result.vote === null && vote !== undefined)
      throw new RuleCodeError({
        kind: 'invalid-result',
        message: 'onAccept removes node.vote, but a vote on disk can only be replaced.',
        line: program.functions.onAccept!.firstLine,
        input: { name: 'onAccept', args },
      });
    const isUnchanged = result.vote?.ballot === node.vote?.ballot && result.vote?.value === node.vote?.value;
    return {
      reply: REPLIES[result.reply ?? 'none'],
      promised: fromCodeBallot(result.promised),
      vote: result.vote === null || isUnchanged ? null : call.decodeVote(result.vote),
      waitsForSync: result.waitsForSync,
    };
  },
});

/** Returns the list with the reply, sorted by sender and ballot. A sender's lowest ballot is dropped first. */
function withReply<M extends PromiseMessage | Accepted>(
  replies: readonly ReceivedReply<M>[],
  from: NodeId,
  message: M,
): readonly ReceivedReply<M>[] {
  const earlier = replies.filter((reply) => reply.from === from);
  if (earlier.filter((reply) => sameBallot(reply.message.ballot, message.ballot)).length >= MAX_COPIES_OF_REPLY) return replies;
  const kept = earlier.length < MAX_REPLIES_PER_SENDER ? replies : replies.filter((reply) => reply !== earlier[0]);
  return [...kept, { from, message }].sort((a, b) => a.from - b.from || compareBallots(a.message.ballot, b.message.ballot));
}

/** A separate learner also has replies for later ballots, which the code does not receive. */
const encodeReplies = (replies: readonly ReceivedReply<PromiseMessage | Accepted>[], upTo: Ballot): readonly CodeReply[] =>
  replies
    .filter(({ message }) => compareBallots(message.ballot, upTo) <= 0)
    .map(({ from, message }) => ({ from, ballot: toCodeBallot(message.ballot) }));

const isElected: Adapter = (program) => ({
  recordPromise(node, c, from, m, out) {
    if (compareBallots(m.ballot, c.ballot) > 0) return 'stale';
    const status = BUILT_IN_DECISIONS.recordPromise(node, c, from, m, out);
    if (c.isElectedByCode) return status;
    const size = node.settings.members.length;
    c.replies = withReply(c.replies ?? [], from, m);
    if (new CodeCall(program).run('isElected', [toCodeBallot(c.ballot), encodeReplies(c.replies, c.ballot), size], out)) {
      c.isElectedByCode = true;
      addDecisiveOldPromises(program, c, c.replies, size);
    }
    return status === 'counted' ? status : 'examined';
  },
  isElected: (_node, c) => c.isElectedByCode === true,
});

/** If the code elects the candidate only thanks to promises for earlier ballots, the leader uses their reports too. */
function addDecisiveOldPromises(program: RuleProgram, c: Candidacy, replies: readonly ReceivedReply<PromiseMessage>[], size: number): void {
  const current = replies.filter(({ message }) => sameBallot(message.ballot, c.ballot));
  if (current.length === replies.length) return;
  if (current.length > 0 && program.call('isElected', [toCodeBallot(c.ballot), encodeReplies(current, c.ballot), size]).result) return;
  for (const { from, message } of replies.toReversed()) if (!c.promises.has(from)) c.promises.set(from, message);
}

const valueToPropose: Adapter = (program) => ({
  mergeReport: (reported, by, { ballot, entry }) => ({
    ...BUILT_IN_DECISIONS.mergeReport(reported, by, { ballot, entry }),
    reports: [...(reported?.reports ?? []), { from: by, ballot, entry }].sort((a, b) => a.from - b.from),
  }),
  valueToPropose(slot, reported, wanted, out) {
    const call = new CodeCall(program);
    const reports = reported?.reports ?? [];
    const votes = reports.map((report) => ({ from: report.from, ...call.encodeVote(report) }));
    const entry = call.entryOf(call.run('valueToPropose', [votes, call.nameEntry(wanted ?? NOOP)], out, slot));
    if (reported !== undefined && sameEntry(reported.entry, entry)) return { entry, adopted: reported };
    let adopted: HighestReportedVote | undefined;
    for (const report of reports)
      if (sameEntry(report.entry, entry)) adopted = BUILT_IN_DECISIONS.mergeReport(adopted, report.from, report);
    return adopted === undefined ? { entry: wanted ?? NOOP } : { entry, adopted };
  },
});

const isChosen: Adapter = (program) => ({
  recordAccepted(history, from, m) {
    history.replies = withReply(history.replies ?? [], from, m);
  },
  isChosen: ({ settings }, { slot, ballot }, { replies = [] }, out) =>
    new CodeCall(program).run('isChosen', [toCodeBallot(ballot), encodeReplies(replies, ballot), settings.members.length], out, slot),
});

const isMyVoteChosen: Adapter = (program) => ({
  isMyVoteChosen(slot, vote, leaderBallot, out) {
    const call = new CodeCall(program);
    return call.run('isMyVoteChosen', [call.encodeVote(vote), toCodeBallot(leaderBallot)], out, slot);
  },
});

const applyThrough: Adapter = (program) => ({
  applyThrough({ commitIndex, log }, out) {
    let applied = commitIndex;
    for (;;) {
      const chosen: Slot[] = [];
      for (let slot = applied + 1; slot <= log.last() && chosen.length < MAX_CHOSEN_SLOTS; slot++)
        if (log.chosen(slot) !== undefined) chosen.push(slot);
      if (chosen.length === 0) return applied;
      const result = new CodeCall(program).run('applyThrough', [applied, chosen], out);
      // A node cannot undo an entry, and has none to apply beyond the last chosen slot.
      if (result <= applied) return applied;
      applied = Math.min(result, chosen.at(-1)!);
    }
  },
});

const isDuplicate: Adapter = (program) => ({
  isDuplicate: (sequence, lastSequence, out) => new CodeCall(program).run('isDuplicate', [sequence, lastSequence], out),
});

const restore: Adapter = (program) => ({
  restore(acceptor, records, out) {
    const votes = new Map<Slot, Vote | null>();
    for (const r of records) {
      if (!('ballot' in r)) continue;
      const call = new CodeCall(program);
      const slot = r.type === 'vote' ? r.slot : undefined;
      const vote = slot === undefined ? null : (votes.get(slot) ?? null);
      const node = { promised: toCodeBallot(acceptor.promised), vote: vote && call.encodeVote(vote) };
      const record: CodeRecord =
        r.type === 'vote' ? { type: r.type, ...call.encodeVote(r) } : { type: r.type, ballot: toCodeBallot(r.ballot) };
      const result = call.run('restore', [node, record], out, slot);
      acceptor.promised = fromCodeBallot(result.promised);
      if (slot !== undefined) votes.set(slot, result.vote && call.decodeVote(result.vote));
    }
    for (const [slot, vote] of votes) if (vote !== null) acceptor.log.setVote(slot, vote);
  },
});

const ADAPTERS: Readonly<Record<RuleFunctionName, Adapter>> = {
  onPrepare,
  onAccept,
  isElected,
  valueToPropose,
  isChosen,
  isMyVoteChosen,
  applyThrough,
  isDuplicate,
  restore,
};

export function makeCodeDecisions(program: RuleProgram): Decisions {
  const decisions = { ...BUILT_IN_DECISIONS };
  for (const name of RULE_FUNCTION_NAMES) if (program.functions[name] !== undefined) Object.assign(decisions, ADAPTERS[name](program));
  return decisions;
}
