// Loads the sandbox on demand, so that runs without rule code do not download it.
import { hasRuleCode } from '../../core/syntax/has-rule-code.ts';
import { isUserFacingError, UserFacingError } from '../host/rejected-error.ts';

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

/** Loads the sandbox if `data` has a configuration or a text with rule code, at any depth. */
export async function loadSandboxIfNeeded(data: unknown): Promise<void> {
  if (containsRuleCode(data)) await loadRuleSandbox();
}

function containsRuleCode(data: unknown): boolean {
  if (typeof data === 'string') return hasRuleCode(data);
  if (typeof data !== 'object' || data === null || ArrayBuffer.isView(data)) return false;
  return ('api' in data && 'source' in data) || Object.values(data).some(containsRuleCode);
}
