// Exercise questions for a candidate or leader: its ballot, when it sends Prepares, whether it is elected, what it proposes first and when
// it steps down (E1, D1, L1, L3, L7).
import type { Slot } from '../../../base/units.ts';
import { compareBallots, printBallot, sameBallot, type Ballot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { isMember, membersInForce } from '../../../protocols/paxos/algorithm/configuration.ts';
import type { Effect } from '../../../protocols/paxos/algorithm/effects.ts';
import { printEntry, type Entry } from '../../../protocols/common/entry.ts';
import type { PromiseMessage, ReportedVote } from '../../../protocols/paxos/algorithm/messages.ts';
import { range } from './acceptor.ts';
import type { Choice, Decision, Part } from './decision.ts';
import { incoming, leaving, senderOf, type Situation } from './situation.ts';

/** Skip situations that require proposals in more slots than this. */
const MOST_SLOTS = 4;

/** [E1, D1] The election timer fires. */
export const timeOut: Decision = {
  id: 'time-out',
  parts: (s) => {
    const { input, node } = s;
    if (input.kind !== 'timer' || input.timer !== 'election' || node.role !== 'follower' || !isMember(node) || node.settings.preVote)
      return null;
    const round = node.roundSeen + 1;
    const other = membersInForce(node).find((m) => m !== node.id)!;
    const ballots: readonly Ballot[] = [
      { round: round - 1, node: node.id },
      { round, node: node.id },
      { round, node: node.promised.node === node.id || node.promised.node === 0 ? other : node.promised.node },
    ];
    return [
      {
        id: 'ballot',
        ask: `n${node.id} has heard no leader for a whole time-out, and starts an election. With which ballot?`,
        choices: ballots.filter((b) => b.round > 0).map((b) => ({ id: printBallot(b), text: printBallot(b) })),
        decided: (effects) => effects.flatMap((e) => (e.kind === 'candidate' ? [printBallot(e.ballot)] : [])),
        rule: () => 'E1',
      },
      {
        id: 'leave',
        ask: 'When do its Prepares leave?',
        choices: [
          { id: 'now', text: 'At once' },
          { id: 'synced', text: 'After its own promise is synced' },
        ],
        decided: (effects) => {
          const sent = leaving(effects).find((l) => l.message.type === 'Prepare');
          return sent === undefined ? [] : [sent.waits ? 'synced' : 'now'];
        },
        rule: () => 'D1',
      },
    ];
  },
};

/** [L1, L3] A candidate receives a promise for its ballot, possibly its own. */
export const promise: Decision = {
  id: 'promise',
  parts: (s) => {
    const m = incoming(s, 'Promise');
    const { candidacy } = s.node;
    if (m === null || candidacy === null || !sameBallot(m.ballot, candidacy.ballot) || candidacy.promises.has(senderOf(s))) return null;
    const promises = [...candidacy.promises.values(), m];
    const slots = toPropose(s, promises);
    if (slots.length > MOST_SLOTS) return null;
    const ballot = printBallot(m.ballot);
    return [
      {
        id: 'lead',
        ask: `Does n${s.node.id} lead ${ballot} now?`,
        choices: [
          { id: 'yes', text: 'Yes' },
          { id: 'no', text: 'No, it needs more promises' },
        ],
        decided: (effects) => [effects.some((e) => e.kind === 'lead') ? 'yes' : 'no'],
        rule: () => 'L1',
      },
      ...slots.map((slot) => proposes(slot, reportedIn(promises, slot))),
    ];
  },
};

/** [L3] The slots that are not known to be chosen, up to the highest reported vote. */
function toPropose({ node }: Situation, promises: readonly PromiseMessage[]): readonly Slot[] {
  const chosen = Math.max(node.commitIndex, ...promises.map((p) => p.chosenUpTo));
  const last = Math.max(chosen, ...promises.flatMap((p) => p.votes.map((v) => v.slot)));
  const reach = node.commitIndex + node.settings.alpha;
  return range(chosen + 1, Math.min(last, reach)).filter((slot) => node.log.chosen(slot) === undefined);
}

const reportedIn = (promises: readonly PromiseMessage[], slot: Slot): readonly ReportedVote[] =>
  promises.flatMap((p) => p.votes.filter((v) => v.slot === slot));

function proposes(slot: Slot, reported: readonly ReportedVote[]): Part {
  const entries = new Map<string, Choice>([['∅', { id: '∅', text: 'A no-op' }]]);
  for (const { entry } of reported) entries.set(printEntry(entry), choiceOf(entry));
  return {
    id: `slot-${slot}`,
    ask: `What does it propose in slot ${slot}?`,
    choices: [...entries.values(), { id: 'new', text: 'The next new command' }],
    after: { part: 'lead', choice: 'yes' },
    decided: (effects) => effects.flatMap((e) => (e.kind === 'propose' && e.slot === slot ? [entryOf(e)] : [])),
    rule: () => 'L3',
  };
}

const choiceOf = (entry: Entry): Choice => ({ id: printEntry(entry), text: entry.type === 'noop' ? 'A no-op' : printEntry(entry) });
const entryOf = (e: Extract<Effect, { kind: 'propose' }>): string => (e.why === 'new' ? 'new' : printEntry(e.entry));

/** [L7, E2] A leader or candidate receives a Reject. */
export const reject: Decision = {
  id: 'reject',
  parts: (s) => {
    const m = incoming(s, 'Reject');
    const { role, ballot } = s.node;
    // Skip a late Reject of an earlier ballot that reports a higher one: the rules allow both continuing and stepping down.
    if (m === null || role === 'follower' || sameBallot(m.refused, ballot) !== compareBallots(m.promised, ballot) > 0) return null;
    const does = role === 'leader' ? 'lead' : 'ask for promises';
    return [
      {
        id: 'stay',
        ask: `Does n${s.node.id} go on to ${does} in ${printBallot(ballot)}?`,
        choices: [
          { id: 'yes', text: 'Yes' },
          { id: 'no', text: 'No, it gives that up' },
        ],
        decided: (effects) => [effects.some((e) => e.kind === 'step-down') ? 'no' : 'yes'],
        rule: () => (role === 'leader' ? 'L7' : 'E2'),
      },
    ];
  },
};
