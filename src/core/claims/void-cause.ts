/**
 * Why a recovery skips the entry of a synced record. If several causes apply, the first counts:
 *
 * - `replaced`: a later record has another vote in the same slot, or in Raft another entry at the same index.
 * - `deleted`: a later Raft entry has a lower index.
 * - `beyond-end`: a later snapshot says that the log ends before the entry.
 * - `covered`: a checkpoint replaces the entries up to that slot.
 */
export type VoidCause = 'replaced' | 'deleted' | 'beyond-end' | 'covered';
