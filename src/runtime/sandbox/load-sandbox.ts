// Loads the sandbox on demand, so that runs without rule code do not download it.
import { hasRuleCode } from '../../core/syntax/has-rule-code.ts';
import { isUserFacingError, UserFacingError } from '../host/rejected-error.ts';
import type { WorldConfig } from '../../core/sim/types.ts';

let loading: Promise<void> | null = null;

/** Await this before compiling rule code or creating a world that has it. Rejects with a message for the user. */
export const loadRuleSandbox = (): Promise<void> => (loading ??= importAndStart());

async function importAndStart(): Promise<void> {
  try {
    const { startSandbox } = await import('./start-sandbox.ts');
    await startSandbox();
  } catch (cause) {
    loading = null;
    const message = 'The sandbox for rule code could not be loaded. Check the network connection, and that WebAssembly is allowed.';
    throw isUserFacingError(cause) ? cause : new UserFacingError(message, { cause });
  }
}

/** The text of a trace, scenario, challenge or lesson, or the configuration of a run. */
export type RunSource = string | WorldConfig;

/** Loads the sandbox if one of the sources has rule code. */
export async function loadSandboxIfNeeded(sources: RunSource | readonly RunSource[]): Promise<void> {
  const needsSandbox = (source: RunSource): boolean => (typeof source === 'string' ? hasRuleCode(source) : source.rules !== undefined);
  if ([sources].flat().some(needsSandbox)) await loadRuleSandbox();
}
