// Text, status and progress values of a node card. core/view/drawing/card-shapes.ts draws them.
import type { Micros } from '../../base/units.ts';
import { messageTypesWithRole, protocolUiTextsOf } from '../../protocols/catalog.ts';
import { elapsedFraction } from './flight-motion.ts';
import type { DiskViewModel, MessageShape, HeldMessageViewModel, NodeViewModel } from './frame.ts';

type StatusTone = 'plain' | 'strong' | 'warn' | 'bad';

/** Returns the role or status label shown next to the node's name. */
export function nodeRoleLabel(n: NodeViewModel): string {
  if (n.status === 'crashed') return 'crashed';
  if (n.status === 'damaged') return n.disk.full === true ? 'disk full' : 'damaged';
  if (n.role === 'follower' && n.unaware === true) return 'removed';
  if (n.role === 'follower' && n.membership !== undefined && n.membership !== 'member') return n.membership;
  return n.witness === true ? 'witness' : n.role;
}

/** Returns the status line at the bottom of a card: the disk state, unless the node has a more important status. */
export function nodeStatusLine(n: NodeViewModel, cutOff: boolean, brief: boolean): readonly [string, StatusTone] {
  const pending = n.disk.written - n.disk.synced;
  if (n.status === 'crashed') {
    // A compact card has no room for "crashed" in its header, so the status line shows it.
    if (n.disk.lost === 0) return brief ? ['crashed', 'bad'] : ['no data lost', 'plain'];
    return [brief ? `crashed, lost ${n.disk.lost}` : `lost ${n.disk.lost} unsynced`, 'bad'];
  }
  if (n.status === 'damaged') return ['stopped', 'bad'];
  if (n.role === 'candidate' && n.promises !== null)
    return [`${n.promises.from.length} of ${n.promises.needed} ${protocolUiTextsOf(n).promises}`, 'strong'];
  if (cutOff) return ['isolated', 'bad'];
  if (n.disk.sync !== null) return [`syncing ${n.disk.sync.covers - n.disk.synced}`, 'warn'];
  return pending > 0 ? [`${pending} unsynced`, 'plain'] : ['synced', 'plain'];
}

/** Whether the status line should also show the node's applied index. */
export const showsAppliedIndex = (n: NodeViewModel, tone: StatusTone, brief: boolean): boolean =>
  n.witness !== true && n.status !== 'crashed' && n.status !== 'damaged' && tone !== 'strong' && (!brief || tone === 'plain');

/** Rules A4, W1: only members can start an election, and witnesses (voters without a state machine) cannot. */
export const canStartElection = ({ membership = 'member', witness }: Pick<NodeViewModel, 'membership' | 'witness'>): boolean =>
  membership === 'member' && witness !== true;

export const isNodeIsolated = (n: NodeViewModel, nodes: number): boolean => nodes > 1 && n.cutTo.length === nodes - 1;

/** The disk usage bar on a node card shows up to this many of the latest synced records, plus all unsynced records. */
const MAX_SYNCED_ROWS_SHOWN = 16;
const MIN_BAR_ROWS = 20;

export function diskBarSegments({ synced, written, sync }: DiskViewModel): Readonly<Record<'solid' | 'written' | 'covered', number>> {
  const solid = Math.min(synced, MAX_SYNCED_ROWS_SHOWN);
  const rows = Math.max(MIN_BAR_ROWS, solid + written - synced);
  return { solid: solid / rows, written: (written - synced) / rows, covered: sync === null ? 0 : (sync.covers - synced) / rows };
}

/** Returns the elapsed fraction of the node's current disk sync. */
export const syncProgress = ({ disk: { sync } }: NodeViewModel, t: Micros): number =>
  sync === null ? 0 : elapsedFraction(sync.began, sync.dueAt, t);

export const timeoutRemaining = ({ timeout }: NodeViewModel, t: Micros): number =>
  timeout === null ? 0 : 1 - elapsedFraction(timeout.setAt, timeout.dueAt, t);

/** Remaining fraction below which an election timeout is emphasized. */
export const TIMEOUT_WARNING_FRACTION = 0.28;

/** Returns the progress of checkpoint serialization, from 0 to 1. Stays at 1 while the checkpoint waits for a disk sync. */
export function checkpointProgress(n: NodeViewModel, t: Micros): number {
  const taking = n.checkpoint?.taking ?? null;
  return taking === null || taking.until === null ? 1 : elapsedFraction(taking.setAt, taking.until, t);
}

const MAX_LABEL_LENGTH = 13;

export function formatMessagesAwaitingSync(held: readonly HeldMessageViewModel[], count: number, verbose: boolean): string {
  const first = held[0]?.label ?? '';
  const same = held.every((h) => h.label === first) && held.length === count;
  if (verbose && same && first.length <= MAX_LABEL_LENGTH) return count === 1 ? first : `${count} × ${first.split(' ')[0]}`;
  return verbose ? `${count} held` : String(count);
}

const ELECTION_TYPES = new Set<string>([...messageTypesWithRole('electionRequest'), ...messageTypesWithRole('electionReply')]);
const REQUEST_TYPES = new Set<string>([...messageTypesWithRole('electionRequest'), ...messageTypesWithRole('replicate')]);
export const isHeldRequest = (h: HeldMessageViewModel): boolean => REQUEST_TYPES.has(h.type);
export const heldMessageShape = (h: HeldMessageViewModel): MessageShape => (ELECTION_TYPES.has(h.type) ? 'phase1' : 'phase2');
