// Runs the same benchmark cases as in Node inside a browser worker, and posts the results back.
import '../../src/protocols/register/all.ts';
import { benchmarkModelChecker, benchmarkEventCost, benchmarkSeeks, type BenchParams } from './bench-sections.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: { readonly data: BenchParams }) => void) | null;
  postMessage(message: unknown): void;
};

scope.onmessage = ({ data }) => scope.postMessage([...benchmarkEventCost(data), ...benchmarkSeeks(data), ...benchmarkModelChecker(data)]);
