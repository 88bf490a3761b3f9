import { currentNotation } from '../../base/index.ts';
import { type Operation, BARE_VALUE_KEY } from '../../consensus/index.ts';

const KEYS = ['x', 'y', 'z'];
const PLAIN_VALUES = ['add', 'cmp', 'ret', 'mov', 'jmp', 'sub', 'div', 'shl'];

/**
 * Returns x=1, y=2, z=3, x=4 and so on. Three keys keep the applied state short enough for the board. With plain values, returns add, cmp,
 * ret and so on, and then add2.
 */
export function numberedWrite(number: number): Extract<Operation, { op: 'put' }> {
  if (currentNotation().values !== 'plain') return { op: 'put', key: KEYS[(number - 1) % KEYS.length]!, value: String(number) };
  const round = Math.ceil(number / PLAIN_VALUES.length);
  return { op: 'put', key: BARE_VALUE_KEY, value: `${PLAIN_VALUES[(number - 1) % PLAIN_VALUES.length]!}${round === 1 ? '' : round}` };
}
