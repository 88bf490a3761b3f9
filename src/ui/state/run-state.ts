// What the worker last said, replaced whole. React reads it for structure and panels; what moves at 60 Hz reads `frame-source.ts` instead.
import { create } from 'zustand';
import type { Frame } from '../../core/view/frame.ts';
import type { Notice, OpeningProgress, RunFrame } from '../../runtime/host/protocol.ts';

/** How far a run is executed that is being opened. */
export interface Opening extends OpeningProgress {
  /** Null: not known yet. */
  readonly leftMillis: number | null;
}

/** A notice with something that can be done about it. It stays until dismissed. */
export interface PageNotice extends Notice {
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
}

export interface RunState {
  /** The moment shown. Null until the engine has said something. */
  readonly frame: Frame | null;
  readonly run: RunFrame | null;
  /** The engine that executes it; null: today’s, or not known yet. */
  readonly earlierEngine: number | null;
  readonly playing: boolean;
  /** Virtual seconds per second: 0.05 = 1/20. */
  readonly speed: number;
  /** What is reached of it where this machine is too slow; null: all of it. */
  readonly trueSpeed: number | null;
  /** At the tip of the branch, where playing makes new events; otherwise in the past. */
  readonly live: boolean;
  readonly notices: readonly PageNotice[];
  /** Null: none is. */
  readonly opening: Opening | null;
  /** 'lost': the worker died and is being started again. 'stopped': it died too often, or could not start. */
  readonly engine: 'starting' | 'ready' | 'lost' | 'stopped';
  /** Why it is lost or stopped. */
  readonly why: string;
}

/** A pace at which a message can be followed with the eye. */
export const STARTING_SPEED = 0.05;

/** More would bury the page; the oldest goes. */
const MAX_NOTICES = 6;

export const useRunState = create<RunState>()(() => ({
  frame: null,
  run: null,
  earlierEngine: null,
  playing: false,
  speed: STARTING_SPEED,
  trueSpeed: null,
  live: true,
  notices: [],
  opening: null,
  engine: 'starting',
  why: '',
}));

/** Shows a notice; one with the same id is replaced. */
export function showNotice(notice: PageNotice): void {
  useRunState.setState((said) => ({ notices: [...said.notices.filter((n) => n.id !== notice.id), notice].slice(-MAX_NOTICES) }));
}

export function dismissNotice(id: string): void {
  useRunState.setState((said) => ({ notices: said.notices.filter((n) => n.id !== id) }));
}

/** Reports an error that broke one part of the display. */
export function reportDisplayError(error: unknown): void {
  console.error(error);
  showNotice({
    id: 'display-error',
    tone: 'error',
    title: 'Part of the page could not be shown',
    text: `Your run is not affected. ${String(error)}`,
    action: { label: 'Reload the page', run: () => location.reload() },
  });
}
