// Runs the same benchmark cases as in Node inside a browser worker, and posts the results back.
import { exploring, perEvent, seeking, type Measure } from './bench-sections.ts';

const scope = globalThis as unknown as {
  onmessage: ((event: { readonly data: Measure }) => void) | null;
  postMessage(message: unknown): void;
};

scope.onmessage = ({ data }) => scope.postMessage([...perEvent(data), ...seeking(data), ...exploring(data)]);
