// SIGINT and SIGTERM end the process at once, whatever it computes. They are held back only while that would leave a file incomplete.
import { setImmediate } from 'node:timers/promises';

/** Thrown after a signal that was held back. Its `cause` is the signal. */
export class InterruptedError extends Error {
  override readonly name = 'Interrupted';
}

let isHolding = false;

/**
 * Holds signals back during `work`, and throws afterward if one has arrived. `work` can call its argument where it is safe to stop earlier.
 * A nested call never stops, so that the outer work is completed as a whole.
 */
export async function holdInterrupts(work: (stopIfInterrupted: () => Promise<void>) => Promise<void> | void): Promise<void> {
  if (isHolding) return work(() => Promise.resolve());
  let received: NodeJS.Signals | null = null;
  const onSignal = (signal: NodeJS.Signals): void => void (received = signal);
  const stopIfInterrupted = async (): Promise<void> => {
    // Signals are delivered when the event loop polls, which may not happen before the first turn ends.
    for (let turn = 0; turn < 2; turn++) await setImmediate();
    if (received !== null) throw new InterruptedError('Interrupted.', { cause: received });
  };
  isHolding = true;
  process.on('SIGINT', onSignal).on('SIGTERM', onSignal);
  try {
    await work(stopIfInterrupted);
    await stopIfInterrupted();
  } finally {
    process.off('SIGINT', onSignal).off('SIGTERM', onSignal);
    isHolding = false;
  }
}
