// Fetches the steps of a recovery from the engine, one page at a time. Refetches when the branch changes, because event numbers are per
// branch.
import { engine } from '../../state/engine-client.ts';
import { useRunState } from '../../state/run-state.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';
import { useLatestReply } from './use-reply.ts';

const RECOVERY_PAGE_SIZE = 100;

export interface RecoveryPageState {
  readonly page: (EngineReplies['recovery'] & { readonly from: number }) | null;
  readonly error: string;
}

/** Loads the page of recovery steps that contains `step`. The previous page is kept until the new page arrives. */
export function useRecoverySteps(node: number, event: number, step: number): RecoveryPageState {
  const branch = useRunState((s) => s.run?.branches.find((b) => b.current)?.id ?? 0);
  const from = Math.floor(step / RECOVERY_PAGE_SIZE) * RECOVERY_PAGE_SIZE;
  const { reply, error } = useLatestReply(`${node} ${event} ${from} ${branch}`, async () => ({
    ...(await engine.request('recovery', { node, event, from, count: RECOVERY_PAGE_SIZE })),
    from,
  }));
  return { page: error === '' ? reply : null, error };
}

/** Returns the index of the recovery step that a navigation key selects, or null for other keys. */
export function recoveryStepForKey(key: string, step: number, total: number): number | null {
  const moves: Readonly<Record<string, number>> = {
    ArrowDown: step + 1,
    ArrowRight: step + 1,
    ArrowUp: step - 1,
    ArrowLeft: step - 1,
    PageDown: step + 10,
    PageUp: step - 10,
    Home: 0,
    End: total - 1,
  };
  const to = moves[key];
  return to === undefined ? null : Math.max(0, Math.min(total - 1, to));
}
