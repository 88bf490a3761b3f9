// What the board can say beside a node: its role and ballot, what it is doing, and its lasting properties. Two of these make its status line.
import { formatDuration, type NodeId } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { isStaleLeader } from '../describe-cluster.ts';
import { ballotColor } from '../drawing/colors.ts';
import type { NodeViewModel } from '../frame.ts';
import { isTermLabel } from '../labels.ts';
import { describeIsolation, nodeRoleLabel } from '../node-card.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { hasTimedOut } from './draw-node.ts';
import { compareBallots } from '../../../consensus/ballot.ts';
import { diskContentsOf, boardLogOf } from './log-content.ts';
import { findNodeHarm } from './shown-harms.ts';
import { runningReplayOf, withRestoredMemory } from './replay-state.ts';

/** The command of a button in the picture. */
export interface Repair {
  readonly command: 'restart' | 'heal';
  readonly node?: NodeId;
}

export interface NodeNote {
  /** From the most complete to the shortest. The first that fits is drawn. */
  readonly wordings: readonly string[];
  readonly color: string;
  /** `role` and `harm` are bold, and `repair` is underlined. Room is given in the order of `NOTE_KINDS`. */
  readonly kind: (typeof NOTE_KINDS)[number];
  /** A candidate's promises. */
  readonly dots?: { readonly filled: number; readonly count: number };
  readonly repair?: Repair;
}

export const NOTE_KINDS = ['role', 'repair', 'harm', 'promise', 'waiting', 'property', 'activity', 'state'] as const;

/** `isAlone` is set if no log is drawn. The notes then include the promise and the state, which the log's rows would show. */
export function listNodeNotes(scene: BoardScene, node: NodeViewModel, isAlone: boolean): NodeNote[] {
  return [
    ...describeRole(scene, node),
    ...describeHarm(scene, node),
    ...(isAlone ? describeRow(scene, withRestoredMemory(scene, node)) : describeForgottenPromise(scene, node)),
    ...describeActivity(scene, node),
    ...describeProperties(scene, node),
  ];
}

/** Returns no note if `text` is not a string, so that a condition can precede it. */
const noteIf = (kind: NodeNote['kind'], color: string, text: string | false | undefined | null, ...shorter: string[]): NodeNote[] =>
  typeof text === 'string' ? [{ kind, color, wordings: [text, ...shorter] }] : [];

export function describeDownNode({ colors: { bad, ink }, repairs }: BoardScene, node: NodeViewModel): NodeNote[] {
  const status: NodeNote = { kind: 'role', color: bad, wordings: [nodeRoleLabel(node)] };
  if (node.status !== 'crashed' || repairs?.canRestart !== true) return [{ ...status, wordings: [...status.wordings, 'down'] }];
  return [status, { kind: 'repair', color: ink, wordings: ['Restart'], repair: { command: 'restart', node: node.id } }];
}

function describeRole(scene: BoardScene, node: NodeViewModel): NodeNote[] {
  const { frame, colors: c, hidesBallots } = scene;
  const { role, ballot, promises } = node;
  if (isNodeDown(node)) return describeDownNode(scene, node);
  if (role === 'follower') return [];
  const note = {
    kind: 'role',
    color: ballotColor(c, ballot),
    ...(role === 'candidate' &&
      promises !== null && { dots: { filled: promises.from.length, count: promises.needed ?? promises.from.length } }),
  } as const;
  if (ballot === null || hidesBallots === true) return [{ ...note, wordings: [role] }];
  const named = `${role}, ${termsOf(frame.config).ballot.singular} ${isTermLabel(ballot.text) ? ballot.round : ballot.text}`;
  return [{ ...note, wordings: [...(role === 'leader' ? [named] : []), `${role} ${ballot.text}`, ballot.text] }];
}

function describeHarm(scene: BoardScene, node: NodeViewModel): NodeNote[] {
  const state = findNodeHarm(scene, 'diverged', node.id);
  if (state !== undefined) return noteIf('harm', state.isCorrect ? scene.colors.ink2 : scene.colors.bad, `has ${state.text}`, state.text);
  return noteIf('harm', scene.colors.bad, findNodeHarm(scene, 'two-leaders', node.id)?.text);
}

function describeRow({ frame, colors: c, hidesBallots, traffic }: BoardScene, node: NodeViewModel): NodeNote[] {
  const { promised, values, disk } = node;
  const notes: NodeNote[] = [];
  if (promised !== null && hidesBallots !== true && (node.role === 'follower' || promised.text !== node.ballot?.text)) {
    const named = `${termsOf(frame.config).promised.label} ${isTermLabel(promised.text) ? promised.round : promised.text}`;
    notes.push(...noteIf('promise', ballotColor(c, promised), named, promised.text));
  }
  notes.push(...noteIf('property', c.bad, disk.full === true && !isNodeDown(node) && 'disk full'));
  notes.push(...noteIf('property', c.bad, disk.failsNextSync === true && 'fsync will fail'));
  notes.push(...noteIf('property', c.bad, disk.unwritten !== undefined && 'fsync failed'));
  notes.push(...noteIf('property', c.bad, disk.battery === 'failed' && 'battery failed'));
  if (values !== undefined && values.count > 0 && traffic === undefined) {
    const list = (count: number): string =>
      values.first.slice(0, count).sort().join(' ') + (count < values.count ? ` +${values.count - count}` : '');
    notes.push({ kind: 'state', color: c.ink, wordings: values.first.map((_, i) => list(values.first.length - i)) });
  }
  return notes;
}

/** Rule code can leave a node with a lower promise than the highest ballot on its disk, which its row shows. */
export function describeForgottenPromise(scene: BoardScene, node: NodeViewModel): NodeNote[] {
  if (scene.frame.config.rules === undefined || isNodeDown(node) || scene.hidesBallots === true) return [];
  const { syncedPromise, unsyncedPromise } = diskContentsOf(boardLogOf(scene), node);
  const stored = (unsyncedPromise ?? syncedPromise)?.ballot;
  const { promised } = node;
  if (stored === undefined || (promised !== null && compareBallots(promised, stored) >= 0)) return [];
  const text = promised === null ? 'no promise' : `promised ${promised.text}`;
  return noteIf('promise', scene.colors.bad, `in memory: ${text}`, text);
}

function describeActivity(scene: BoardScene, node: NodeViewModel): NodeNote[] {
  const { frame, step, colors: c } = scene;
  if (node.status !== 'up') return noteIf('property', c.ink, node.status === 'paused' && 'paused');
  if (hasTimedOut(scene, node)) return noteIf('activity', c.ink, 'timer ran out', 'timeout');
  if (node.blockedBySync !== undefined) {
    const { waiting } = node.blockedBySync;
    return noteIf('waiting', c.warn, `blocked by fsync${waiting === 0 ? '' : `, ${waiting} queued`}`, 'blocked by fsync', 'blocked');
  }
  const held = node.disk.held.filter(({ to }) => to !== node.id);
  const [first] = held;
  if (first !== undefined) {
    const waits = held.every(({ type }) => type === first.type) ? `${first.type} waits` : 'messages wait';
    return noteIf('waiting', c.warn, `${waits} for fsync`, waits, 'fsync');
  }
  // A caption is true only at its own step.
  const caption = step?.event === frame.event ? step.captions?.[node.id] : undefined;
  return noteIf('activity', c.ink2, caption ?? (runningReplayOf(scene, node) !== undefined && 'replays its log'));
}

function describeProperties({ frame, colors: c, timeMicros }: BoardScene, node: NodeViewModel): NodeNote[] {
  const { membership = 'member', configuration } = node;
  const isUp = !isNodeDown(node);
  const isChanging = (node.change ?? '') !== '';
  const standing = node.unaware === true ? 'removed' : membership === 'member' && node.witness === true ? 'witness' : membership;
  const lease = node.leases?.find(({ what, until }) => (what === 'leader' || what === 'follower') && until > timeMicros);
  const { waiting } = node.processor;
  return [
    ...noteIf('property', c.bad, isUp && isStaleLeader(node, frame) && 'deposed, unaware', 'deposed'),
    ...noteIf('property', c.bad, isUp && describeIsolation(node, frame.nodes)),
    ...noteIf('property', c.ink, configuration === undefined ? standing !== 'member' && standing : `${configuration} member`),
    ...noteIf('property', c.warn, isChanging && 'reconfiguring'),
    ...noteIf('property', c.ink, lease && `lease ${formatDuration(Math.ceil((lease.until - timeMicros) / 1000) * 1000)}`, 'lease'),
    ...noteIf('property', c.ink2, node.region),
    ...noteIf('activity', c.ink2, isUp && waiting > 0 && `CPU ${waiting}`),
  ];
}
