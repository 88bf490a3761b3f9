// Checks the substeps of a recovery against the disk that the node found, and against the node that the engine built from it.
import type { Lsn, NodeId, Slot } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import type { RecoveryAction, RecoveryClaims, ReplayedMemory } from '../../../src/core/claims/recovery-claims.ts';
import type { ReplayCursor } from '../../../src/core/claims/replay-progress.ts';
import type { VoidCause } from '../../../src/core/claims/void-cause.ts';
import type { DiskRow } from '../../../src/core/sim/inputs.ts';
import type { Ballot } from '../../../src/consensus/ballot.ts';
import type { CommonNodeDecision, Entry } from '../../../src/consensus/index.ts';
import { StateMachine, type StateMachineDump } from '../../../src/consensus/state-machine.ts';
import type { DiskRecord } from '../../../src/protocols/paxos/algorithm/records.ts';
import type { RaftRecord } from '../../../src/protocols/raft/algorithm/records.ts';
import { voteInRecord } from './choices.ts';
import { ensure, ensureEqual, ensureList, ensureSameSet, isEqual, range, reject } from './ensure.ts';
import { diskRowsOf, isAbove, isAlive, isSameBallot, isWitness, termBallot, voteOf, type NodeView } from './nodes.ts';
import type { Checks, Scene } from './scene.ts';

type Row = Omit<DiskRow, 'record'> & { readonly record: DiskRecord | RaftRecord };
type ApplyNote = Extract<CommonNodeDecision, { kind: 'apply' }>;

interface SkippedRow {
  readonly row: Row;
  readonly slot: Slot;
  readonly entry: Entry;
  readonly cause: VoidCause;
}

const checkpointIn = ({ record: r }: Row): { readonly index: Slot; readonly state: StateMachineDump } | null =>
  r.type === 'checkpoint' ? r.checkpoint : r.type === 'snapshot' ? r.snapshot : null;

const promiseIn = ({ record: r }: Row): Ballot | null => ('ballot' in r ? r.ballot : 'votedFor' in r ? termBallot(r.term) : null);

const valuesOf = (machine: StateMachine): [string, string][] => machine.contents().map(([key, value]) => [key, value]);

/** One node's recovery in the scene's last event. */
class Recovery {
  readonly node: NodeView;
  readonly torn: readonly Row[];
  /** The rows that the node has read. */
  readonly rows: readonly Row[];
  readonly applied: readonly ApplyNote[];
  readonly scene: Scene;

  constructor(scene: Scene, id: NodeId) {
    const { input, actor, before, worldNotes, notes, noteActors } = scene.event;
    const isOwn = actor === id && (input?.kind === 'restart' || input?.kind === 'free-disk') && !isAlive(before[id - 1]!);
    ensure(isOwn || input?.kind === 'power-failure', 'the node does not start in this event');
    const lost = new Set(worldNotes.flatMap((note) => (note.kind === 'crashed' && note.node === id ? note.lost : [])));
    const rowsBefore = diskRowsOf(scene.previous.node(id)) as Row[];
    const found = rowsBefore.filter(({ lsn }) => !lost.has(lsn));
    const crash = worldNotes.find((note) => note.kind === 'crashed' && note.node === id);
    const tornNow = crash?.kind === 'crashed' && crash.torn ? crash.lost[0] : undefined;
    // A crash in this event can reveal that a row was never written.
    const flaws = new Map(diskRowsOf(scene.node(id)).map(({ lsn, flaw }) => [lsn, flaw]));
    this.scene = scene;
    this.node = scene.node(id);
    this.torn = rowsBefore.filter(({ lsn, flaw }) => lsn === tornNow || (flaw === 'torn' && !lost.has(lsn)));
    this.rows = found.flatMap((row) => (row.flaw === 'torn' ? [] : flaws.get(row.lsn) === 'damaged' ? { ...row, flaw: 'damaged' } : row));
    this.applied = notes.filter((note, i): note is ApplyNote => note.kind === 'apply' && (noteActors?.[i] ?? actor) === id);
  }

  get checkpointRow(): Row | undefined {
    const newest = this.rows.reduce((max, row) => Math.max(max, checkpointIn(row)?.index ?? 0), 0);
    return this.rows.findLast((row) => checkpointIn(row)?.index === newest);
  }

  get checkpointSlot(): Slot {
    return (this.checkpointRow && checkpointIn(this.checkpointRow)!.index) ?? 0;
  }

  get storedPromise(): Ballot {
    return this.rows.flatMap((row) => promiseIn(row) ?? []).reduce((a, b) => (isAbove(b, a) ? b : a), termBallot(0));
  }

  /** The slots that the node restores without applying them. */
  get restoredSlots(): Slot[] {
    const { node } = this;
    return range(1, node.state.log.last()).filter(
      (slot) => voteOf(node, slot) !== undefined && (isWitness(node) || (slot > node.appliedIndex && !this.isMarkedChosen(slot))),
    );
  }

  /** The entries on the disk that the restarted node has not restored from their records, each with its cause. */
  get skipped(): SkippedRow[] {
    const { node, scene } = this;
    if (scene.config.rules !== undefined) return [];
    // The records that the restart truncates have a claim of their own.
    const remaining = new Set(diskRowsOf(node).map(({ lsn }) => lsn));
    const rows = this.rows.filter(({ lsn }) => remaining.has(lsn));
    return rows.flatMap((row, i): SkippedRow | [] => {
      const vote = voteInRecord(row.record);
      const stored = row.record.type === 'learned' ? row.record : vote;
      if (stored === null) return [];
      const { slot, entry } = stored;
      const later = rows.slice(i + 1).map(({ record }) => record);
      const causes: [VoidCause, boolean][] = [
        ['replaced', vote !== null && later.some((r) => voteInRecord(r)?.slot === slot)],
        ['deleted', later.some((r) => r.type === 'append' && r.index < slot)],
        ['beyond-end', later.some((r) => r.type === 'snapshot' && r.last < slot)],
        ['covered', slot <= node.state.log.floor],
      ];
      const cause = causes.find(([, applies]) => applies)?.[0];
      // The engine's own recovery must agree.
      const restored = vote === null ? undefined : voteOf(node, slot);
      if (cause === undefined) ensure(vote === null || isEqual(restored?.entry, entry), `the node has not restored record ${row.lsn}`);
      else if (cause !== 'replaced') ensure(restored === undefined, `the node has restored record ${row.lsn}`);
      return cause === undefined ? [] : { row, slot, entry, cause };
    });
  }

  isMarkedChosen(slot: Slot): boolean {
    return this.rows.some(({ record: r }) => (r.type === 'learned' && r.slot === slot) || ('commitIndex' in r && r.commitIndex >= slot));
  }

  /** Executes the checkpoint and the applied entries through the slot. */
  stateAfter(slot: Slot): StateMachine {
    const machine = new StateMachine();
    if (this.checkpointRow !== undefined && slot >= this.checkpointSlot) machine.load(checkpointIn(this.checkpointRow)!.state);
    for (const { entry, results } of this.applied.filter((note) => note.slot <= slot))
      if (entry.type === 'commands')
        for (const [i, command] of entry.commands.entries()) if (!results[i]!.repeated) machine.apply(command, false);
    return machine;
  }

  does(action: RecoveryAction): boolean {
    const { node, rows, storedPromise } = this;
    if (action === 'tail-cut') return this.torn.length > 0;
    if (action === 'damage-found') return rows.some(({ flaw }) => flaw !== undefined);
    if (action === 'disk-found-empty') return rows.length === 0;
    if (node.status !== 'up') return false;
    switch (action) {
      case 'checkpoint-loaded':
        return this.checkpointRow !== undefined;
      case 'promise-restored':
      case 'promise-misread':
        return storedPromise.round > 0 && isSameBallot(node.promised, storedPromise) === (action === 'promise-restored');
      case 'entries-replayed':
        return this.applied.length > 0;
      case 'entries-restored':
        return this.restoredSlots.length > 0;
      case 'entries-skipped':
        return this.skipped.length > 0;
    }
  }
}

/** No reply can have acknowledged a torn record of the node. */
export const isCutHarmless = (node: NodeId, scene: Scene): boolean =>
  scene.isSafe && !scene.past.some(({ input }) => input?.kind === 'battery-failure' && input.node === node);

export const cutsTornRecord = (node: NodeId, scene: Scene): boolean => new Recovery(scene, node).does('tail-cut');

function recoveryOf(claim: Claim<RecoveryAction>, scene: Scene): Recovery {
  const recovery = new Recovery(scene.eventOf(claim), claim.node);
  ensure(recovery.does(claim.kind), 'the node does not do that');
  ensure(claim.isFirst !== true || scene.event.input?.kind !== 'power-failure', 'other nodes restart too');
  ensure(!('isSafe' in claim) || claim.isSafe === scene.isSafe, 'the run is not as safe as claimed');
  ensure(!('isWitness' in claim) || claim.isWitness === isWitness(recovery.node), 'the node is not as claimed a witness');
  return recovery;
}

const ensureRange = ({ first, last, count }: Claim<'entries-replayed' | 'entries-restored'>, slots: readonly Slot[]): void =>
  ensureEqual([first, last, count], [slots[0], slots.at(-1), slots.length], 'range');

const ACTION_ORDER: readonly (readonly [RecoveryAction, ReplayCursor['action'] | null])[] = [
  ['tail-cut', 'cut'],
  ['damage-found', 'damage'],
  ['disk-found-empty', null],
  ['checkpoint-loaded', 'checkpoint'],
  ['promise-restored', 'promise'],
  ['promise-misread', 'promise'],
  ['entries-replayed', 'apply'],
  ['entries-restored', 'read'],
  ['entries-skipped', 'skip'],
];

const rankOf = (kind: string): number => ACTION_ORDER.findIndex(([action]) => action === kind);

/** Returns the records on which the cursor may be, of which it has the last ones. `slots` are those that the substep applies. */
function listCursorRows(recovery: Recovery, action: ReplayCursor['action'], slots: readonly Slot[]): readonly Row[] {
  const { rows, node } = recovery;
  const lastVote = (slot: Slot): Row[] => rows.filter(({ record }) => voteInRecord(record)?.slot === slot).slice(-1);
  switch (action) {
    case 'cut':
      return recovery.torn;
    case 'damage':
      return rows.filter(({ flaw }) => flaw !== undefined).slice(0, 1);
    case 'checkpoint':
      return [recovery.checkpointRow!];
    case 'promise':
      return rows.filter(
        (row) =>
          isSameBallot(promiseIn(row), recovery.storedPromise) && (!('votedFor' in row.record) || row.record.votedFor === node.votedFor),
      );
    case 'apply':
      return slots.flatMap((slot) => rows.findLast(({ record: r }) => r.type === 'learned' && r.slot === slot) ?? lastVote(slot));
    case 'read':
      return recovery.restoredSlots.flatMap(lastVote);
    case 'skip':
      return recovery.skipped.map(({ row }) => row);
  }
}

function ensureCursor(lsns: readonly Lsn[], action: ReplayCursor['action'], rows: readonly Row[]): void {
  ensureList(lsns, 'cursor');
  const allowed = rows.map(({ lsn }) => lsn);
  if (action === 'promise') ensure(lsns.length === 1 && allowed.includes(lsns[0]!), 'the record does not have the promise');
  else ensureSameSet(lsns, allowed.slice(-lsns.length), 'cursor');
}

function ensureValues({ values, keyCount }: ReplayedMemory, machine: StateMachine): void {
  const actual = valuesOf(machine);
  ensureEqual(keyCount, actual.length, 'keys');
  const shown = actual.filter(([key]) => values.some(([other]) => other === key));
  ensure(isEqual(values, shown) && (shown.length > 0 || keyCount === 0), 'the state has other values');
}

function checkProgress(claim: Claim<'replay-progress'>, scene: Scene): void {
  const recovery = new Recovery(scene.eventOf(claim), claim.node);
  const { node, applied } = recovery;
  const { cursor, memory } = claim;
  const headline = scene.claims[0]!;
  const rank = rankOf(headline.kind === 'nodes-recover' ? headline.action : headline.kind);
  const hasDone = (action: RecoveryAction): boolean => rankOf(action) <= rank && recovery.does(action);
  const isActive = headline.kind === 'nodes-recover' ? headline.nodes.includes(node.id) : 'node' in headline && headline.node === node.id;
  ensureEqual(cursor?.action ?? null, isActive ? ACTION_ORDER[rank]![1] : null, 'action');
  ensureEqual(claim.isTailCut, recovery.torn.length === 0 || rank > rankOf('tail-cut'), 'tail is cut');
  const part = isActive && headline.kind === 'entries-replayed' ? headline : { first: 0, last: Infinity };
  const slots = applied.map(({ slot }) => slot).filter((slot) => slot >= part.first && slot <= part.last);
  if (cursor !== null) ensureCursor(cursor.lsns, cursor.action, listCursorRows(recovery, cursor.action, slots));

  const hasPromise = (hasDone('promise-restored') || hasDone('promise-misread')) && node.promised.round > 0;
  ensureEqual(memory.promise, hasPromise ? { ballot: node.promised, ...(scene.isRaft && { votedFor: node.votedFor }) } : null, 'promise');
  const reached = hasDone('entries-replayed') ? slots.at(-1)! : hasDone('checkpoint-loaded') ? recovery.checkpointSlot : 0;
  // A node can pass slots without applying an entry, as a witness does.
  const hasAppliedAll = node.status === 'up' && reached >= (applied.at(-1)?.slot ?? recovery.checkpointSlot);
  if (memory.appliedIndex !== reached && !(hasAppliedAll && memory.appliedIndex === node.appliedIndex))
    reject(`the node has applied ${reached}`);
  ensureValues(memory, hasAppliedAll ? node.state.machine : recovery.stateAfter(reached));
}

export const RECOVERY_CHECKS: Checks<keyof RecoveryClaims> = {
  'power-restored': (claim, scene) => ensure(scene.eventOf(claim).event.input?.kind === 'power-failure', 'the event is no power failure'),
  'tail-cut'(claim, scene) {
    const { torn, node } = recoveryOf(claim, scene);
    ensure(torn.length === 1 && diskRowsOf(node).every(({ flaw }) => flaw !== 'torn'), 'the node does not remove one torn record');
    ensureEqual(claim.isHarmless, isCutHarmless(claim.node, scene), 'harmless');
  },
  'damage-found'(claim, scene) {
    const { rows, node } = recoveryOf(claim, scene);
    const first = rows.find(({ flaw }) => flaw !== undefined)!;
    ensureEqual([claim.lsn, claim.isLast, node.status], [first.lsn, first === rows.at(-1), 'damaged'], 'damaged record');
  },
  'disk-found-empty': (claim, scene) => void recoveryOf(claim, scene),
  'checkpoint-loaded'(claim, scene) {
    const recovery = recoveryOf(claim, scene);
    ensureEqual(claim.slot, recovery.checkpointSlot, 'slot');
    if (claim.values !== null) ensureEqual(claim.values, valuesOf(recovery.stateAfter(claim.slot)), 'values');
  },
  'promise-restored'(claim, scene) {
    const { node, rows } = recoveryOf(claim, scene);
    const lastVote = rows.flatMap(({ record }) => ('votedFor' in record ? record.votedFor : [])).at(-1);
    ensureEqual([claim.ballot, claim.votedFor, claim.votedFor ?? 0], [node.promised, lastVote, node.votedFor], 'promise');
  },
  'promise-misread'(claim, scene) {
    const { node, storedPromise } = recoveryOf(claim, scene);
    ensureEqual([claim.ballot, claim.stored], [node.promised, storedPromise], 'promises');
  },
  'entries-replayed'(claim, scene) {
    const recovery = recoveryOf(claim, scene);
    const notes = recovery.applied.filter(({ slot }) => slot >= claim.first && slot <= claim.last);
    ensureRange(
      claim,
      notes.map(({ slot }) => slot),
    );
    const hadApplied = scene.past.some(({ before }) => (before[claim.node - 1]?.appliedIndex ?? 0) >= claim.last);
    ensure(hadApplied, 'the node has never applied these entries before');
    const only = notes.length === 1 ? notes[0] : undefined;
    ensureEqual(claim.entry, only?.entry, 'entry');
    const isSingleCommand = only?.results.length === 1;
    ensureEqual(claim.isDuplicate === true, isSingleCommand && only.results[0]!.repeated, 'duplicate');
    const after = recovery.stateAfter(claim.last);
    const replaced = valuesOf(recovery.stateAfter(claim.first - 1)).find(([key, value]) => (after.get(key)?.value ?? value) !== value);
    ensureEqual(claim.overwritten, isSingleCommand ? replaced : undefined, 'overwritten value');
  },
  'marked-chosen'(claim, scene) {
    const recovery = new Recovery(scene.eventOf(claim), claim.node);
    const slots = recovery.applied.map(({ slot }) => slot);
    ensureEqual(range(claim.first, claim.last), slots, 'applied slots');
    for (const slot of slots) ensure(recovery.isMarkedChosen(slot), `no record marks slot ${slot}`);
  },
  'entries-restored'(claim, scene) {
    const { restoredSlots, node } = recoveryOf(claim, scene);
    ensureRange(claim, restoredSlots);
    ensureEqual(claim.entry, claim.count === 1 ? voteOf(node, claim.first)!.entry : undefined, 'entry');
  },
  'each-marked-chosen'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(now.event.input?.kind === 'power-failure', 'the event is no power failure');
    const recoveries = now.world.nodes.map(({ id }) => new Recovery(now, id)).filter(({ applied }) => applied.length > 0);
    const ends = recoveries.map(({ node, applied }) => ({ node: node.id, last: applied.at(-1)!.slot }));
    ensureEqual(claim.ends, ends, 'ends');
    for (const recovery of recoveries)
      for (const { slot } of recovery.applied) ensure(recovery.isMarkedChosen(slot), `no record marks slot ${slot}`);
  },
  'entries-skipped'(claim, scene) {
    const { skipped } = recoveryOf(claim, scene);
    ensureEqual(claim.count, skipped.length, 'count');
    ensureSameSet(claim.slots, [...new Set(skipped.map(({ slot }) => slot))], 'slots');
    ensureEqual(claim.entry, skipped.length === 1 ? skipped[0]!.entry : undefined, 'entry');
  },
  'void-causes'(claim, scene) {
    ensureList(claim.nodes, 'nodes');
    const skipped = claim.nodes.map((id) => new Recovery(scene.eventOf(claim), id).skipped);
    ensure(
      skipped.every((rows) => rows.length > 0),
      'a node skips no record',
    );
    ensureEqual(claim.causes.toSorted(), [...new Set(skipped.flat().map(({ cause }) => cause))].sort(), 'causes');
  },
  'nodes-recover'(claim, scene) {
    const now = scene.eventOf(claim);
    ensure(now.event.input?.kind === 'power-failure', 'the event is no power failure');
    ensureList(claim.nodes, 'nodes');
    for (const id of claim.nodes) {
      ensure(new Recovery(now, id).does(claim.action), `n${id} does not do that`);
      ensure(claim.action !== 'entries-restored' || !isWitness(now.node(id)), `n${id} is a witness`);
    }
    const isHarmless = claim.action !== 'tail-cut' || claim.nodes.every((id) => isCutHarmless(id, now));
    ensureEqual(claim.isSafe, now.isSafe && isHarmless, 'safe');
  },
  'replay-progress': checkProgress,
};
