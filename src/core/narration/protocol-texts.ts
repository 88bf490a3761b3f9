// The wording that differs between protocols. Each protocol implements these interfaces in its `presentation` folder. Members are named
// after the Multi-Paxos term, like the fields of a frame; the comments give the Raft text as a second example.
import type { ConfigFieldName } from '../sim/config.ts';
import type { BallotFrame } from '../view/frame.ts';
import type { MarkerKind } from '../view/marker-icons.ts';

/** Short texts for every view. They are part of the first page load. Look them up with `protocolTextsOf`. */
export interface ProtocolTexts {
  readonly title: string;
  /** The algorithm's name in the warning about disabled protocol rules, as in "this is not Paxos". */
  readonly family: string;

  /** The protocol's word for a ballot. Raft: "term". */
  readonly ballot: string;
  /** The word that precedes a slot number. Raft: "index". */
  readonly slot: string;
  /** Locates an entry, before a slot number. Raft: "at index". */
  readonly inSlot: string;
  /** Locates an entry in an unspecified slot. Raft: "at an index". */
  readonly inAnySlot: string;
  /** The noun used when counting log positions. Raft: "entry". */
  readonly entry: string;
  readonly anEntry: string;
  readonly entries: string;
  /** The protocol's word for a chosen entry. Raft: "committed". */
  readonly chosen: string;
  /** The protocol's word for a checkpoint. Raft: "snapshot". */
  readonly checkpoint: string;
  readonly checkpoints: string;
  readonly checkpointAbbreviation: string;
  /** The word for a node's support for a candidate. Raft: "vote". */
  readonly promise: string;
  readonly promises: string;
  /** The word for a node's stored copy of an entry. Raft: "copy". */
  readonly vote: string;
  readonly votes: string;
  /** The verb for having accepted an entry. Raft: "stored". */
  readonly voted: string;
  /** Capitalized names of the two phases. Raft: "Election" and "Replication". */
  readonly phase1: string;
  readonly phase2: string;
  /** Completes "messages sent …" for each phase. Raft, Phase 1: "for elections". */
  readonly inPhase1: string;
  readonly inPhase2: string;

  /** A short ballot label for placeholders: "t3". */
  readonly exampleBallot: string;
  /** Names a ballot, given its short label: `t3` becomes "term 3". */
  readonly nameBallot: (label: string) => string;
  /** Follows an entry in a sentence: "(an entry of term 3)". */
  readonly describeEntryBallot: (ballot: BallotFrame) => string;
  /** Texts about a node's highest known ballot. The ballot is appended to all of them except `none` and `noneStatus`. */
  readonly promised: Readonly<Record<'label' | 'none' | 'status' | 'noneStatus' | 'condition' | 'restart', string>>;
  /** Texts about a node's stored entry. The entry is appended to `noun` and `status`, and its ballot to `ballot`. */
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
  /** IDs of the SPEC.md rules that shared texts cite. */
  readonly rules: Readonly<Record<'lease' | 'staleRead' | 'lostDisk' | 'oneChangeAtATime', string>>;

  /** Legend entry for the color of messages and log cells. */
  readonly colorLegend: string;
  /** Label of the no-op counter. */
  readonly noopsLabel: string;
  /** Examples of the events at which "step one phase" stops. */
  readonly phaseChanges: string;
  /** Tooltip of a candidate's timeout bar. */
  readonly candidateTimeout: string;
  /** Explains what a node does when it starts an election. */
  readonly electionHint: string;
  /** Clauses on the consequence of a full disk and of an emptied disk. */
  readonly diskFull: string;
  readonly diskEmptied: string;
}

type Definitions = readonly (readonly [term: string, definition: string])[];

/** Long texts, which only lazily loaded drawers and dialogs may import. Look them up with `protocolHelpOf`. */
export interface ProtocolHelp {
  /** Path of the specification, relative to `src/protocols`. */
  readonly specFile: string;
  /** Maps each rule switch to a one-sentence description of the broken rule. */
  readonly switches: Readonly<Partial<Record<string, string>>>;
  /** Maps each invariant's ID to its title. */
  readonly checkTitles: Readonly<Partial<Record<string, string>>>;
  /** Explains how members change, or is null if the user chooses a `MembershipPolicy`. */
  readonly membershipChanges: string | null;
  /** Legend of the message shapes and colors. */
  readonly election: string;
  readonly replication: string;
  readonly colors: string;
  /** Legend of the log cells, by cell state. */
  readonly cells: Definitions;
  /** Help text for the log grid's ground-truth row. Completes "The row “In fact” shows …". */
  readonly inFact: string;
  /** Replaces the default description of a timeline marker. Null hides a marker that the protocol lacks. */
  readonly marks: Partial<Record<MarkerKind, string | null>>;
  readonly glossary: Definitions;
  /** Replaces descriptions in the settings table. */
  readonly settings: Partial<Record<ConfigFieldName, string>>;
  /** Describes the cost of a read through the log. */
  readonly logRead: string;
  /** Follows a node's name: why the node must not take part after losing its disk. */
  readonly lostDisk: string;
  /** Warning about replying before a sync. Completes "Broken now by the sync policy:". */
  readonly earlyReplies: string;
  /** The cost of frequent elections, as a clause. */
  readonly churnCost: string;
  /** Real systems that had the bug of a rule switch, by switch name. */
  readonly realWorldBugs: Readonly<Partial<Record<string, string>>>;
}
