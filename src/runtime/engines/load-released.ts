// Loads the node algorithms of engines 4 and 5. A page or worker must do so before it creates or restores a world of those engines.
import { usesReleasedAlgorithm } from '../../core/sim/engines.ts';
import { setReleasedAlgorithms } from '../../protocols/released-algorithms.ts';
import { UserFacingError } from '../host/rejected-error.ts';

export async function loadReleasedAlgorithms(): Promise<void> {
  setReleasedAlgorithms((await import('../../protocols/released/index.ts')).RELEASED_ALGORITHMS);
}

/** Loads nothing for the current engine. Rejects with a message for the user if the file cannot be loaded. */
export async function loadAlgorithmsOf(engine: number): Promise<void> {
  if (usesReleasedAlgorithm(engine))
    await loadReleasedAlgorithms().catch((cause: unknown) => {
      throw new UserFacingError(describeEngineLoadFailure(engine), { cause });
    });
}

export const describeEngineLoadFailure = (engine: number): string =>
  `Engine ${engine} could not be loaded. Check the network connection, or reload the page.`;
