import type { WorldConfig } from '../../sim/types.ts';

const MIN_CLOSED_LOOP_CLIENTS = 6;
const MIN_OPEN_LOOP_PER_SECOND = 20;

/** Whether the clients are the subject of the run, and not only its background. The board then zooms out. */
export const isHeavyLoad = ({ oneValue, load, clients, openPerSecond }: WorldConfig): boolean =>
  !oneValue && (load === 'open' ? clients * openPerSecond >= MIN_OPEN_LOOP_PER_SECOND : clients >= MIN_CLOSED_LOOP_CLIENTS);
