// An immutable record in a node's on-disk log. Records carry the commit index, so chosen slots are persisted lazily without a separate
// write; they can be learned again if lost.
import type { Slot } from '../../base/units.ts';
import type { Ballot, Vote } from '../../consensus/ballot.ts';
import type { Checkpoint } from './checkpoint.ts';
import type { Entry } from '../../consensus/entry.ts';
import type { DiskIdentityRecord } from '../../consensus/node.ts';

export type DiskRecord =
  | DiskIdentityRecord
  /** The acceptor has promised `ballot`. */
  | { readonly type: 'promise'; readonly ballot: Ballot; readonly commitIndex: Slot }
  /** The acceptor has voted; this raises the promise to `ballot` as well. */
  | ({ readonly type: 'vote'; readonly slot: Slot; readonly commitIndex: Slot } & Vote)
  /** A chosen entry learned from a peer. It does not count as a vote and is written lazily. */
  | { readonly type: 'learned'; readonly slot: Slot; readonly entry: Entry; readonly commitIndex: Slot }
  /** Rules C2, C5: the state through `checkpoint.index`. Includes the promised ballot, so that truncation never lowers it. */
  | { readonly type: 'checkpoint'; readonly checkpoint: Checkpoint; readonly ballot: Ballot; readonly commitIndex: Slot };
