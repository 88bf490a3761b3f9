// The sentences of a run with rule code.
import { formatWordList, groupBy, nodeName, phrase, pluralize, type NodeId } from '../../../../base/index.ts';
import { RULE_FUNCTION_NAMES } from '../../../../consensus/rule-code.ts';
import type { ClaimWordingOverrides } from '../../../../core/claims/claim.ts';
import { nameCommand } from '../../../../core/claims/client-claims.ts';
import { DISK_CLAIMS } from '../../../../core/claims/disk-claims.ts';
import {
  agree,
  draw,
  inBallot,
  inSlots,
  nameBallot,
  nameEntries,
  nameReceivedMessage,
  nameSlots,
  nodesAndVerb,
  sentenceCase,
  slotsOf,
  type MessageRef,
  type SlotEntry,
  type Vocabulary,
} from '../../../../core/claims/parts.ts';
import { nameEntry, nameOperation } from '../../../../core/claims/entry-names.ts';
import type { RequestAnswer, RuleCodeClaims } from '../../../../core/claims/rule-code-claims.ts';
import { formatNodeNames } from '../../../../core/narration/narration-helpers.ts';
import { describeProperty, RULE_PROPERTIES, type RulePropertyId } from '../../../../core/rule-code/properties.ts';
import { describeCall, inSlot, namePromise, nameProposal, nameVotes } from '../../presentation/describe-call.ts';
import { describeBallotEnd, describeHigherBallot, describeVotes, receiversOf, wordBallotStart } from '../actions/action-wordings.ts';
import { SHARED_CLAIM_WORDINGS } from '../actions/shared-wordings.ts';
import { lasting, type ClaimRows } from '../../../../core/claims/claim-row.ts';

const LEARNING_SOURCES: Readonly<Partial<Record<MessageRef['type'], string>>> = {
  Accept: ', on hearing the leader’s commit index',
  Heartbeat: ', on hearing the leader’s commit index',
  CatchUpReply: ', after asking another node',
  Decided: ', on receiving Decided',
};

const inSlotsOf = (entries: readonly SlotEntry[], t: Vocabulary): string => (t.oneValue ? '' : ` ${inSlots(slotsOf(entries), t)}`);

const acceptorsIn = (answers: readonly RequestAnswer[]): NodeId[] => receiversOf(answers.map(({ message }) => message));

/** Describes answers that differ only in their node. */
function describeAnswers({ ballot, proposal, answers }: RuleCodeClaims['request-answered'], t: Vocabulary): string {
  const { reply, promised, reported, writesVote } = answers[0]!;
  const nodes = acceptorsIn(answers);
  const content = proposal === null ? nameBallot(ballot, t) : nameProposal({ ...proposal, ballot }, t);
  const request = `the ${proposal === null ? 'Prepare' : 'Accept'} for ${content}`;
  switch (reply) {
    case 'Promise':
      return `${nodesAndVerb(nodes, 'promises', 'promise')} ${content}, and ${agree(nodes, 'reports', 'report')} ${nameVotes(reported, t)}.`;
    case 'Accepted':
      return writesVote
        ? describeVotes(nodes, content)
        : `${nodesAndVerb(nodes, 'answers', 'answer')} ${request} with Accepted, without writing it now.`;
    case 'Reject':
      return `${formatNodeNames(nodes)}, with ${namePromise(promised)}, ${agree(nodes, 'rejects', 'reject')} ${request}.`;
    case null:
      return `${nodesAndVerb(nodes, 'does', 'do')} not answer ${request}.`;
  }
}

const verdictOn = (property: RulePropertyId): string =>
  RULE_PROPERTIES[property].isSynodSpecific ? 'follows a textbook rule' : 'goes wrong';

export const RULE_CODE_CLAIMS = {
  'uses-code': lasting('reason', 'neutral', ({ functions }) => {
    if (functions.length === 0) return { text: 'Your code defines no rule, so the built-in rules apply.' };
    if (functions.length === RULE_FUNCTION_NAMES.length) return { text: 'Every node runs your code.' };
    return { text: `Every node runs your ${formatWordList(functions)}. The other rules are built in.` };
  }),
  'rule-call': lasting('reason', 'neutral', (claim, { oneValue = false }) => {
    const { input, action } = describeCall({ ...claim, oneValue });
    const { name } = claim.call;
    // The input of `isDuplicate` ends with a clause of its own.
    return { text: `Your ${name} receives ${input}${name === 'isDuplicate' ? '. It' : ', and'} ${action}.` };
  }),
  'rule-broken': lasting('event', 'neutral', (claim, { oneValue = false }) => {
    const { node, slot, call, property, omitsRule } = claim;
    const rule = omitsRule ? [] : [describeProperty(property, oneValue)];
    const { input, action } = describeCall({ ...claim, oneValue });
    return {
      label: RULE_PROPERTIES[property].isSynodSpecific ? 'Textbook rule' : 'Mistake',
      text: [`Your ${call.name} ${verdictOn(property)} at ${nodeName(node)}: it ${action}.`, `It was given ${input}.`, ...rule],
      nodes: [node],
      slots: slot === null ? [] : [slot],
      captions: { [node]: RULE_PROPERTIES[property].isSynodSpecific ? 'does not accept' : 'goes wrong' },
    };
  }),
  'rule-broken-again': lasting('event', 'neutral', (claim, { oneValue = false }) => ({
    text: `Your ${claim.call.name} ${verdictOn(claim.property)} again at ${nodeName(claim.node)}: it ${describeCall({ ...claim, oneValue }).action}.`,
  })),
  'code-failed': lasting('event', 'neutral', ({ failure: { message, line, input } }) => ({
    label: 'Error',
    text: [`The run stops here, because your ${input?.name ?? 'code'} fails${line === null ? '' : ` in line ${line}`}.`, message],
  })),
  'ballot-started': lasting('major', 'neutral', wordBallotStart),
  'ballot-abandoned': lasting('event', 'neutral', ({ node, ballot, seen, isTimeout }, t) => ({
    label: 'Abandoned',
    text: describeBallotEnd(node, ballot, seen !== null ? describeHigherBallot(seen, null, t) : isTimeout ? 'it has timed out' : null, t),
    nodes: [node],
  })),
  'request-answered': lasting('event', 'neutral', (claim, t) => {
    const { answers, proposal } = claim;
    const groups = groupBy(answers, (a) => JSON.stringify([a.reply, a.reported, a.writesVote, a.reply === 'Reject' && a.promised]));
    return {
      label: answers[0]!.reply ?? 'No reply',
      text: [...groups.values()].map((equal) => describeAnswers({ ...claim, answers: equal }, t)),
      nodes: acceptorsIn(answers),
      slots: proposal === null ? [] : [proposal.slot],
      messages: answers.flatMap(({ message }) => draw([message], 'arrived')),
    };
  }),
  'message-received': lasting('event', 'neutral', ({ message }, t) => ({
    label: message.type,
    text: `${nodeName(message.to)} receives ${nameReceivedMessage(message)}${message.ballot === null ? '' : ` for ${nameBallot(message.ballot, t)}`}.`,
    nodes: [message.to],
    messages: draw([message], 'arrived'),
  })),
  'phase-1-ended': lasting('election', 'neutral', ({ node, ballot, senders }, t) => ({
    label: t.oneValue ? 'Phase 2' : 'Elected',
    text: [
      `${nodeName(node)} ${t.oneValue ? 'moves on to Phase 2' : 'becomes the leader'} ${inBallot(ballot, t)}.`,
      `It uses the ${agree(senders, 'promise', 'promises')} of ${formatNodeNames(senders)}.`,
    ],
    nodes: [node],
  })),
  'entries-proposed': lasting('event', 'neutral', ({ node, entries, messages }, t) => ({
    label: 'Accept',
    text: `${nodeName(node)} proposes ${nameEntries(entries)}${inSlotsOf(entries, t)}${messages.length === 0 ? '' : `, and sends Accept to ${formatNodeNames(messages.map(({ to }) => to))}`}.`,
    nodes: [node],
    slots: slotsOf(entries),
    messages: draw(messages, 'sent'),
  })),
  'entry-chosen': lasting('event', 'neutral', ({ slot, entry, voters }, t) => ({
    label: 'Chosen',
    text: sentenceCase(`${nameEntry(entry)} is now chosen${inSlot(slot, t)}: ${nodesAndVerb(voters, 'has', 'have')} synced it to disk.`),
    nodes: voters,
    slots: [slot],
  })),
  'treated-as-chosen': lasting('event', 'neutral', ({ nodes, entries, source }, t) => ({
    label: 'Learned',
    text: `${nodesAndVerb(nodes, 'treats', 'treat')} ${nameEntries(entries)} as chosen${inSlotsOf(entries, t)}${(source && LEARNING_SOURCES[source]) ?? ''}.`,
    nodes,
    slots: slotsOf(entries),
  })),
  'not-first-chosen': lasting('reason', 'neutral', ({ slot, entry, first }, t) => ({
    text:
      first === null
        ? `But too few nodes have synced ${nameEntry(entry, 'that')} ${phrase('in:ballot')} one ${phrase('ballot')}.`
        : `But ${nameEntry(first)} was already chosen${inSlot(slot, t)}.`,
  })),
  'entries-applied': lasting('event', 'neutral', ({ node, entries, skipped, replies }, t) => {
    const actions = [
      `applies ${nameSlots(slotsOf(entries), t)}`,
      ...(skipped.length === 0
        ? []
        : [
            `skips ${skipped.length === 1 ? `${nameOperation(skipped[0]!.operation)} as a duplicate` : `${skipped.length} commands as duplicates`}`,
          ]),
      ...(replies.length === 0 ? [] : [`replies to ${formatNodeNames(replies.map(({ to }) => to))}`]),
    ];
    return { text: `${nodeName(node)} ${formatWordList(actions)}.`, slots: slotsOf(entries), messages: draw(replies, 'sent') };
  }),
  unapplied: lasting('reason', 'neutral', ({ node, slot }) => ({
    text: `${nodeName(node)} has not applied slot ${slot}, which it treats as chosen.`,
    nodes: [node],
    slots: [slot],
  })),
  'acceptor-memory': lasting('reason', 'neutral', ({ promised, votes }, t) => ({
    text: `It now has ${namePromise(promised)}, and ${nameVotes(votes, t)}.`,
  })),
  undecided: lasting('reason', 'neutral', ({ nodes }) => ({
    text: `${nodesAndVerb(nodes, 'has', 'have')} not reached a decision.`,
    nodes,
  })),
  'write-was-missed': lasting('reason', 'neutral', ({ command, write }) => ({
    text: sentenceCase(`${nameCommand(write)} was acknowledged, but ${nameCommand(command)} later missed it.`),
  })),
  'read-contradicts-log': lasting('reason', 'neutral', ({ read, write, repeated }) => ({
    text: [
      `The result is wrong: ${nameCommand(read.command)} in slot ${read.slot} misses ${nameCommand(write.command)} from slot ${write.slot}.`,
      ...(repeated === null ? [] : [`In slot ${repeated.slot}, ${nameCommand(repeated.command)} was executed again.`]),
    ],
    slots: [write.slot],
  })),
  'votes-at-timeout': lasting('reason', 'neutral', ({ command, slot, voters }) => ({
    text: sentenceCase(
      `${nameCommand(command)} timed out: ${formatNodeNames(voters)} had ${phrase('voted for')} it in slot ${slot}, but no running node treated it as chosen.`,
    ),
    slots: [slot],
  })),
  stalled: lasting('event', 'neutral', () => ({ label: 'Stalled', episode: 'Summary', text: 'The run has stalled.' })),
  'run-ended': lasting('reason', 'neutral', ({ violation, repeated }) => ({
    text:
      violation === null
        ? 'The run has settled without violating an invariant.'
        : `The run violated an invariant: ${repeated ? `${nameCommand(repeated)} took effect a second time.` : violation.says}`,
  })),
} satisfies ClaimRows<RuleCodeClaims>;

/** Rewords the shared claims whose usual sentences state a built-in rule. */
export const RULE_CODE_WORDINGS: ClaimWordingOverrides = {
  summary: SHARED_CLAIM_WORDINGS.summary!,
  start: ({ nodes }, t) => ({
    label: 'Start',
    episode: 'Start',
    text: t.oneValue
      ? `${pluralize(nodes, 'node tries', 'nodes try')} to choose one value.`
      : `${pluralize(nodes, 'node starts', 'nodes start')} without a leader.`,
  }),
  restart(claim, t) {
    const wording = (t.oneValue ? SHARED_CLAIM_WORDINGS.restart! : DISK_CLAIMS.restart.word)(claim, t);
    const checkpoint = claim.checkpoint === 0 ? '' : `, which has a checkpoint of slot ${claim.checkpoint}`;
    return claim.isDamaged ? wording : { ...wording, text: `${nodeName(claim.node)} has restarted from its disk${checkpoint}.` };
  },
};
