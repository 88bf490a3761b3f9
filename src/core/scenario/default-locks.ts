// What a new assignment locks until the teacher says otherwise, in the editor and in a challenge. An assignment inside a run never gets
// these defaults: it has them written out, and its absent lines mean what `listAllowedWords` says and that solvers are allowed.
import type { ActionGroup } from '../sim/input-kinds.ts';

export const DEFAULT_ALLOWED: readonly ActionGroup[] = ['commands', 'elections', 'crashes', 'partitions', 'messages'];

export const DEFAULT_ALLOWS_SOLVERS = false;
