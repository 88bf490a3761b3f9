import type { AnyWorld } from '../../../core/sim/world.ts';
import { explorerAdapterFor } from '../../../core/search/protocol-adapter.ts';

/** Returns the reason why the state cannot be explored, or null if it can. */
export const explainUnexplorable = (world: AnyWorld): string | null => explorerAdapterFor(world).explainUnexplorable?.(world) ?? null;
