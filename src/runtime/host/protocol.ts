// What the page and the engine's worker say to one another. Every request gets exactly one reply with its id: a value or a sentence.
// The page imports this file's types and nothing else of the worker.
import type { EventNumber, Micros, NodeId, Slot } from '../../base/units.ts';
import type { Bookmark } from '../../core/history/about.ts';
import type { TrendSeen } from '../../core/metrics/trend.ts';
import type { ReachedGoal } from '../../core/scenario/goal-watch.ts';
import type { Input, JournalEntry } from '../../core/sim/inputs.ts';
import type { DescribedEvent, EventTopic, TimelineMark } from '../../core/narration/described.ts';
import type { RecoveryStep } from '../../protocols/paxos/presentation/say-recovery.ts';
import type { FlightFrame, Frame, NodeStatus, SlotDetail } from '../../core/view/frame.ts';
import type { SpaceTime } from '../../core/view/space-time/model.ts';
import type { OpeningProgress, RunReplies, RunRequest } from './protocol-runs.ts';

export type { Fallback, KeptRun, OpeningProgress, Shown, StartFrom } from './protocol-runs.ts';

export type Request =
  | RunRequest
  /** The run as a trace file's text. */
  | { readonly type: 'save' }
  /** The same as short as it can be, and the moment shown: for a link. */
  | { readonly type: 'link' }
  /**
   * `toTip`: where it begins in the past, it stands still again at the tip. `until`: just after so many events it stands still. `mayStand`: a run
   * that cannot go on is no error.
   */
  | {
      readonly type: 'play';
      readonly speed: number;
      readonly toTip?: boolean;
      readonly until?: EventNumber;
      readonly mayStand?: boolean;
    }
  | { readonly type: 'pause' }
  | { readonly type: 'speed'; readonly speed: number }
  /** Goes on to just after the next (previous) event, message delivery, choice of a slot, phase change, or landmark. */
  | { readonly type: 'step'; readonly unit: StepUnit; readonly direction: 1 | -1 }
  /** `at`: where the playhead stands between that event and the next; absent: at the event. */
  | { readonly type: 'seek'; readonly event: EventNumber; readonly at?: Micros }
  /** By virtual time: to just after the last event at or before it, the playhead at `at`. */
  | { readonly type: 'seek-time'; readonly at: Micros }
  /**
   * Plays from the shown moment until the condition (src/core/scenario, Conditions) holds, at `speed`; null: goes there at once. Answered when it
   * holds, or when something else ends it first: a pause, a step, a seek, another run, a violation, 100,000 events. `from`: judged is all that
   * happened after that event of the branch, so that it comes to the same moment however late, or often, it is asked for.
   */
  | { readonly type: 'run-until'; readonly condition: string; readonly speed: number | null; readonly from?: EventNumber }
  /** Whether the condition holds at the shown moment. */
  | { readonly type: 'holds'; readonly condition: string }
  /** An act at the shown moment. In the past it forks. */
  /** `joined`: made by the same press as the one before; one undo takes both back. */
  | { readonly type: 'input'; readonly input: Input; readonly joined?: boolean }
  /** Which slots the log grid shows; null: follow the tip of the log. */
  | { readonly type: 'view'; readonly firstSlot: Slot | null; readonly slots: number }
  | { readonly type: 'events'; readonly from: EventNumber; readonly count: number }
  /** Events that fit, counted from `before` backwards (null: from the shown moment), at most `limit`. */
  | { readonly type: 'find-events'; readonly filter: EventFilter; readonly before: EventNumber | null; readonly limit: number }
  | { readonly type: 'slot-detail'; readonly slot: Slot }
  | { readonly type: 'stored-rows'; readonly node: NodeId; readonly from: number; readonly count: number }
  /** How the node came back from its disk at the event: steps `from` … of the story, at most `count`. */
  | { readonly type: 'recovery'; readonly node: NodeId; readonly event: EventNumber; readonly from: number; readonly count: number }
  /**
   * Messages, syncs and events of the current branch from `from` to `to`, for the space–time diagram; where there are too many, those around
   * `about`. A newer one ends the one that is being made, which is answered with null.
   */
  | { readonly type: 'space-time'; readonly from: Micros; readonly to: Micros; readonly about: Micros; readonly heartbeats: boolean }
  /** A message of the current branch in full, wherever it is by now. */
  | { readonly type: 'past-flight'; readonly flight: number; readonly sentBy: EventNumber }
  | { readonly type: 'switch-branch'; readonly branch: number }
  | { readonly type: 'rename-branch'; readonly branch: number; readonly name: string }
  /** With all that leave from it. */
  | { readonly type: 'remove-branch'; readonly branch: number }
  /** Has back what was removed last. */
  | { readonly type: 'restore-branches' }
  /** Where two branches part, and what came of it; `comparing` messages say how far it is. A second one ends the first. */
  | { readonly type: 'compare-branches'; readonly branches: readonly [number, number] }
  | { readonly type: 'stop-comparing' }
  /** A history that was found elsewhere: a branch that leaves the run after `event` events, executed up to `tip`, and shown from its beginning. */
  | {
      readonly type: 'add-branch';
      readonly branch: number;
      readonly event: EventNumber;
      readonly name: string;
      readonly journal: readonly JournalEntry[];
      readonly tip: EventNumber;
    }
  | { readonly type: 'undo' }
  /** What is written about the run as a whole. */
  | { readonly type: 'about'; readonly title: string; readonly author: string; readonly notes: string }
  /** A bookmark at that moment, or other words for the one that is there. */
  | { readonly type: 'put-bookmark'; readonly bookmark: Bookmark }
  | { readonly type: 'remove-bookmark'; readonly branch: number; readonly event: EventNumber }
  /** Whether what the clients saw up to the shown moment is linearizable (I10). */
  | { readonly type: 'check-history' }
  /** What the branch brought over time, up to its tip. */
  | { readonly type: 'trend' }
  /** The run up to the moment shown as an assignment’s file, with a bookmark there that holds the question and the goals. */
  | { readonly type: 'assignment'; readonly title: string; readonly text: string }
  /** Which of these conditions have held on the branch shown, up to its tip, after `from` events and by the virtual time `by`. */
  | { readonly type: 'goals'; readonly goals: readonly string[]; readonly from: EventNumber; readonly by: Micros | null }
  /** For tests and for the console: the digest at the shown moment. */
  | { readonly type: 'digest' }
  /** The page has painted the last frame and wants the next. */
  | { readonly type: 'painted' };

export type StepUnit = 'event' | 'message' | 'commit' | 'phase' | 'landmark';

export interface EventFilter {
  readonly text: string;
  /** Empty: all. */
  readonly topics: readonly EventTopic[];
  /** 0: anyone. */
  readonly actor: number;
  /** Leave out routine events. */
  readonly notableOnly: boolean;
}

/** What each request's reply carries. */
export interface Replies extends RunReplies {
  save: { readonly name: string; readonly text: string };
  link: { readonly text: string; readonly event: EventNumber };
  play: null;
  pause: null;
  speed: null;
  /** Where the run stood before: to be had back by a seek. Null from an earlier engine. */
  step: { readonly event: EventNumber; readonly at: Micros } | null;
  seek: null;
  'seek-time': null;
  'run-until': { readonly reached: boolean; readonly event: EventNumber };
  holds: { readonly holds: boolean };
  /** The branch that was made, when the act forked. */
  input: { readonly forked: number | null };
  view: null;
  events: readonly DescribedEvent[];
  'find-events': { readonly events: readonly DescribedEvent[]; readonly searchedBackTo: EventNumber; readonly done: boolean };
  'slot-detail': SlotDetail;
  'stored-rows': {
    readonly kind: 'memory' | 'indexeddb';
    readonly total: number;
    readonly rows: readonly { readonly lsn: number; readonly text: string; readonly sum: string; readonly synced: boolean }[];
  };
  recovery: { readonly at: Micros; readonly total: number; readonly steps: readonly RecoveryStep[] };
  'space-time': (SpaceTime & { readonly branch: number }) | null;
  'past-flight': {
    readonly flight: FlightFrame;
    /** Null: it is under way still. */
    readonly ended: { readonly event: EventNumber; readonly at: Micros; readonly lost: boolean } | null;
  };
  'switch-branch': null;
  'rename-branch': null;
  /** How many went. */
  'remove-branch': { readonly removed: number };
  'restore-branches': null;
  'compare-branches': Comparison;
  'stop-comparing': null;
  'add-branch': { readonly branch: number };
  /** What was undone, in words, or null when there was nothing. */
  undo: { readonly undone: string | null };
  about: null;
  /** As it stands: of the eldest of the branches that share the moment. */
  'put-bookmark': Bookmark;
  /** What is gone, to put it back. */
  'remove-bookmark': Bookmark;
  'check-history': HistoryReport;
  trend: TrendFrame;
  assignment: { readonly name: string; readonly text: string; readonly event: EventNumber };
  goals: { readonly branch: number; readonly goals: readonly ReachedGoal[] };
  digest: { readonly digest: string; readonly event: EventNumber; readonly disksMatchStore: boolean };
  painted: null;
}

/** The clients' history, judged key by key. */
export interface HistoryReport {
  /** The moment of which it speaks: so many events. */
  readonly event: EventNumber;
  /** In all; of these without an answer, and answered stale (not judged: Q5). */
  readonly operations: number;
  readonly unknown: number;
  readonly stale: number;
  readonly keys: number;
  /** Operations of long ago that are not kept any more: judged is what came after them. */
  readonly forgotten: number;
  /** Keys whose history is too tangled to be judged. */
  readonly undecided: readonly string[];
  /** Null: linearizable, where nothing is undecided. */
  readonly window: HistoryWindow | null;
}

/** The smallest part of one key's history that no order explains. */
export interface HistoryWindow {
  readonly key: string;
  readonly says: string;
  readonly facts: readonly [string, string];
  readonly operations: readonly HistoryOperation[];
}

export interface HistoryOperation {
  readonly client: number;
  /** `c1#7`. */
  readonly command: string;
  /** `c1 sent x=4 at 1.200 and was answered version 3 at 31.004.` */
  readonly text: string;
  readonly operation: string;
  /** What it was answered: `1 (version 1)`; '' where it was not. */
  readonly told: string;
  readonly invoked: EventNumber;
  readonly invokedAt: Micros;
  /** Null: its outcome is unknown. */
  readonly answered: EventNumber | null;
  readonly answeredAt: Micros | null;
  /** Its answer fits no order. */
  readonly wrong: boolean;
}

/** What a branch brought, bin by bin of virtual time from 0; the last bin ends at its tip. */
export interface TrendFrame extends TrendSeen {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

export type ToWorker = { readonly id: number } & Request;

export interface BranchFrame {
  readonly id: number;
  readonly name: string;
  readonly parent: number | null;
  readonly forkEvent: EventNumber;
  readonly forkAt: Micros;
  readonly tipEvent: EventNumber;
  readonly tipAt: Micros;
  readonly current: boolean;
  /** What was done differently where it begins, in words: “Crash n1”, “Without “Crash n1””; '' where nobody acted there. */
  readonly did: string;
  /** How many acts of a person are its own. */
  readonly acts: number;
  /** It ends where a check does not hold, or where the engine halted. */
  readonly stops: 'violation' | 'halt' | null;
}

/** Two branches of a run side by side. */
export interface Comparison {
  /** The first event that is not the same; null: they are the same as far as both go. */
  readonly parts: EventNumber | null;
  readonly partsAt: Micros;
  /** Of the run that both have, after so many events: found equal by executing it on both. */
  readonly common: { readonly events: EventNumber; readonly digest: string; readonly last: readonly DescribedEvent[] };
  readonly sides: readonly [ComparedSide, ComparedSide];
  /** The first slot in which other things are chosen, and what; null: none. */
  readonly slot: { readonly slot: Slot; readonly chosen: readonly [string, string] } | null;
  /** Where the shorter of them ends. */
  readonly until: Micros;
}

export interface ComparedSide {
  readonly branch: number;
  readonly name: string;
  /** What was done in it from there on: the first few, and how many in all. */
  readonly acts: readonly { readonly event: EventNumber; readonly at: Micros; readonly text: string }[];
  readonly actCount: number;
  /** From there on; between two that do not follow one another everything is as on the other side. */
  readonly events: readonly DescribedEvent[];
  /** Acts aside, the first event that the other side has not. Null: none, as far as both go. */
  readonly differs: EventNumber | null;
  readonly end: Outcome;
  /** When the shorter of them ends. */
  readonly meanwhile: Outcome;
}

/** What has come of a run up to a moment. */
export interface Outcome {
  readonly event: EventNumber;
  readonly at: Micros;
  readonly leader: { readonly node: NodeId; readonly ballot: string } | null;
  /** Slots in which something is chosen, whoever knows it. */
  readonly chosen: number;
  readonly acknowledged: number;
  readonly elections: number;
  readonly messages: number;
  readonly nodes: readonly OutcomeNode[];
  /** `I1: …`, or ''. */
  readonly violation: string;
}

export interface OutcomeNode {
  readonly node: NodeId;
  readonly status: NodeStatus;
  /** `3.n1`, or ''. */
  readonly promised: string;
  readonly applied: Slot;
  /** Of state and sessions after it. */
  readonly digest: string;
}

/** A bookmark, with the virtual time of its moment. */
export interface BookmarkFrame extends Bookmark {
  readonly at: Micros;
}

/** A stretch of the timeline under one leader. */
export interface LeaderSpan {
  readonly from: Micros;
  /** Null: it goes on. */
  readonly to: Micros | null;
  readonly node: NodeId;
  readonly ballot: string;
}

/** What the page needs to know of the run as a whole. Sent when it changed. */
export interface RunFrame {
  /** Its id among the runs that are kept. */
  readonly id: string;
  /** What this tab holds it by. */
  readonly token: string;
  readonly title: string;
  readonly author: string;
  readonly notes: string;
  /** Of all branches; by branch and event. */
  readonly bookmarks: readonly BookmarkFrame[];
  readonly session: string;
  readonly tipEvent: EventNumber;
  readonly tipAt: Micros;
  readonly branches: readonly BranchFrame[];
  readonly marks: readonly TimelineMark[];
  /** Marks left out because there are too many to send. */
  readonly marksOmitted: number;
  readonly leaderSpans: readonly LeaderSpan[];
  /** Times that took part in the marks are of the current branch. */
  readonly storage: StorageState;
  /** Opened elsewhere: everything can be looked at, nothing changed. */
  readonly readOnly: boolean;
  readonly canUndo: boolean;
  /** How many acts of a person the run has, on all its branches: what its script did is none. */
  readonly acts: number;
  /** The engine stopped on a bug of its own: what it said. */
  readonly halted: string | null;
}

export type StorageState =
  | { readonly kind: 'indexeddb'; readonly commits: number; readonly rows: number }
  | { readonly kind: 'memory'; readonly why: string };

/** Something the person should know: stays until dismissed unless it says otherwise. */
export interface Notice {
  readonly id: string;
  readonly tone: 'info' | 'warning' | 'error';
  readonly title: string;
  readonly text: string;
}

export type FromWorker =
  | { readonly type: 'reply'; readonly id: number; readonly ok: true; readonly value: Replies[keyof Replies] }
  | { readonly type: 'reply'; readonly id: number; readonly ok: false; readonly error: string }
  /** `shownAt`: the playhead's virtual time now; it advances at `speed` until the frame's `nextAt` while `playing`. */
  | {
      readonly type: 'frame';
      readonly frame: Frame;
      readonly shownAt: Micros;
      readonly playing: boolean;
      readonly speed: number;
      readonly live: boolean;
    }
  /** `engine`: the version of the engine that executes it. */
  | { readonly type: 'run'; readonly run: RunFrame; readonly engine?: number }
  /** A file is executed again before it is shown; null: no more. */
  | { readonly type: 'opening'; readonly progress: OpeningProgress | null }
  /** A comparison that takes long: events looked at, of at most so many. */
  | { readonly type: 'comparing'; readonly done: number; readonly total: number }
  | { readonly type: 'notice'; readonly notice: Notice }
  /** Another tab has gone on with the run: nothing here is stored any more. */
  | { readonly type: 'taken' };
