// Steps of a new leader: the promises that elect it, the values that it adopts, and the gaps that it fills (rules L1 to L3).
import { capitalize, formatWordList, pluralize } from '../../../base/format.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import { formatNodeNames, formatSlotRanges } from '../../../core/narration/narration-helpers.ts';
import { isUnsafeConfig } from '../../../core/sim/config.ts';
import type { Flight } from '../../../core/sim/events.ts';
import { configuredQuorumSize } from '../../../core/sim/quorums.ts';
import {
  describeEntry,
  agree,
  captionAll,
  formatQuorum,
  makeRule,
  onePerLink,
  ran,
  ranIf,
  toStepMessage,
  type StepContext,
} from '../../../core/steps/protocol-steps.ts';
import type { NodeCaptions, StepContent, StepMessage, StepRule, Takeover } from '../../../core/view/board/step.ts';
import { toBallotViewModel } from '../../../core/view/labels.ts';
import { makeLogCell } from '../../../core/view/log-cells.ts';
import { compareBallots, formatBallot, sameBallot, type Ballot } from '../../common/ballot.ts';
import { sameEntry } from '../../common/entry.ts';
import { activeMembers } from '../algorithm/configuration.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { PromiseMessage, ReportedVote } from '../algorithm/messages.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

type Context = StepContext<MultiPaxos>;
type Proposal = PaxosDecisionOfKind<'propose'>;
type PromiseFlight = Flight<MultiPaxos> & { readonly message: PromiseMessage };

interface Phase1 {
  readonly leader: NodeId;
  readonly ballot: Ballot;
  /** The first promise from each node, including the leader's own. */
  readonly promises: readonly PromiseFlight[];
}

export function findTakeoverSteps(c: Context): StepContent[] {
  const { notes, actor: leader } = c.record;
  const lead = notes.find((n) => n.kind === 'lead');
  const recovered = notes.filter((n): n is Proposal => n.kind === 'propose' && n.why !== 'new');
  const ballot = (lead ?? recovered[0])?.ballot;
  if (ballot === undefined) return [];
  const isPromise = (f: Flight<MultiPaxos>): f is PromiseFlight =>
    f.to === leader && f.message.type === 'Promise' && sameBallot(f.message.ballot, ballot);
  const counted = (node: NodeId): boolean =>
    lead?.quorum.includes(node) ?? ((c.world.node(leader).node.leadership?.promised ?? 0) & (1 << node)) !== 0;
  const arrived = c.memory.messages('arrived', isPromise).filter(isPromise);
  const promises = arrived.filter((f, i) => counted(f.from) && arrived.findIndex((g) => g.from === f.from) === i);
  const phase1 = { leader, ballot, promises };
  const late = onePerLink(c.world.flights().filter(isPromise)).filter((f) => !counted(f.from));
  const messages = [...onePerLink(promises).map((f) => toPromiseMessage(f, 'arrived')), ...late.map((f) => toPromiseMessage(f, 'late'))];
  const members = activeMembers(c.world.node(leader).node).length;
  const captions: NodeCaptions = {
    ...captionAll(
      late.map((f) => f.from),
      'promise in flight',
    ),
    ...captionAll(
      promises.map((f) => f.from),
      'promise received',
    ),
    ...(lead !== undefined && lead.quorum.length > 0 && { [leader]: formatQuorum(lead.quorum.length, members) }),
  };
  const shared = { nodes: [leader], messages, captions };
  const steps: StepContent[] = [];
  if (lead !== undefined) {
    c.memory.forgetTopic('pre-vote');
    steps.push({ ...describeElection(c, phase1, lead.quorum), ...shared, takeover: toTakeover(phase1, []) });
  }
  const adopted = recovered.filter((p) => p.why === 'adopted');
  const filled = recovered.filter((p) => p.why === 'filled');
  if (adopted.length > 0 && c.memory.isNewTopic(`adopt ${formatBallot(ballot)}`))
    steps.push({ ...describeAdoption(c, phase1, adopted), ...shared, takeover: toTakeover(phase1, adopted) });
  if (filled.length > 0) steps.push({ ...describeNoOps(c, phase1, filled), ...shared, takeover: toTakeover(phase1, recovered) });
  return steps;
}

type Explanation = Pick<StepContent, 'kind' | 'label' | 'headline' | 'sentences' | 'slots' | 'rule'>;

function toPromiseMessage(flight: PromiseFlight, fate: StepMessage['fate']): StepMessage {
  const slots = flight.message.votes.map((v) => v.slot);
  const detail =
    slots.length === 0
      ? 'no votes'
      : slots.length > 3
        ? pluralize(slots.length, 'vote')
        : `${agree(slots, 'vote', 'votes')} in ${slots.join(', ')}`;
  return toStepMessage(flight, fate, detail);
}

const reportsIn = ({ promises }: Phase1, slot: Slot): (ReportedVote & { readonly node: NodeId })[] =>
  promises.flatMap(({ from, message }) => message.votes.filter((v) => v.slot === slot).map((v) => ({ ...v, node: from })));

function toTakeover(phase1: Phase1, proposals: readonly Proposal[]): Takeover {
  const { leader, promises } = phase1;
  const toCell = ({ slot, entry, ballot }: ReportedVote) => ({ slot, cell: makeLogCell('voted', entry, toBallotViewModel(ballot)) });
  const reasonFor = ({ slot, why, entry, from }: Proposal): string => {
    const reports = reportsIn(phase1, slot);
    if (why === 'filled') return reports.length === 0 ? 'none reported' : 'report ignored';
    if (reports.some((v) => compareBallots(v.ballot, from!) > 0 && !sameEntry(v.entry, entry))) return 'not the highest';
    return reports.some((v) => !sameEntry(v.entry, entry)) ? 'highest ballot' : 'reported';
  };
  return {
    leader,
    firstSlot: promises[0]?.message.firstSlot ?? proposals[0]?.slot ?? 1,
    reports: promises.map(({ from, message }) => ({ node: from, votes: message.votes.map(toCell) })),
    proposals: proposals.map((p) => ({ ...toCell(p), reason: reasonFor(p) })),
  };
}

function describeElection({ world }: Context, { leader, ballot, promises }: Phase1, quorum: readonly NodeId[]): Explanation {
  const slots = [...new Set(promises.flatMap((f) => f.message.votes.map((v) => v.slot)))].sort((a, b) => a - b);
  const name = formatBallot(ballot);
  const isSkipped = world.config.switches.includes('skip-phase-1');
  const { leadership, commitIndex } = world.node(leader).node;
  const reported =
    (leadership?.chosenUpTo ?? 0) > commitIndex
      ? `The promises say that slots up to ${leadership!.chosenUpTo} are already chosen, so n${leader} fetches them.`
      : slots.length > 0
        ? `The promises report votes in ${formatSlotRanges(slots)}, which n${leader} must now complete.`
        : promises.length === quorum.length
          ? `No promise reports an open vote, so n${leader} is free to propose new commands.`
          : null;
  return {
    kind: 'elected',
    label: isSkipped ? 'No Phase 1' : 'Promise',
    headline: isSkipped ? `n${leader} leads without asking for promises.` : `n${leader} has promises from a quorum and becomes the leader.`,
    sentences: isSkipped
      ? [`Phase 1 is switched off, so n${leader} does not learn which values may already be chosen.`]
      : [`${formatNodeNames(quorum)} promised to reject ballots below ${name}.`, ...(reported === null ? [] : [reported])],
    slots,
    rule: makeRule(
      ['A1', 'A2', 'L1'],
      ranIf(!isSkipped, 'acceptor, on Prepare(b):', `b = ${name}`),
      ranIf(!isSkipped, '  if b ≥ promised: promised = b; fsync; send Promise(votes)', formatNodeNames(quorum)),
      ranIf(false, '  otherwise: send Reject'),
      ran('candidate, on promises from a quorum: lead', pluralize(quorum.length, 'promise')),
    ),
  };
}

function describeAdoption({ world }: Context, phase1: Phase1, adopted: readonly Proposal[]): Explanation {
  const { leader } = phase1;
  const slots = adopted.map((p) => p.slot);
  const contested = adopted.find((p) => reportsIn(phase1, p.slot).some((v) => !sameEntry(v.entry, p.entry)));
  const shown = contested ?? adopted[0]!;
  const value = describeEntry(shown.entry);
  const loser = reportsIn(phase1, shown.slot).find((v) => !sameEntry(v.entry, shown.entry));
  const winner = `${formatNodeNames(shown.reporters ?? [])} reported ${value} from ballot ${formatBallot(shown.from!)}`;
  const isHigher = loser !== undefined && compareBallots(shown.from!, loser.ballot) > 0;
  return {
    kind: 'adopt',
    label: 'Adopt values',
    headline:
      contested === undefined
        ? `n${leader} adopts the reported ${agree(slots, 'value', 'values')} in ${formatSlotRanges(slots)}.`
        : `Two values are reported for slot ${shown.slot}, and n${leader} adopts ${value}.`,
    sentences:
      loser === undefined
        ? [
            `In slot ${shown.slot}, ${winner}.`,
            `n${leader} cannot rule out that a reported value is already chosen, so it must propose the same value.`,
          ]
        : [
            `${winner}, and n${loser.node} reported ${describeEntry(loser.entry)} from ${formatBallot(loser.ballot)}.`,
            world.config.switches.includes('adopt-any-vote')
              ? `The rule to compare ballots is switched off, so n${leader} keeps the first report, which may replace a chosen value.`
              : isHigher
                ? 'The highest ballot wins, because its leader had already taken all lower ballots into account.'
                : `n${leader} prefers the vote that was cast under the newer membership, or else the first report.`,
          ],
    slots,
    rule: recoveryRule(adopted, []),
  };
}

function describeNoOps({ world }: Context, phase1: Phase1, filled: readonly Proposal[]): Explanation {
  const { leader, ballot, promises } = phase1;
  const slots = filled.map((p) => p.slot);
  const where = formatSlotRanges(slots);
  const step = { kind: 'no-op', label: 'Fill the gap', slots, rule: recoveryRule([], filled) } as const;
  const overruled = filled.find((p) => p.from !== undefined || reportsIn(phase1, p.slot).length > 0);
  if (overruled !== undefined)
    return {
      ...step,
      headline: `n${leader} proposes a no-op in ${where}, although a vote was reported.`,
      sentences: [
        overruled.from === undefined
          ? 'The rule to adopt reported values is switched off, so the no-op may replace a chosen value.'
          : `The vote in slot ${overruled.slot} is for a membership change that a higher ballot has already passed over.`,
      ],
    };
  const slot = slots[0]!;
  const unheard = world.nodes.flatMap(({ id, node }) => {
    const vote = promises.some((f) => f.from === id) || id === leader ? undefined : node.log.vote(slot);
    return vote !== undefined && compareBallots(vote.ballot, ballot) < 0 ? [{ id, entry: vote.entry }] : [];
  });
  const voters = unheard.filter((v) => sameEntry(v.entry, unheard[0]!.entry)).map((v) => v.id);
  const isMinority =
    voters.length > 0 && voters.length < configuredQuorumSize(world.config, 'phase2', activeMembers(world.node(leader).node).length);
  return {
    ...step,
    headline: `${capitalize(where)} ${agree(slots, 'is a gap', 'are gaps')}, so n${leader} fills ${agree(slots, 'it with a no-op', 'them with no-ops')}.`,
    sentences: [
      isUnsafeConfig(world.config)
        ? `No promise reported a vote in ${where}, so n${leader} assumes that no earlier ballot chose a value there.`
        : `No promise reported a vote in ${where}, and quorums overlap, so no earlier ballot chose a value there.`,
      isMinority
        ? `${formatNodeNames(voters)} voted for ${describeEntry(unheard[0]!.entry)}${slots.length > 1 ? ` in slot ${slot}` : ''}, but ${voters.length === 1 ? 'one vote is' : `${voters.length} votes are`} not a quorum.`
        : 'A no-op does nothing, but lets the nodes apply the later slots.',
    ],
  };
}

function recoveryRule(adopted: readonly Proposal[], filled: readonly Proposal[]): StepRule {
  const values = adopted.map((p) => `slot ${p.slot}: ${describeEntry(p.entry)} from ${formatBallot(p.from!)}`);
  return makeRule(
    ['L3'],
    ran('for each open slot, up to the highest reported slot:'),
    ranIf(adopted.length > 0, '  if a promise reports a vote:'),
    ranIf(adopted.length > 0, '    propose the value with the highest ballot', formatWordList(values, 3)),
    ranIf(filled.length > 0, '  otherwise:'),
    ranIf(filled.length > 0, '    propose a no-op', filled.length === 0 ? '' : formatSlotRanges(filled.map((p) => p.slot))),
  );
}
