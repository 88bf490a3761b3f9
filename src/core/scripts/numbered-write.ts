import type { Operation } from '../../consensus/index.ts';

const KEYS = ['x', 'y', 'z'];

/** Returns x=1, y=2, z=3, x=4 and so on. Three keys keep the applied state short enough for the board. */
export const numberedWrite = (number: number): Operation => ({ op: 'put', key: KEYS[(number - 1) % KEYS.length]!, value: String(number) });
