// Latest state reported by the engine worker. Animations at 60 Hz read `frame-source.ts` instead.
import { create } from 'zustand';
import type { ACTION_GROUPS } from '../../../core/scenario/allowed-actions.ts';
import type { ConfigFieldName } from '../../../core/sim/types.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { Notice, RunLoadProgress, RunViewModel } from '../../../runtime/host/protocol.ts';

export interface RunOpeningStatus extends RunLoadProgress {
  /** Estimated time remaining, or null if not known yet. */
  readonly leftMillis: number | null;
}

export interface NoticeAction {
  readonly label: string;
  readonly run: () => void;
}

/** A notice with an optional action button. A notice with an action stays until dismissed. */
export interface PageNotice extends Omit<Notice, 'tone'> {
  /** Defaults to `info`. */
  readonly tone?: Notice['tone'];
  readonly action?: NoticeAction | undefined;
  readonly otherActions?: readonly NoticeAction[];
  /** Shows a progress bar, which is indeterminate while `total` is 0. The notice then neither expires nor ends with the run. */
  readonly progress?: { readonly done: number; readonly total: number };
  /** Moves the notice into an open dialog, which would otherwise cover it. See `keepOutOfDialogs` for later dialogs. */
  readonly showsInDialog?: boolean;
}

/** What a control needs to be usable: an assignment's group of actions, a setting, or only a run that is not read-only. */
type Permission = keyof typeof ACTION_GROUPS | ConfigFieldName | 'editing';
export type Permissions = Permission | readonly Permission[];

export interface RunState {
  /** View of the simulation at the playhead. Null until the engine sends its first update, unless `isFrameRecorded`. */
  readonly frame: Frame | null;
  readonly run: RunViewModel | null;
  readonly playing: boolean;
  /** Playback speed in virtual seconds per real second. 0.05 is 1/20 of real time. */
  readonly speed: number;
  /** The multiplier of the automatic speed, or null if the run plays at `speed`. */
  readonly tempo: number | null;
  /** Achieved speed if this machine cannot reach `speed`, otherwise null. */
  readonly trueSpeed: number | null;
  /** True if the playhead is at the tip of the branch, where playing generates new events. */
  readonly live: boolean;
  readonly notices: readonly PageNotice[];
  /** Null unless a run is being opened. */
  readonly opening: RunOpeningStatus | null;
  /** Number of unfinished requests to open another run. While it is above 0, the stores may describe either run. */
  readonly pendingOpens: number;
  /** Set while a lecture goes to another run. The displayed frame keeps the captions and questions of its own run until then. */
  readonly held?: Pick<RunState, 'run' | 'frame'> | undefined;
  /** 'lost': the worker crashed and is restarting. 'stopped': the worker crashed too often or could not start. */
  readonly engine: 'starting' | 'ready' | 'lost' | 'stopped';
  /** Reason that the engine is lost or stopped. */
  readonly engineError: string;
  /** What the assignment at the playhead does not allow, with the reasons. */
  readonly locks?: Readonly<Partial<Record<Permission, string>>>;
  /** The way back to the run from which “Break this line” derived the run with the ID `of`. */
  readonly original?: { readonly of: string; readonly open: () => void } | undefined;
}

/** Slow enough that the user can follow a message across the cluster diagram. */
export const DEFAULT_PLAYBACK_SPEED = 0.05;

export const useRunState = create<RunState>()(() => ({
  frame: null,
  run: null,
  playing: false,
  speed: DEFAULT_PLAYBACK_SPEED,
  tempo: null,
  trueSpeed: null,
  live: true,
  notices: [],
  opening: null,
  pendingOpens: 0,
  engine: 'starting',
  engineError: '',
}));

/** Whether the page shows the frame that the build has recorded, because the engine is still loading. No run is open then. */
export const isFrameRecorded = ({ frame, run }: Pick<RunState, 'frame' | 'run'>): boolean => frame !== null && run === null;

/** Returns the run to which the displayed frame belongs. */
export const selectDisplayedRun = ({ run, frame, held }: Pick<RunState, 'run' | 'frame' | 'held'>): RunViewModel | null =>
  held?.frame === frame ? held.run : run;

/** Whether the run is read-only because its events differ on the current engine. `run.readOnly` is about other tabs. */
export const isOldRun = ({ run }: Pick<RunState, 'run'>): boolean => run?.oldEngine !== undefined;

export const currentBranchKey = (run: Pick<RunViewModel, 'session' | 'branches'> | null): string =>
  run === null ? '' : `${run.session} ${run.branches.find((b) => b.current)?.id ?? ''}`;

/** Returns the way back, if “Break this line” derived the open run from another one. */
export const selectOriginalRun = ({ original, run }: RunState): RunState['original'] => (original?.of === run?.id ? original : undefined);
