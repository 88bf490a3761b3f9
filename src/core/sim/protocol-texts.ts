// The capabilities and UI strings that differ between protocols. Each protocol implements these interfaces. Properties are named after the
// Multi-Paxos term, and the comments give the Raft text as an example.
import type { Terms, Noun } from '../../base/index.ts';
import type { ProtocolLimitations } from './limitation.ts';
import type { AnyMessageType } from './messages/table.ts';
import type { ConfigFieldName } from './types.ts';

/** Short protocol-specific UI strings. Look them up with `protocolUiTextsOf`. */
export interface ProtocolUiStrings {
  readonly title: string;
  readonly shortTitle: string;
  /** The algorithm's name in the warning about disabled protocol rules, as in "this is not Paxos". */
  readonly family: string;
  /** The ID of the built-in scenario that tells the opening story in this protocol. */
  readonly storyId: string;
  /** Replaces the labels of settings, by their field name. */
  readonly settingLabels?: Readonly<Record<string, string>>;
  /** The protocol's own glossary terms that a step may use, in the format of `listLinkedTerms`. */
  readonly linkedTerms: string;
  /** Whether the label of a membership change names its `MembershipPolicy`. False if the protocol ignores the policy. */
  readonly namesMembershipPolicy: boolean;

  /** Set if the protocol has only this slot, which texts then do not name. */
  readonly onlySlot?: number;

  /** What the setting `nodes` counts: nodes, or acceptors. */
  readonly member: Noun;
  /** The protocol's word for a ballot. Raft: "term". */
  readonly ballot: string;
  /** The preposition before a ballot. Raft: "in". */
  readonly ballotPreposition: string;
  /** UI term that precedes a log position number, such as "index" in Raft. */
  readonly slot: string;
  /** UI phrase that precedes a log position number, such as "at index" in Raft. */
  readonly inSlot: string;
  /** UI phrase for an unspecified log position, such as "at an index" in Raft. */
  readonly inAnySlot: string;
  /** UI term used when counting log positions, such as "entry" in Raft. */
  readonly entry: string;
  readonly anEntry: string;
  readonly entries: string;
  /** The protocol's word for a chosen entry. Raft: "committed". */
  readonly chosen: string;
  /** The protocol's word for a checkpoint. Raft: "snapshot". */
  readonly checkpoint: string;
  readonly checkpoints: string;
  readonly checkpointAbbreviation: string;
  /** UI term for a Paxos promise. Raft calls this a "vote". */
  readonly promise: string;
  readonly promises: string;
  /** UI term for a log entry that a node has accepted. Raft calls this a "copy". */
  readonly vote: string;
  /** The same, for a label on the board. */
  readonly shortVote: string;
  /** UI verb for a node having accepted a log entry, such as "stored" in Raft. */
  readonly voted: string;
  /** Capitalized UI names of Paxos Phase 1 and Phase 2. Raft calls them "Election" and "Replication". */
  readonly phase1: string;
  readonly phase2: string;
  /** UI phrase that follows "messages sent", such as "for elections" for Phase 1 in Raft. */
  readonly inPhase1: string;
  readonly inPhase2: string;

  /** Example ballot shown as placeholder text, such as "t3". */
  readonly exampleBallot: string;
  /** Names a ballot, given its short label: `t3` becomes "term 3". */
  readonly nameBallot: (label: string) => string;
  /** Formats the ballot suffix shown after a log entry, such as "(an entry of term 3)". */
  readonly describeEntryBallot: (ballot: { readonly round: number; readonly text: string }) => string;
  /** UI labels for a node's promised ballot. Callers append the ballot to each label except `none` and `noneStatus`. */
  readonly promised: Readonly<Record<'label' | 'none' | 'status' | 'noneStatus' | 'condition' | 'restart', string>>;
  /** UI labels for a node's stored log entry. Callers append the entry to `noun` and `status`, and its ballot to `ballot`. */
  readonly stored: Readonly<Record<'noun' | 'status' | 'ballot', string>>;
  /** Verb phrases that describe assignment goals. Each follows the name of a node. */
  readonly goals: {
    readonly promises: string;
    readonly votes: string;
    readonly votesInBallot: string;
    readonly hasVoted: (entry: string | null, slot: number) => string;
  };
  /** Names of disk records in the recovery view. */
  readonly records: Readonly<Record<'promise' | 'vote' | 'votes', string>>;
  /** IDs of this protocol's SPEC.md rules, for citation in protocol-independent UI text. */
  readonly rules: Readonly<Record<'lease' | 'staleRead' | 'lostDisk' | 'oneChangeAtATime', string>>;

  /** Legend entry for the color of messages and log cells. */
  readonly colorLegend: string;
  readonly noopsLabel: string;
  /** The label of the button that drops a proposal's messages and then crashes the leader. */
  readonly gapAction: string;
  /** Help text that lists example events at which the "step one phase" playback control stops. */
  readonly phaseChanges: string;
  /** UI hint that explains how a node starts an election. */
  readonly electionHint: string;
  /** Sentence fragments that explain what happens to a node when its disk is full or wiped. */
  readonly diskFull: string;
  readonly diskEmptied: string;
}

/** The kinds of event that the timeline marks. */
export type TimelineMarkerKind =
  | 'crash'
  | 'restart'
  | 'election'
  | 'filled'
  | 'adopted'
  | 'installed'
  | 'membership'
  | 'lost'
  | 'cut'
  | 'healed'
  | 'violation'
  | 'power-failure'
  | 'input';

/** Long help texts. Look them up with `protocolHelpOf`. */
export interface ProtocolHelp {
  /** Path of the specification, relative to `src/protocols`. */
  readonly specFile: string;
  /** One-sentence description of each protocol rule that can be disabled, keyed by the option that disables the rule. */
  readonly switches: Readonly<Partial<Record<string, string>>>;
  /** Maps each invariant's ID to its title. */
  readonly checkTitles: Readonly<Partial<Record<string, string>>>;
  /** Help text on membership changes, or null if the user selects a `MembershipPolicy` instead. */
  readonly membershipChanges: string | null;
  /** Legend of the colors. */
  readonly colors: string;
  /** Help text for the log grid row that shows which entries are actually chosen. Completes a sentence that ends in "shows". */
  readonly inFact: string;
  /** Overrides for the descriptions of timeline markers. Null hides a marker kind that does not occur in this protocol. */
  readonly marks: Partial<Record<TimelineMarkerKind, string | null>>;
  readonly settings: Partial<Record<ConfigFieldName, string>>;
  /** Rules that find the settings, messages and conditions without effect in a configuration. */
  readonly limitations?: ProtocolLimitations;
  /** Help text on the cost of a read that is replicated through the log. */
  readonly logRead: string;
  /** Help text on why a node that lost its disk must not participate. Displayed after the node's name. */
  readonly lostDisk: string;
  /** Warning about replying before a disk sync. The UI displays it after the text "Broken now by the sync policy:". */
  readonly earlyReplies: string;
  /** Sentence fragment that explains the cost of frequent leader elections. */
  readonly churnCost: string;
  /** For each protocol rule that can be disabled, the real systems that had the resulting bug. */
  readonly realWorldBugs: Readonly<Partial<Record<string, string>>>;
}

/** Protocol-independent message roles. For example, Prepare and RequestVote are both an `electionRequest`. */
export const MESSAGE_ROLES = ['electionRequest', 'electionReply', 'replicate', 'replicateReply', 'installSnapshot', 'transfer'] as const;
export type MessageRole = (typeof MESSAGE_ROLES)[number];

/** A protocol's labels and capabilities. Look them up with `protocolInfoOf`. */
export interface ProtocolInfo {
  /** Maps generic message roles, such as `electionRequest`, to this protocol's message types. */
  readonly messageRoles: Readonly<Partial<Record<MessageRole, AnyMessageType>>>;
  /** The settings that are specific to this protocol. A setting that no protocol lists applies to all protocols. */
  readonly ownSettings: readonly ConfigFieldName[];
  /** Whether the analytical performance model can predict this protocol's latency and throughput. */
  readonly supportsPerformanceModel: boolean;
  /** Whether a slot can be chosen before a lower slot. */
  readonly supportsLogGaps: boolean;
  /** Whether a scenario can declare the initial disks with `holds` lines. */
  readonly supportsTables: boolean;
  /** Whether a student's code can replace the protocol's rules. */
  readonly supportsRuleCode: boolean;
  /** Look these up with `termsOf`, which applies the notation. */
  readonly terms: Terms;
  /** The terms for the notation `words=proposal`. Raft has none, because its vote is something else. */
  readonly proposalTerms?: Terms;
}
