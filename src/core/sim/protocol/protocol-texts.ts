// The capabilities and help texts that differ between protocols. Each protocol implements these interfaces.
import type { ProtocolLimitations } from '../config/limitation.ts';
import type { AnyMessageType } from '../messages/table.ts';
import type { ConfigFieldName } from '../types.ts';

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

export interface RuleSwitchText {
  /** What the nodes do without the rule, as one sentence without its period. */
  readonly bug: string;
  /** Cites the specification, such as `rule D5`. */
  readonly rule?: string;
}

/** Labels and help texts that each mode writes in full. Look them up with `protocolHelpOf`. */
export interface ProtocolHelp {
  /** Path of the specification, relative to `src/protocols`. */
  readonly specFile: string;
  /** The protocol's own glossary terms that a step may use, in the format of `listLinkedTerms`. */
  readonly linkedTerms: string;
  /** Legend entry for the color of messages and log cells. */
  readonly colorLegend: string;
  readonly noopsLabel: string;
  /** The label of the button that drops a proposal's messages and then crashes the leader. */
  readonly gapAction: string;
  /** Help text that lists example events at which the "step one phase" playback control stops. */
  readonly phaseChanges: string;
  /** UI hint that explains how a node starts an election. */
  readonly electionHint: string;
  /** The description of each protocol rule that can be disabled, keyed by the option that disables the rule. */
  readonly switches: Readonly<Partial<Record<string, RuleSwitchText>>>;
  /** Maps each invariant's ID to its title. */
  readonly checkTitles: Readonly<Partial<Record<string, string>>>;
  /** Help text on membership changes, or null if the user selects a `MembershipPolicy` instead. */
  readonly membershipChanges: string | null;
  /** Legend of the colors. */
  readonly colors: string;
  /** Help text for the log grid row that shows which entries are actually chosen. Completes a sentence that ends in "shows". */
  readonly chosenRowHelp: string;
  /** Overrides for the descriptions of timeline markers. Null hides a marker kind that does not occur in this protocol. */
  readonly markerDescriptions: Partial<Record<TimelineMarkerKind, string | null>>;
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
}

/** Protocol-independent message roles. For example, Prepare and RequestVote are both an `electionRequest`. */
export const MESSAGE_ROLES = ['electionRequest', 'electionReply', 'replicate', 'replicateReply', 'installSnapshot', 'transfer'] as const;
export type MessageRole = (typeof MESSAGE_ROLES)[number];

/** The capabilities that all modes of a protocol share. Look them up with `protocolInfoOf`. */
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
}
