// Messages between the page and the engine worker. Every request gets exactly one reply with its ID, carrying a value or an error. The page
// imports only the types in this file from the worker. The requests are declared in check-request.ts.
import type { ComparedRun, Pair } from '../../core/compare/comparison.ts';
import type { EventNumber, Micros, NodeId } from '../../base/units.ts';
import type { Bookmark, LectureContent, LectureEnd } from '../../core/history/run-annotations.ts';
import type { Repair } from '../../core/scripts/user-faults.ts';
import type { ScriptPreparation } from '../../core/scripts/plan-script.ts';
import type { TrendSeries } from '../../core/metrics/trend.ts';
import type { GoalProgress } from '../../core/scenario/goal-tracker.ts';
import type { DescribedEvent, TimelineMarker } from '../../core/narration/described-event.ts';
import type { WhyAnswer } from '../../core/steps/why/answer-why.ts';
import type { MessageViewModel, Frame } from '../../core/view/frame.ts';
import type { SpaceTimeData } from '../../core/view/space-time/model.ts';
import type { EngineRequest } from './check-request.ts';
import type { StepMarker } from '../../core/view/board/board-frame.ts';
import type { SharedExtent, SharedSteps } from '../../core/view/board/shared-steps.ts';
import type { Motion } from '../../core/view/board/motion.ts';
import type { CheckedClientHistory } from '../../core/history/client-log.ts';
import type { NonLinearizableWindow } from '../../core/checks/linearizability/check.ts';
import type { ClientOperation } from '../../core/checks/linearizability/client-history.ts';
import type { BookmarkWithTime } from '../../core/history/annotation-store.ts';
import type { RestoreProgress } from '../../core/history/restore.ts';
import type { RuleFailure } from '../../consensus/rule-code.ts';
import type { FileIdentity } from './runs/file-identity.ts';
import type { RunSubject, StoryId } from '../../core/sim/story-id.ts';
import type { HomeworkAssignment } from '../../core/scenario/assignment.ts';
import type { WorkFingerprint } from '../../core/documents/work.ts';

export type { EngineRequest };
type RequestFields<Type extends EngineRequest['type']> = Omit<Extract<EngineRequest, { type: Type }>, 'type'>;

export type StepGranularity = RequestFields<'step'>['unit'];
export type EventFilter = RequestFields<'find-events'>['filter'];
export type FallbackRun = RequestFields<'start'>['fallback'];
export type CompiledStory = NonNullable<FallbackRun['compiled']>;
/** Specifies which run to open and how to coordinate with other tabs. */
export type RunStartOptions = Omit<RequestFields<'start'>, 'fallback'>;
export type LastViewedPosition = NonNullable<RunStartOptions['shown']>;

/** Reply value for each request type. It is null unless `ReplyValues` lists the request. */
export type EngineReplies = { [Type in EngineRequest['type']]: Type extends keyof ReplyValues ? ReplyValues[Type] : null };

interface ReplyValues {
  /** `note` is a message explaining why the trace was only partly replayed or verified; otherwise null. */
  'open-trace': { readonly note: string | null };
  /** `says` is a message describing how the run differs on the current engine. */
  'move-run': { readonly says: string };
  runs: readonly StoredRunSummary[];
  'identify-file': FileIdentity;
  /** Null if the run cannot be read. */
  'identify-work': { readonly session: string; readonly work: WorkFingerprint; readonly student: string | undefined } | null;
  'reserve-run': string;
  /** The ID of the new run. */
  'duplicate-run': string;
  /** The IDs of the deleted runs. */
  'evict-runs': readonly string[];
  /** `position` is where the run should reopen. */
  'rewrite-run': { readonly isRewritten: boolean; readonly position: LastViewedPosition | null };
  'store-trace': Pick<StoredRunSummary, 'id'> & ReplyValues['open-trace'];
  'save-run': ReplyValues['save'];
  'shared-run': ReplyValues['save'];
  save: { readonly name: string; readonly text: string };
  link: { readonly text: string; readonly event: EventNumber };
  /** The timeline position before a `step` request, so that a seek can return to it. */
  step: { readonly event: EventNumber; readonly at: Micros };
  'shared-extent': SharedExtent;
  'shared-steps': SharedSteps;
  /** `event` is the displayed event, or null if the shared branch is not the current one. */
  'shared-trace': {
    readonly title: string;
    readonly name: string;
    readonly text: string;
    readonly event: EventNumber | null;
    readonly extent: SharedExtent;
  };
  'frame-at': Frame;
  'steps-between': readonly StepMarker[];
  /** `moved` is false if there is no such step. `chapter` is set if Next has tried to start the story's next chapter. */
  'show-step': { readonly moved: boolean; readonly chapter?: ReplyValues['run-script'] };
  /** If `unapproved` is set, nothing has happened, because these repairs need the user's consent. */
  'run-script': ReplyValues['input'] & { readonly preparation?: ScriptPreparation | undefined; readonly unapproved?: Repair[] };
  'continue-story': ReplyValues['run-script'];
  /** Null if a trial says nothing about a real write, as under load. */
  'write-time': WriteTimeReport | null;
  'run-until': { readonly reached: boolean; readonly event: EventNumber };
  /** `warnings` names the parts of the condition that can never hold in this run. */
  holds: { readonly holds: boolean; readonly warnings: readonly string[] };
  /**
   * `forked` is the ID of the new branch, if the action forked. `keptBranch` is that of the old one, if it is worth a notice. `wentBack` is
   * set if the action applied before the displayed event.
   */
  input: { readonly forked: number | null; readonly keptBranch?: number | undefined; readonly wentBack?: boolean };
  events: readonly DescribedEvent[];
  'find-events': { readonly events: readonly DescribedEvent[]; readonly searchedBackTo: EventNumber; readonly done: boolean };
  why: WhyAnswer;
  /** `row` is null if the disk has no such record at the displayed event. */
  'stored-record': { readonly row: StoredRecord | null };
  'stored-rows': {
    readonly kind: 'memory' | 'indexeddb';
    readonly total: number;
    readonly rows: readonly { readonly lsn: number; readonly text: string; readonly sum: string; readonly synced: boolean }[];
  };
  'space-time': (SpaceTimeData & { readonly branch: number }) | null;
  'past-flight': {
    readonly flight: MessageViewModel;
    /** When the message was delivered or lost. Null if it is still in flight. */
    readonly ended: { readonly event: EventNumber; readonly at: Micros; readonly lost: boolean } | null;
  };
  'remove-branch': { readonly removed: number };
  'compared-branches': Pair<ComparedRun>;
  'add-branch': { readonly branch: number };
  /** Description of the undone action, or null if there was nothing to undo. */
  undo: { readonly undone: string | null };
  /** The bookmark as stored, attached to the oldest branch that contains the event. */
  'put-bookmark': Bookmark;
  /** The removed bookmark, so that it can be restored. */
  'remove-bookmark': Bookmark;
  'check-history': LinearizabilityReport;
  trend: TrendViewModel;
  assignment: { readonly name: string; readonly text: string; readonly event: EventNumber };
  goals: { readonly branch: number; readonly goals: readonly GoalProgress[] };
  digest: { readonly digest: string; readonly event: EventNumber; readonly disksMatchStore: boolean };
}

/** The result of a trial write. With `needsElection`, a real write would first wait for a leader. */
export type WriteTimeReport =
  | { readonly outcome: 'timed'; readonly micros: Micros; readonly needsElection: boolean }
  | { readonly outcome: 'no-reply' };

/** Summary of a stored run, available without opening it. The run list stores these fields. */
export interface StoredRunSummary {
  /** Name of the run's store in browser storage. */
  readonly id: string;
  readonly title: string;
  /** Times when the run was created and last opened, in ms since the Unix epoch. */
  readonly begun: number;
  readonly used: number;
  readonly events: EventNumber;
  readonly at: Micros;
  /** Approximate size in browser storage. */
  readonly bytes: number;
  /** Whether the run has anybody's work beyond its scenario. `false` may be stale, so recheck the run before evicting it. */
  readonly touched: boolean;
  /** It is as stale as `touched`. Entries that releases up to 0.6.0 wrote lack this field and the next. */
  readonly work?: WorkFingerprint | undefined;
  readonly hasPrivateNotes?: boolean;
  /** True unless the run is an unchanged built-in scenario. Custom runs are never evicted. */
  readonly custom?: boolean;
  /** Set if the run has an assignment. `student` is the name or the ID that the student has entered, or '', and `variant` that ID. */
  readonly attempt?: { readonly student: string; readonly variant?: string | undefined } | undefined;
}

/** Result of checking the client history up to `event`. It is linearizable if `window` is null and `undecided` is empty. */
export interface LinearizabilityReport extends Omit<CheckedClientHistory, 'window'> {
  readonly event: EventNumber;
  readonly window: NonlinearizableWindow | null;
}

/** The smallest part of one key's history that cannot be linearized. */
export interface NonlinearizableWindow extends Pick<NonLinearizableWindow, 'key' | 'says' | 'facts'> {
  readonly operations: readonly HistoryOperation[];
}

export interface HistoryOperation extends Pick<ClientOperation, 'client' | 'invoked' | 'invokedAt' | 'answered' | 'answeredAt'> {
  /** Command name, such as `c1#7`. */
  readonly command: string;
  /** Description, such as `c1 sent x=4 at 1.200 and was answered version 3 at 31.004.` */
  readonly text: string;
  readonly operation: string;
  /** The result that the client received, such as `1 (version 1)`, or '' if there was none. */
  readonly told: string;
  /** True if no linearization explains this operation's result. */
  readonly wrong: boolean;
}

/** A branch's metrics in bins of virtual time, from 0 to its tip. */
export interface TrendViewModel extends TrendSeries {
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

export type EngineRequestMessage = { readonly id: number } & EngineRequest;

export interface BranchViewModel {
  readonly id: number;
  readonly name: string;
  readonly parent: number | null;
  readonly forkEvent: EventNumber;
  readonly forkAt: Micros;
  readonly tipEvent: EventNumber;
  readonly tipAt: Micros;
  readonly current: boolean;
  /** How the branch differs from its parent at the fork, such as "Crash n1". '' if there was no action there. */
  readonly did: string;
  /** Number of user actions made on this branch. */
  readonly acts: number;
  /** Set if the branch ends in an invariant violation or an engine halt. */
  readonly stops: 'violation' | 'halt' | null;
}

export interface BookmarkViewModel extends BookmarkWithTime {
  /** Set if `text` holds an assignment instead of a private note. */
  readonly assignment?: HomeworkAssignment;
}
export type RunLoadProgress = RestoreProgress;

/** A time range during which one node is leader. */
export interface LeaderSpan {
  readonly from: Micros;
  /** Null if the node is still leader. */
  readonly to: Micros | null;
  readonly node: NodeId;
  readonly ballot: string;
}

/** Run-level state for the page. Sent whenever it changes. */
export interface RunViewModel {
  /** The run's ID in the list of stored runs. */
  readonly id: string;
  /** This tab's ownership token for the run. */
  readonly token: string;
  readonly title: string;
  readonly author: string;
  readonly notes: string;
  /** In the syntax of `parseNotation`. */
  readonly notation?: string;
  /** The student ID, if the run is a variant of an assignment. */
  readonly student?: string;
  readonly privateNotes?: string;
  readonly submittedCode?: string;
  readonly lecture?: LectureContent;
  readonly lectureEnd?: LectureEnd;
  /** Where the run's scenario opens. */
  readonly introduction?: { readonly event: EventNumber };
  /** The `try` lines of the run's scenario. Never empty. */
  readonly suggestions?: readonly string[];
  /** Bookmarks of all branches, sorted by branch and event. */
  readonly bookmarks: readonly BookmarkViewModel[];
  readonly session: string;
  readonly tipEvent: EventNumber;
  readonly tipAt: Micros;
  readonly branches: readonly BranchViewModel[];
  readonly marks: readonly TimelineMarker[];
  /** Number of timeline markers omitted because there are too many to send. */
  readonly marksOmitted: number;
  readonly leaderSpans: readonly LeaderSpan[];
  readonly storage: StorageState;
  /** True if another tab owns the run. */
  readonly readOnly: boolean;
  /** Set for an old run: the earlier engine that replays it. Its events cannot change, but its annotations can. */
  readonly oldEngine?: number;
  readonly canUndo: boolean;
  /** The branch that `restore-branches` restores. `isLatest` is false if the user has acted since its deletion. */
  readonly deletedBranch?: { readonly name: string; readonly isLatest: boolean };
  readonly storyId?: StoryId;
  readonly subject?: RunSubject;
  /** Whether scripts continue the run's story. */
  readonly isStory: boolean;
  /** Number of user actions on all branches, excluding scripted inputs. */
  readonly acts: number;
  readonly work: WorkFingerprint;
  /** Whether the run has anybody's work beyond its scenario. */
  readonly touched: boolean;
  /** The error message, if the engine halted on an internal bug or on `ruleFailure`. */
  readonly halted: string | null;
  readonly ruleFailure?: RuleFailure;
}

/** The stored form of a disk record. */
export interface StoredRecord {
  readonly text: string;
  readonly sum: string;
  /** Whether the row was read from IndexedDB. Otherwise it was encoded from the simulated disk. */
  readonly isInIndexedDb: boolean;
}

export type StorageState =
  | {
      readonly kind: 'indexeddb';
      readonly commits: number;
      readonly rows: number;
      /** How many disk rows were read when the run was reopened. Null unless all of them were compared with the replay, and matched. */
      readonly verifiedRowCount: number | null;
    }
  | { readonly kind: 'memory'; readonly why: string };

/** A message for the user. By default it stays visible until dismissed. */
export interface Notice {
  readonly id: string;
  readonly tone: 'info' | 'warning' | 'error';
  readonly title: string;
  readonly text: string;
}

export type EngineWorkerMessage =
  | { readonly type: 'reply'; readonly id: number; readonly ok: true; readonly value: EngineReplies[keyof EngineReplies] }
  | { readonly type: 'reply'; readonly id: number; readonly ok: false; readonly error: string }
  /** View data for the page. `shownAt` is the playhead's virtual time; while `playing`, it advances at `speed` to `frame.nextAt`. */
  | {
      readonly type: 'frame';
      readonly frame: Frame;
      /** Set in the first frame after a move to another step. */
      readonly motion?: Motion;
      readonly shownAt: Micros;
      readonly playing: boolean;
      readonly speed: number;
      /** Set at the automatic speed. The playhead then advances at `rate`, which holds only for this frame. */
      readonly automatic?: { readonly tempo: number; readonly rate: number };
      readonly live: boolean;
      /** Where the run should reopen. Absent if another tab owns the run. */
      readonly resumeAt?: { readonly run: string; readonly position: LastViewedPosition };
    }
  /**  With `precedesFrame`, the run's frame follows at once. */
  | { readonly type: 'run'; readonly run: RunViewModel; readonly precedesFrame?: boolean }
  /** Progress of replaying a run before it is displayed. Null when finished. */
  | { readonly type: 'opening'; readonly progress: RunLoadProgress | null }
  /** Progress of a long branch comparison. `total` is an upper bound. */
  | { readonly type: 'notice'; readonly notice: Notice }
  /** The worker's script has been downloaded. This is its first message. */
  | { readonly type: 'loaded' }
  /** The download of the worker's second stage, which starts once the first frame is painted, has ended. */
  | { readonly type: 'second-stage'; readonly isLoaded: boolean }
  /** Another tab has taken over the run, so this tab stores no further changes. */
  | { readonly type: 'taken' };

export type ShareScope = Extract<EngineRequest, { type: 'shared-trace' }>['scope'];
