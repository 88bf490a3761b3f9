// Axis scales and label placement for small charts.
import { scaleLinear, scaleLog, scalePoint, type ScaleLinear } from 'd3-scale';

/** Chart size and margins, in pixels. */
export interface ChartDimensions {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

export interface ChartYAxis {
  readonly y: ScaleLinear<number, number>;
  readonly ticks: readonly number[];
  /** Larger values are clamped to the top of the chart and labeled. Null if no value is clamped. */
  readonly cap: number | null;
}

const TICKS = 3;

/** Builds a y axis from zero to a round number above all values, or to `cap` if some values exceed it. */
export function makeYAxis(values: readonly (number | null)[], { height, top, bottom }: ChartDimensions, cap = Infinity): ChartYAxis {
  const largest = Math.max(0, ...values.filter((v) => v !== null));
  const y = scaleLinear([0, largest === 0 ? 1 : Math.min(largest, cap)], [height - bottom, top]).nice(TICKS);
  return { y, ticks: y.ticks(TICKS), cap: largest > cap ? y.domain()[1]! : null };
}

export interface ChartXAxis {
  readonly x: (value: number | string) => number;
  /** Values whose labels fit without overlapping. */
  readonly labels: readonly (number | string)[];
  readonly kind: 'linear' | 'log' | 'names';
}

/** Minimum max/min ratio at which the axis becomes logarithmic. */
const LOG_FROM_RATIO = 8;

/** Builds an x axis for the values of a parameter sweep. `labelWidth` returns a label's width in pixels. */
export function makeSweepXAxis(
  values: readonly (number | string)[],
  frame: ChartDimensions,
  labelWidth: (value: number | string) => number,
): ChartXAxis {
  const ends: [number, number] = [frame.left, frame.width - frame.right];
  const distinct = [...new Set(values)];
  const numbers = distinct.filter((v) => typeof v === 'number').sort((a, b) => a - b);
  if (numbers.length < distinct.length) {
    const point = scalePoint(distinct.map(String), ends).padding(0.5);
    return { x: (v) => point(String(v)) ?? ends[0], labels: distinct, kind: 'names' };
  }
  const [min, max] = [numbers[0] ?? 0, numbers.at(-1) ?? 1];
  const log = min > 0 && max / min >= LOG_FROM_RATIO;
  const scale = min === max ? () => (ends[0] + ends[1]) / 2 : log ? scaleLog([min, max], ends) : scaleLinear([min, max], ends);
  const x = (v: number | string): number => scale(v as number);
  return { x, labels: pickLabels(numbers, x, labelWidth), kind: log ? 'log' : 'linear' };
}

/** Selects both end labels and as many in between as fit without overlapping. */
function pickLabels(numbers: readonly number[], x: ChartXAxis['x'], labelWidth: (value: number) => number): readonly number[] {
  const last = numbers.at(-1);
  const picked: number[] = [];
  for (const n of numbers) {
    const before = picked.at(-1);
    const clearsPrevious = before === undefined || x(n) - x(before) >= (labelWidth(n) + labelWidth(before)) / 2;
    const clearsLast = n === last || last === undefined || x(last) - x(n) >= (labelWidth(n) + labelWidth(last)) / 2;
    if (n === last && !clearsPrevious) picked.pop();
    if (n === last || (clearsPrevious && clearsLast)) picked.push(n);
  }
  return picked;
}

/** Returns the value whose position is closest to `position`. */
export function findNearestValue<T>(values: readonly T[], positionOf: (value: T) => number, position: number): T | null {
  let best: T | null = null;
  for (const v of values) if (best === null || Math.abs(positionOf(v) - position) < Math.abs(positionOf(best) - position)) best = v;
  return best;
}
