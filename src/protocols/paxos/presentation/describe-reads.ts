// Describes reads that bypass the log, and the leases that support them (rules Q2–Q5).
import { pluralize, formatPossessive, formatTime, formatAddress, phrase } from '../../../base/index.ts';
import { clientOfSession, formatCommandId, nodeBit } from '../../../consensus/index.ts';
import { localTime } from '../../../core/sim/cluster/clock.ts';
import { type NoteDescribers, type PaxosEventContext, isActingNodeLeader } from './narration.ts';
import { actorSentence, READ_MODE_RULES, type EventDescriptionPart } from '../../../core/narration/narration-helpers.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';
import { activeConfigurations } from '../algorithm/configuration.ts';
import { paxosAlgorithmOf } from '../simulation/multi-paxos.ts';

type ReadNote = PaxosDecisionOfKind<'read'>;

export const READ_DESCRIBERS = {
  /** Returns one sentence per step of a client read. A read confirmed and answered in the same event gets a single sentence. */
  read(notes, c) {
    const of = (stage: ReadNote['stage']): ReadNote[] => notes.filter((n) => n.stage === stage);
    const answered = of('answered');
    const atOnce = (n: ReadNote): boolean => answered.some((a) => a.session === n.session && a.sequence === n.sequence);
    const later = answered.filter((a) => !of('confirmed').some((n) => n.session === a.session && n.sequence === a.sequence));
    return [
      ...stageSentences(of('asked'), c, 60, describeReadRequested),
      ...stageSentences(of('confirmed'), c, 62, (n, ctx, reads) => describeReadConfirmed(n, ctx, reads, atOnce(n))),
      ...stageSentences(later, c, later[0]?.mode === 'stale' ? 61 : 37, describeReadAnswered),
    ];
  },

  /** Describes a lease event (rules Q3, Q4). Times are on the acting node's local clock. */
  lease([n], c) {
    const until = `${formatTime(n.until)} on its clock`;
    const base = { topics: ['read'], rules: [n.whose === 'leader' ? 'Q3' : 'Q4'] } as const;
    if (n.what === 'held') return actorSentence(`holds a lease until ${until}.`, { ...base, weight: 63 });
    if (n.what === 'granted') {
      const predicate = `grants ${formatAddress(n.node)} a lease. Until ${until}, it treats no slot as chosen without ${formatAddress(n.node)}’s ${phrase('vote:counted')}.`;
      return actorSentence(predicate, { ...base, weight: 62 });
    }
    if (n.whose === 'follower') {
      const predicate = `denies ${formatAddress(n.node)} a lease, because ${followerLeaseRefusal(n, c)}.`;
      return actorSentence(predicate, { ...base, weight: 62, interest: 'notable' });
    }
    return actorSentence(describeLeaseBlock(c, n, until), { ...base, weight: 62, topics: ['read', 'phase1'], interest: 'notable' });
  },
} satisfies Partial<NoteDescribers>;

type ReadDescriber = (n: ReadNote, c: PaxosEventContext, reads: string) => string;

function stageSentences(
  notes: readonly ReadNote[],
  c: PaxosEventContext,
  weight: number,
  toPredicate: ReadDescriber,
): EventDescriptionPart[] {
  const n = notes[0];
  if (n === undefined) return [];
  const reads = `${readName(n, c)}${notes.length === 1 ? '' : ` and ${pluralize(notes.length - 1, 'other read')}`}`;
  const command = formatCommandId(n.session, n.sequence);
  const rules = [READ_MODE_RULES[n.mode]];
  const interest = n.by === 'nothing' ? 'notable' : 'routine';
  return [actorSentence(toPredicate(n, c, reads), { weight, note: n, rules, topics: ['client', 'read'], interest, command })];
}

// Formats "c2's read of x". The key comes from the client's outstanding operation.
function readName(n: ReadNote, c: PaxosEventContext): string {
  const session = c.world.session(n.session);
  const key = session?.sequence === n.sequence ? session.operation?.key : undefined;
  return `${formatPossessive(clientOfSession(n.session))} read${key === undefined ? '' : ` of ${key}`}`;
}

const describeReadRequested: ReadDescriber = (n, c, reads) =>
  n.mode === 'follower-lease' && !isActingNodeLeader(c)
    ? `has no lease, so it requests a lease from the leader before it answers ${reads}.`
    : `records its commit index (${n.index}) for ${reads}, and asks a quorum to confirm that it is still the leader.`;

function describeReadConfirmed(n: ReadNote, c: PaxosEventContext, reads: string, answers: boolean): string {
  const action = answers ? `answers ${reads}` : `will answer ${reads} once slot ${n.index} is applied`;
  if (n.by === 'nothing') return `${action} without confirming its leadership, because that rule is disabled.`;
  if (n.by === 'quorum') return `has confirmed its leadership with a quorum, so it ${action}.`;
  const locally = answers ? ' locally' : '';
  const leaseDescribed = c.record.notes.some((x) => x.kind === 'lease' && x.what === 'held');
  if (leaseDescribed) return `${action}${locally}.`;
  return `holds a lease until ${formatTime(leaseExpiryOf(n, c))} on its clock, so it ${action}${locally}.`;
}

function leaseExpiryOf(n: ReadNote, c: PaxosEventContext): number {
  const sim = c.world.node(c.record.actor);
  const { leadership } = sim.node;
  return leadership === null || n.mode === 'quorum'
    ? sim.node.followerLease.until
    : paxosAlgorithmOf(sim.node.settings).leaderLeaseExpiry(sim.node, leadership, localTime(sim.clock, c.world.now));
}

const describeReadAnswered: ReadDescriber = (n, _c, reads) => {
  if (n.mode !== 'stale') return `answers ${reads}, because it has applied the log up to slot ${n.index}.`;
  const behind = n.behind === 0 ? 'may be out of date' : `is at least ${pluralize(n.behind, 'slot')} behind`;
  return `answers ${reads} from its own copy (applied index ${n.index}), which ${behind}.`;
};

// Names the first condition for granting a follower lease that does not hold (rules Q4, H1).
function followerLeaseRefusal({ node: follower }: PaxosDecisionOfKind<'lease'>, c: PaxosEventContext): string {
  const { node, clock } = c.world.node(c.record.actor);
  const l = node.leadership;
  if (l === null || !paxosAlgorithmOf(node.settings).isPhase1Complete(node, l)) return 'it has not completed Phase 1';
  if (l.transfer !== null) return 'a leadership transfer is in progress';
  if (!activeConfigurations(node).every(({ members }) => members.includes(follower))) return 'that node is joining or leaving the cluster';
  if (paxosAlgorithmOf(node.settings).hasUnappliedConfiguration(node, l)) return 'a membership change is in progress';
  const lacksVote = [...l.proposals.values()].some((p) => p.chosen && (p.votes & nodeBit(follower)) === 0);
  if (lacksVote) return `that node has not ${phrase('voted')} in a chosen slot`;
  const now = localTime(clock, c.world.now);
  return paxosAlgorithmOf(node.settings).leaderLeaseExpiry(node, l, now) > now
    ? 'its own lease would expire first'
    : 'it holds no lease itself';
}

// Explains that a node bound by a lease rejects all candidates, including itself.
function describeLeaseBlock(c: PaxosEventContext, n: PaxosDecisionOfKind<'lease'>, until: string): string {
  const h = c.record.happening;
  const why =
    n.node === 0
      ? 'it may have granted a lease before it restarted'
      : n.node === c.record.actor
        ? 'it granted itself a lease by sending a heartbeat'
        : `it granted ${formatAddress(n.node)} a lease by acknowledging a heartbeat`;
  const clause =
    h.kind === 'deliver' && h.flight.message.type === 'Prepare'
      ? `rejects ${formatAddress(h.flight.from)}’s Prepare`
      : 'does not start an election';
  return `${clause}, because ${why}. It must wait until ${until}.`;
}
