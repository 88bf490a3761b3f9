// Claims about the run as a whole: routine, its end, and violations.
import {
  formatDuration,
  formatWordList,
  nodeName,
  pluralize,
  byVocabulary,
  formatAddress,
  type Micros,
  type NodeId,
  type Slot,
} from '../../base/index.ts';
import type { Ballot } from '../../consensus/index.ts';
import type { HarmKind } from '../harm/harm.ts';
import { lowercaseFirst } from '../narration/describe-input.ts';
import { describeSwitchBug } from '../sim/config/switches.ts';
import type { Violation } from '../sim/types.ts';
import { MAX_NAMED_COMMANDS, nameCommand } from './client-claims.ts';
import {
  describeValues,
  inSlots,
  draw,
  nameReceivedMessage,
  nodesAndVerb,
  sentenceCase,
  inBallot,
  nameBallot,
  nameEntries,
  slotsOf,
  nameRemovedLine,
  type ClientCommand,
  type MessageRef,
  type Wording,
  type SlotEntry,
  type Vocabulary,
} from './parts.ts';
import { nameEntry } from './entry-names.ts';
import type { ProtocolName, AnyRuleSwitch } from '../sim/protocol/protocol-registry.ts';
import { nameCheckpoint } from './disk-claims.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { NORMAL_OPERATION_EPISODE } from './episodes.ts';

const MAX_NAMED_CONDITIONS = 4;

/** What a node does in the event in which it skips a rule. */
export type UnsafeAction = Readonly<
  | { type: 'restart' | 'retry-fsync' }
  // It promises or votes for the sender of the received request. `isSecondVote` if it had voted for another server in that term.
  | { type: 'support'; isSecondVote: boolean }
  | { type: 'campaign' | 'lead'; ballot: Ballot }
  | { type: 'checkpoint'; slot: Slot }
  | { type: 'propose' | 'apply'; entries: readonly SlotEntry[] }
  // It writes entries of the received message. `promised` is its promise afterward, if that is not the message's ballot.
  | { type: 'store'; entries: readonly SlotEntry[]; promised?: Ballot }
  | { type: 'reply'; command: ClientCommand }
  | { type: 'send'; message: MessageRef }
>;

export interface RunClaims {
  /**
   * The run starts with these loss and duplication rates and this number of simulated clients. These nodes have an fsync latency of their own, and
   * these are witnesses. `hasLeases` if the leader's lease has a duration.
   */
  conditions: {
    lossPpm: number;
    duplicatePpm: number;
    clients: number;
    witnesses: readonly NodeId[];
    hasLeases: boolean;
    disks: readonly { readonly node: NodeId; readonly micros: Micros }[];
  };
  /** These rule switches are on, or the settings are unsafe in these ways. A brief claim names the first, and the other describes it. */
  unsafe: { protocol: ProtocolName; causes: readonly (AnyRuleSwitch | keyof typeof UNSAFE_SETTINGS)[]; isBrief: boolean };
  /** In the claim's events, a leader has counted a quorum for these slots, which hold this many commands. `isChosen` if all are chosen. */
  routine: { slots: readonly Slot[]; commands: number; isChosen: boolean };
  /** This much time has passed since the claim's first event. */
  'time-passes': { micros: Micros };
  /**
   * The run has no later input, unless `endsChapter`. `leader` is the leader with the highest ballot among the nodes that are up. It is null
   * if so many members are bound to a higher ballot that this node has no quorum left, and in a run with rule code. `awaitsDelivery` if
   * a message waits for manual delivery. A played diagram ends here, and `chosen` lists all its chosen entries. If it starts
   * from a checkpoint, `afterSlot` is the checkpoint's last slot, and `chosen` omits the slots up to it. `harm` is the kind of the
   * harm that the step's next claim describes.
   */
  summary: {
    leader: { readonly node: NodeId; readonly ballot: Ballot } | null;
    endsChapter?: true;
    awaitsDelivery?: true;
    chosen?: readonly SlotEntry[];
    afterSlot?: Slot;
    harm?: HarmKind;
  };
  /** These nodes are up, are no witnesses, and have applied exactly the log up to `slot`. `values` are all their keys, or null if they are not shown. */
  agreed: { nodes: readonly NodeId[]; slot: Slot; values: readonly (readonly [string, string])[] | null };
  /** The node treats the entry as chosen, and has applied a later slot. It has executed no command of this slot. */
  'passed-over': SlotEntry & { node: NodeId };
  /** The members in `behind` are up and have applied less than another node that is up. Those in `stopped` are not up. */
  'not-current': { behind: readonly NodeId[]; stopped: readonly NodeId[] };
  /** The run has continued past this violation. */
  'went-on': { invariant: string; slot: Slot | null };
  /** These commands have no reply yet. */
  pending: { commands: readonly ClientCommand[] };
  /**
   * If the switch is turned off just before this event, the run's later inputs lead to no violation, up to 64 events past the actual
   * one. If it is turned off just after this event, they do. With the switch off, the event
   * sends no message of the types of `unsent`, which it actually sends. `wouldRefuse` if it then refuses `received`, and actually does not.
   */
  'rule-skipped': {
    protocol: ProtocolName;
    ruleSwitch: AnyRuleSwitch;
    node: NodeId | null;
    received: MessageRef | null;
    unsent: readonly MessageRef[];
    wouldRefuse: boolean;
    /** Absent if the node does none of these things. */
    action?: UnsafeAction;
  };
  /**
   * The invariant checks report this violation in this event. If it is a second execution, `repeated` is that command. If it is a reply to
   * a command that is not chosen, `unchosen` is, with the slot in which this event proposes it.
   */
  violation: { violation: Violation; repeated?: ClientCommand; unchosen?: ClientCommand & { readonly slot?: Slot } };
}

const UNSAFE_SETTINGS = {
  'replies-before-sync': 'nodes reply before their records are on disk',
  'disjoint-quorums': 'its Phase 1 and Phase 2 quorums do not always intersect',
} as const;

const FAILURES: Readonly<Record<HarmKind, string>> = {
  'missed-write': 'a read has missed an earlier write',
  diverged: 'the replicas have diverged',
  'ran-twice': 'a command has run twice',
  'two-chosen': 'two decisions contradict each other',
  'two-leaders': 'two leaders have won one term',
};

const highlightViolation = ({ nodes, slot }: Violation): Omit<Wording, 'text'> => ({ nodes, slots: slot === null ? [] : [slot] });

/** Returns the predicate of a sentence about the node that skips a rule. */
function describeUnsafeAction({ action, received }: RunClaims['rule-skipped'], t: Vocabulary): string {
  const name = (entries: readonly SlotEntry[]): string => nameEntries(entries) + (t.oneValue ? '' : ` ${inSlots(slotsOf(entries), t)}`);
  switch (action?.type) {
    case 'restart':
      return 'restarts from its disk';
    case 'retry-fsync':
      return 'trusts a second fsync after the first has failed';
    case 'support': {
      const { type, from, ballot } = received!;
      if (type === 'Prepare') return `promises ${nameBallot(ballot!, t)}`;
      return `votes ${action.isSecondVote ? `a second time ${inBallot(ballot!, t)}, now for ${nodeName(from)}` : `for ${nodeName(from)} ${inBallot(ballot!, t)}`}`;
    }
    case 'campaign':
      return `starts ${t.oneValue ? 'an attempt' : 'an election'} ${inBallot(action.ballot, t)}`;
    case 'lead':
      return `${t.oneValue ? 'ends Phase 1' : 'becomes the leader'} ${inBallot(action.ballot, t)}`;
    case 'checkpoint':
      return `takes ${nameCheckpoint(action.slot, t)}`;
    case 'propose':
      return `${t.proposes} ${name(action.entries)}`;
    case 'apply':
      return `applies ${name(action.entries)}`;
    case 'store': {
      const promise = action.promised === undefined ? '' : `, but its promise stays at ${nameBallot(action.promised, t)}`;
      return `accepts ${name(action.entries)} from ${nodeName(received!.from)} ${inBallot(received!.ballot!, t)}${promise}`;
    }
    case 'reply':
      return `answers ${nameCommand(action.command)}`;
    case 'send':
      return `${received === null ? '' : `acts on ${nameReceivedMessage(received)}, and `}sends ${action.message.type} to ${formatAddress(action.message.to)}`;
    case undefined:
      return received === null ? 'handles this event' : `acts on ${nameReceivedMessage(received)}`;
  }
}

/** Returns the start of a summary, which the leader completes. */
function describeEnd({ endsChapter, awaitsDelivery, chosen, afterSlot }: RunClaims['summary'], t: Vocabulary): string {
  if (endsChapter === true) return 'The chapter ends, with';
  if (chosen === undefined)
    return awaitsDelivery === true ? 'The run waits for you to deliver a message, with' : 'The run has settled, with';
  const scope = afterSlot === undefined ? '' : ` after ${t.slot.singular} ${afterSlot}`;
  if (chosen.length === 0) return `The run ends with nothing ${t.choose.participle}${scope}, and`;
  const entries = chosen.length > MAX_NAMED_COMMANDS ? 'entries' : nameEntries(chosen);
  return `The run ends with ${entries} ${t.choose.participle} ${inSlots(slotsOf(chosen), t)}, and`;
}

export const RUN_CLAIMS = {
  conditions: lasting('reason', 'neutral', ({ lossPpm, duplicatePpm, clients, disks, witnesses, hasLeases }) => {
    const parts = [
      ...(lossPpm === 0 ? [] : [`about ${lossPpm / 10_000}% of the messages are lost`]),
      ...(duplicatePpm === 0 ? [] : [`about ${duplicatePpm / 10_000}% of the messages are duplicated`]),
      ...(clients === 0 ? [] : [`${pluralize(clients, 'simulated client sends', 'simulated clients send')} commands`]),
      ...(hasLeases ? ['a leader holds a lease'] : []),
      ...(witnesses.length === 0
        ? []
        : [`${nodesAndVerb(witnesses, 'is a witness', 'are witnesses')} (${byVocabulary('a voter', 'an acceptor')} without state)`]),
      ...disks.map(({ node, micros }) => `the fsync of ${nodeName(node)} takes about ${formatDuration(micros)}`),
    ];
    return { text: `In this run, ${parts.length === 2 ? parts.join(', and ') : formatWordList(parts, MAX_NAMED_CONDITIONS)}.` };
  }),
  unsafe: lasting('reason', 'neutral', ({ protocol, causes, isBrief }, t) => {
    const first = causes[0]!;
    const more = causes.length > 1 ? ` (and ${causes.length - 1} more)` : '';
    if (first === 'replies-before-sync' || first === 'disjoint-quorums')
      return { text: `The run has an unsafe setting${more}: ${UNSAFE_SETTINGS[first]}.` };
    const description = isBrief ? '.' : `: ${lowercaseFirst(describeSwitchBug({ protocol, oneValue: t.oneValue }, first))}`;
    return { text: `On purpose, the nodes skip ${nameRemovedLine(first, t)}${more}${description}` };
  }),
  routine: lasting('routine', 'built-in', ({ slots, commands, isChosen }, t) => ({
    label: pluralize(commands, 'command'),
    episode: NORMAL_OPERATION_EPISODE,
    text: `Meanwhile, ${pluralize(commands, 'more command has', 'more commands have')} been ${isChosen ? '' : 'treated as '}${t.choose.participle}, ${inSlots(slots, t)}.`,
  })),
  'time-passes': lasting('routine', 'built-in', ({ micros }) => ({
    label: 'Time passes',
    episode: NORMAL_OPERATION_EPISODE,
    text: `${formatDuration(micros)} pass.`,
  })),
  summary: temporary(
    'outcome',
    'built-in',
    (_claim, now) => now.leaders(),
    (claim, t) => {
      const { leader, harm } = claim;
      const leadership = leader === null ? 'no leader' : `${nodeName(leader.node)} as the leader ${inBallot(leader.ballot, t)}`;
      return {
        label: 'Summary',
        episode: 'Summary',
        text: harm === undefined ? `${describeEnd(claim, t)} ${leadership}.` : `The run ends in a failure: ${FAILURES[harm]}.`,
        nodes: leader === null ? [] : [leader.node],
      };
    },
  ),
  agreed: temporary(
    'detail',
    'neutral',
    (_claim, now) => now.nodes.map(now.applied),
    ({ nodes, slot, values }, t) => {
      if (slot === 0) return { text: 'No running node has applied an entry.' };
      const state = describeValues(values, ', and the state is');
      return { text: `${nodesAndVerb(nodes, 'has', 'have')} applied the log up to ${t.slot.singular} ${slot}${state}.` };
    },
  ),
  'passed-over': lasting('reason', 'built-in', ({ node, slot, entry }) => ({
    text: `${nodeName(node)} has skipped slot ${slot}, and does not go back to apply ${nameEntry(entry)}.`,
    slots: [slot],
  })),
  'not-current': lasting('detail', 'neutral', ({ behind, stopped }) => {
    const parts = [
      behind.length > 0 && `${nodesAndVerb(behind, 'is', 'are')} behind`,
      stopped.length > 0 && `${nodesAndVerb(stopped, 'is', 'are')} not available`,
    ];
    return { text: `${parts.filter(Boolean).join(', and ')}.` };
  }),
  'went-on': lasting('reason', 'neutral', ({ invariant, slot }, t) => ({
    text: `The run has violated the invariant ${invariant}${slot === null ? '' : ` ${inSlots([slot], t)}`}, so this result is not guaranteed to be right.`,
    slots: slot === null ? [] : [slot],
  })),
  pending: temporary(
    'reason',
    'neutral',
    ({ commands }, now) => commands.map((command) => now.isPending(command)),
    ({ commands }) => ({
      text: sentenceCase(
        `${formatWordList(commands.map(nameCommand), MAX_NAMED_COMMANDS)} still ${commands.length === 1 ? 'has' : 'have'} no reply.`,
      ),
    }),
  ),
  'rule-skipped': lasting('major', 'built-in', (claim, t) => {
    const { protocol, ruleSwitch, node, received, unsent, wouldRefuse } = claim;
    const what = received === null ? '' : nameReceivedMessage(received);
    const types = formatWordList([...new Set(unsent.map((m) => m.type))]);
    const difference = wouldRefuse ? `refuse ${what}` : types && `not send ${types} now`;
    return {
      label: 'Missing rule',
      text: [
        `${node === null ? 'Each node' : nodeName(node)} skips the rule when it ${describeUnsafeAction(claim, t)}.`,
        `In this run, ${lowercaseFirst(describeSwitchBug({ protocol, oneValue: t.oneValue }, ruleSwitch))}`,
        ...(node === null || difference === '' ? [] : [`With the rule on, ${nodeName(node)} would ${difference}.`]),
        'Following the rule here would have prevented the violation.',
      ],
      nodes: node === null ? [] : [node],
      messages: [...draw(received === null ? [] : [received], 'arrived'), ...draw(unsent, 'sent')],
      captions: node === null ? {} : { [node]: 'skips the rule' },
    };
  }),
  violation: lasting('outcome', 'neutral', ({ violation, repeated, unchosen }, t) => {
    // The checks know a command only by its ID, such as `you#1`.
    const fact =
      (repeated && `${nameCommand(repeated)} takes effect a second time`) ??
      (unchosen && `${nodeName(violation.nodes[0]!)} answers ${nameCommand(unchosen)}, which is not ${t.choose.participle}`);
    return {
      ...highlightViolation(violation),
      ...(unchosen?.slot !== undefined && { slots: [unchosen.slot] }),
      label: 'Violation',
      episode: 'Violation',
      // The violation's facts have event numbers and digests, so Show the rule lists them.
      text: `Invariant violated: ${fact === undefined ? violation.says : `${fact}.`}`,
    };
  }),
} satisfies ClaimRows<RunClaims>;
