// Follows selected proposals from the leader's first message until they are applied. All other proposals are routine.
import { capitalize, formatDuration } from '../../base/format.ts';
import { formatAddress, isClient, USER_CLIENT_ID, type NodeId, type Slot } from '../../base/units.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { NO_BALLOT, sameBallot } from '../../protocols/common/ballot.ts';
import { clientOfSession, type Entry } from '../../protocols/common/entry.ts';
import { formatNodeNames, formatSlotRanges } from '../narration/narration-helpers.ts';
import type { NodeEvent } from '../sim/node-event.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import type { AnyWorld } from '../sim/world.ts';
import {
  describeEntry,
  makeRule,
  ran,
  ranIf,
  toStepMessage,
  type FollowedProposal,
  type ProtocolSteps,
  type StepContext,
} from './protocol-steps.ts';
import type { StepContent } from '../view/board/step.ts';

type Context = StepContext<AnyProtocol>;

/** Limits the steps of a burst of commands, which would otherwise interleave. */
const MAX_FOLLOWED = 3;

interface Progress {
  readonly proposal: FollowedProposal;
  stage: 'proposed' | 'written' | 'chosen';
}

const isFromUser = (entry: Entry): boolean =>
  entry.type === 'commands' && entry.commands.some((command) => clientOfSession(command.session) === USER_CLIENT_ID);

/** Formats log positions in the protocol's terms: `slots 7–9` or `indexes 7–9`. */
export const formatPositions = ({ config }: Pick<AnyWorld, 'config'>, slots: readonly Slot[]): string => {
  const { slot } = protocolUiTextsOf(config);
  return formatSlotRanges(slots).replace(/^slot(s?)/, (_, plural) => (plural === '' ? slot : `${slot}${slot.endsWith('x') ? 'es' : 's'}`));
};

/** Explains why a command appears that a client sent long ago. */
function withRetryNote({ world }: Context, { entries, isRecovery }: FollowedProposal, step: StepContent): StepContent {
  const { entry } = entries[0]!;
  const session = entry.type === 'commands' ? world.session(entry.commands[0]!.session) : undefined;
  const isRetry = !isRecovery && session !== undefined && world.now - session.since >= world.config.clientTimeoutMicros;
  return isRetry
    ? { ...step, sentences: ['The client got no reply, so it has sent its command again.', ...step.sentences].slice(0, 2) }
    : step;
}

export class ProposalFollower {
  private readonly protocol: ProtocolSteps<AnyProtocol>;
  private followed: Progress[] = [];
  /** Whether to follow the next new command, because it is the run's first or because the fsync latency has changed. */
  followsNextCommand: boolean;

  constructor(protocol: ProtocolSteps<AnyProtocol>, world: AnyWorld) {
    this.protocol = protocol;
    this.followsNextCommand = world.events === 0;
  }

  follows(slot: Slot): boolean {
    return this.followed.some(({ proposal }) => proposal.entries.some((e) => e.slot === slot));
  }

  /** Returns the steps of the followed proposals in this event. `events` are the acting node's events. */
  observe(c: Context, events: readonly NodeEvent[]): StepContent[] {
    const { world } = c;
    this.followed = this.followed.filter(({ proposal: { leader, ballot } }) => {
      const { status, node } = world.node(leader);
      // In Basic Paxos mode, the leader steps down in the event in which its entry is chosen.
      return (
        status !== 'crashed' &&
        (node.role === 'leader' || leader === c.record.actor) &&
        sameBallot(nodeStateReaderOf(world).ballot(node), ballot)
      );
    });
    const steps = this.followed.flatMap((progress) => this.advance(c, events, progress));
    const proposal = this.select(c, events);
    if (proposal === null) return steps;
    const progress: Progress = { proposal, stage: proposal.isRecovery ? 'written' : 'proposed' };
    this.followed.push(progress);
    return [
      ...steps,
      withRetryNote(c, proposal, this.protocol.describeProposal(c, proposal)),
      ...(world.nodes.length === 1 ? this.advance(c, events, progress) : []),
    ];
  }

  private select({ record, memory }: Context, events: readonly NodeEvent[]): FollowedProposal | null {
    const proposed = events.filter((e) => e.kind === 'propose');
    const [first] = proposed;
    if (first === undefined) return null;
    const recovered = proposed.filter((e) => e.why !== 'new');
    const isRecovery = recovered.length > 0;
    const isNotable = isRecovery
      ? memory.isNewTopic(`recovery ${first.ballot.round}.${record.actor}`)
      : this.followed.length < MAX_FOLLOWED &&
        (this.followsNextCommand || proposed.some(({ entry }) => entry.type === 'configuration' || isFromUser(entry)));
    if (!isNotable) return null;
    if (!isRecovery) this.followsNextCommand = false;
    const entries = (isRecovery ? recovered : proposed).map(({ slot, entry }) => ({ slot, entry }));
    return { leader: record.actor, ballot: first.ballot, entries, isRecovery };
  }

  private advance(c: Context, events: readonly NodeEvent[], progress: Progress): StepContent[] {
    const { proposal } = progress;
    const { actor } = c.record;
    const slots = proposal.entries.map((e) => e.slot);
    const steps: StepContent[] = [];
    const isVoter = actor !== proposal.leader || c.world.nodes.length === 1;
    const { node } = c.world.node(actor);
    // The node may have voted for another leader's entry in the same slot.
    const isForProposal = (slot: Slot): boolean =>
      sameBallot(nodeStateReaderOf(c.world).vote(node, slot)?.ballot ?? NO_BALLOT, proposal.ballot);
    if (progress.stage === 'proposed' && isVoter && events.some((e) => e.kind === 'vote' && e.slot === slots[0] && isForProposal(e.slot))) {
      progress.stage = 'written';
      if (c.record.written.length > 0) steps.push(this.describeFsync(c, actor, proposal));
    }
    if (actor !== proposal.leader) return steps;
    const isChosen = (slot: Slot): boolean => slot <= node.commitIndex || nodeStateReaderOf(c.world).chosen(node, slot) !== undefined;
    if (progress.stage !== 'chosen' && slots.every(isChosen)) {
      progress.stage = 'chosen';
      const byQuorum = events.some((e) => e.kind === 'chosen' && e.how === 'quorum' && slots.includes(e.slot));
      if (byQuorum) steps.push(this.protocol.describeChoice(c, proposal));
    }
    if (progress.stage === 'chosen' && node.appliedIndex >= Math.max(...slots)) {
      this.followed = this.followed.filter((other) => other !== progress);
      if (events.some((e) => e.kind === 'apply' && slots.includes(e.slot))) steps.push(this.describeApply(c, proposal));
    }
    return steps;
  }

  private describeFsync({ record, world }: Context, node: NodeId, { entries }: FollowedProposal): StepContent {
    const { slot, entry } = entries[0]!;
    const { acknowledgment, rules } = this.protocol;
    const waits = record.held > 0;
    const { sync } = world.node(node).disk;
    const remaining = sync === null ? '' : formatDuration(sync.dueAt - world.now);
    const { happening } = record;
    return {
      kind: 'fsync',
      label: waits ? 'fsync' : 'No fsync',
      headline: waits
        ? `n${node} writes ${describeEntry(entry)} to its log and waits for fsync.`
        : `n${node} acknowledges ${describeEntry(entry)} before fsync.`,
      sentences: waits
        ? [
            'Until fsync returns, a crash could erase the record, so the acknowledgment must wait.',
            ...(remaining === '' ? [] : [`The running fsync needs another ${remaining}.`]),
          ]
        : [`The record is only in the write cache, so a crash could make n${node} forget an entry that the leader has counted.`],
      nodes: [node],
      slots: [slot],
      messages:
        happening.kind === 'deliver' && !isClient(happening.flight.from)
          ? [toStepMessage(happening.flight, 'arrived', formatPositions(world, [slot]))]
          : [],
      captions: { [node]: waits ? 'waits for fsync' : 'skips fsync' },
      rule: makeRule(
        rules.fsync,
        ran('append the entry to the log', `${describeEntry(entry)}, ${formatPositions(world, [slot])}`),
        ranIf(waits, 'wait for fsync', remaining),
        ranIf(!waits, `send ${acknowledgment}`, 'without waiting'),
      ),
    };
  }

  private describeApply({ record, world }: Context, { leader, entries }: FollowedProposal): StepContent {
    const t = protocolUiTextsOf(world.config);
    const slots = entries.map((e) => e.slot);
    const commands = entries.flatMap(({ entry }) => (entry.type === 'commands' ? entry.commands : []));
    const replies = record.sent.filter(
      ({ message: m }) =>
        m.type === 'Reply' && commands.some((command) => command.session === m.session && command.sequence === m.sequence),
    );
    const clients = replies.length === 0 ? '' : formatNodeNames([...new Set(replies.map((f) => f.to))]);
    const hasNoop = entries.some((e) => e.entry.type === 'noop');
    const positions = formatPositions(world, slots);
    return {
      kind: 'apply',
      label: 'Apply',
      headline: `n${leader} applies ${positions}${clients === '' ? '' : ` and replies to ${clients}`}.`,
      sentences: [
        `Every node applies ${t.chosen} entries in log order, so all reach the same state${hasNoop ? '; a no-op changes nothing' : ''}.`,
        ...(world.nodes.length > 1 ? [`The followers learn the commit index from a later message.`] : []),
      ],
      nodes: [leader],
      slots,
      messages: replies.map((f) => toStepMessage(f, 'sent')),
      captions: { [leader]: `applied up to ${world.node(leader).node.appliedIndex}` },
      rule: makeRule(
        this.protocol.rules.apply,
        ran(`while the next ${t.entry} is ${t.chosen}:`, capitalize(positions)),
        ran('  apply it to the state machine', entries.map((e) => describeEntry(e.entry)).join(', ')),
        ranIf(replies.length > 0, '  if a client waits here: send Reply', replies.map((f) => formatAddress(f.to)).join(', ')),
      ),
    };
  }
}
