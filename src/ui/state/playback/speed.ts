// The playback speed. It is automatic, which slows down near each step, or a fixed ratio of virtual to real time.
import { requestOrShowError } from '../controls/actions.ts';
import { engine } from '../engine/engine-client.ts';
import { DEFAULT_PLAYBACK_SPEED, useRunState, type RunState } from '../engine/run-state.ts';
import { coalesceCalls } from '../page/throttle.ts';
import { showsCaptions, useUiState } from '../ui-state.ts';
import { formatSpeed } from '../../kit/format.ts';
import { getPermissions } from '../page/permissions.ts';

export type SpeedChoice = Pick<RunState, 'speed' | 'tempo'>;

const MIN_SPEED = 0.01;
const MAX_SPEED = 100;

const PLAYBACK_SPEEDS = [MIN_SPEED, 0.02, 0.03, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, MAX_SPEED] as const;
const AUTOMATIC_SPEED: SpeedChoice = { speed: DEFAULT_PLAYBACK_SPEED, tempo: 1 };

const FIXED_CHOICES = PLAYBACK_SPEEDS.map((speed): SpeedChoice => ({ speed, tempo: null }));

/** The speeds of the menu and of the [ and ] keys. */
export const SPEED_CHOICES = [...[0.5, 1, 2, 4].map((tempo): SpeedChoice => ({ ...AUTOMATIC_SPEED, tempo })), ...FIXED_CHOICES];

function nearestSpeedIndex(speed: number): number {
  const distance = (i: number): number => Math.abs(Math.log(PLAYBACK_SPEEDS[i]! / speed));
  return PLAYBACK_SPEEDS.reduce((best, _, i) => (distance(i) < distance(best) ? i : best), 0);
}

export const nearestSpeedChoice = (state: RunState): SpeedChoice =>
  SPEED_CHOICES.find(({ tempo }) => tempo !== null && tempo === state.tempo) ?? FIXED_CHOICES[nearestSpeedIndex(state.speed)]!;

export const selectedSpeed = ({ speed, tempo }: SpeedChoice = useRunState.getState()): SpeedChoice => ({ speed, tempo });

export const formatSpeedChoice = ({ speed, tempo }: SpeedChoice): string =>
  tempo === null ? formatSpeed(speed) : tempo === 1 ? 'auto' : `auto ×${tempo}`;

const sendSpeed = coalesceCalls((choice: SpeedChoice) => engine.request('speed', choice));

/** The user's latest choice, until the engine reports it. Frames that were already on their way still have the old speed. */
let unconfirmedChoice: SpeedChoice | null = null;
engine.requestListeners.add((type) => {
  if (type === 'play') unconfirmedChoice = null;
});

/** Takes the speed that a frame reports, or null while paused, and returns the speed to show. */
export function reconcileSpeed(reported: SpeedChoice | null): SpeedChoice {
  if (reported === null || (reported.speed === unconfirmedChoice?.speed && reported.tempo === unconfirmedChoice.tempo))
    unconfirmedChoice = null;
  return unconfirmedChoice ?? reported ?? selectedSpeed();
}

export async function chooseSpeed(choice: SpeedChoice): Promise<void> {
  if (useRunState.getState().playing) unconfirmedChoice = choice;
  useRunState.setState(choice);
  await requestOrShowError('Could not change the speed', () => sendSpeed(choice));
}

/** Selects a fixed speed. */
export const setSpeed = (speed: number): Promise<void> =>
  chooseSpeed({ speed: Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed)), tempo: null });

/** Selects the next faster (1) or slower (-1) speed. */
export function changeSpeed(direction: 1 | -1): Promise<void> {
  const current = nearestSpeedChoice(useRunState.getState());
  return chooseSpeed(SPEED_CHOICES[SPEED_CHOICES.indexOf(current) + direction] ?? current);
}

/** Each view starts with its own speed: automatic where there are captions to read, and fixed in All panels. Another choice stays. */
export function watchDefaultSpeed(): void {
  if (showsCaptions(useUiState.getState())) useRunState.setState(AUTOMATIC_SPEED);
  useUiState.subscribe((now, before) => {
    const { speed, tempo, playing } = useRunState.getState();
    if (showsCaptions(now) === showsCaptions(before) || !getPermissions().controlsRun) return;
    if (speed !== DEFAULT_PLAYBACK_SPEED || (tempo ?? 1) !== 1) return;
    const choice = showsCaptions(now) ? AUTOMATIC_SPEED : { speed, tempo: null };
    if (playing) void chooseSpeed(choice);
    else useRunState.setState(choice);
  });
}
