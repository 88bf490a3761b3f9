// Collects the harms of a run. Keyframes include them, so they are the same after a seek. Digests do not.
import { USER_CLIENT_ID, type NodeId } from '../../base/index.ts';
import { clientOfSession, isSameCommand, sameBallot } from '../../consensus/index.ts';
import type { StaleRead } from '../metrics/command-times/stale-reads.ts';
import type { Leadership } from '../metrics/leaderships.ts';
import {
  isUnsafeConfig,
  nodeStateReaderOf,
  type AnyWorld,
  type InvariantChecks,
  type NodeEvent,
  type NormalizedEventRecord,
  type Violation,
} from '../sim/index.ts';
import { Declarations, findSecondChoices } from './conflicting-decisions.ts';
import { findDivergence } from './divergence.ts';
import { harmsOfKind, type Harm, type HarmFields, type HarmKind } from './harm.ts';
import { isMissedWriteLost } from './lost-write.ts';
import { RepeatedExecutions } from './repeated-executions.ts';

/** A broken run can do the same harm without end, so only the first few of each kind are kept. */
const MAX_HARMS_OF_KIND = 4;
/** The harms to the user's own commands have a separate, higher limit. */
const MAX_USER_HARMS_OF_KIND = 32;

/** The state after the observed event. */
interface ObservedRun {
  readonly world: AnyWorld;
  readonly checks: InvariantChecks;
  readonly violation: Violation | null;
  readonly leaderships: readonly Leadership[];
}

function concernsUser(harm: Harm): boolean {
  const command = harm.kind === 'missed-write' ? harm.read : harm.kind === 'ran-twice' ? harm.command : null;
  return command !== null && clientOfSession(command.session) === USER_CLIENT_ID;
}

/** Mutable; copy with `clone()`. */
export class HarmTracker {
  /** Oldest first. The array is replaced, never changed. */
  found: readonly Harm[] = [];
  private declarations = new Declarations();
  private executions = new RepeatedExecutions();
  /** Whether the settings allow a harm before any violation. Null until the first event, and after an input that may change them. */
  private isUnsafe: boolean | null = null;

  /** `staleRead` is the stale result that a client receives in this event. */
  observe(record: NormalizedEventRecord, run: ObservedRun, staleRead: StaleRead | null): void {
    const { notes, noteActors, actor, happening } = record;
    const { world, checks, violation } = run;
    if (staleRead !== null && staleRead.mode !== 'stale')
      this.add(world, 'missed-write', { ...staleRead, isLost: isMissedWriteLost(world, staleRead) });
    if (happening.kind === 'input' || this.isUnsafe === null) this.isUnsafe = isUnsafeConfig(world.config);
    for (let i = 0; i < notes.length; i++) this.followExecutions(world, noteActors?.[i] ?? actor, notes[i]!);
    if (violation === null && !this.isUnsafe) return;
    if (happening.kind === 'sync' && violation !== null && this.hasRoomFor('two-chosen'))
      for (const conflict of findSecondChoices(world, checks, actor, happening.rows)) this.addConflict(world, conflict);
    for (const [i, note] of notes.entries()) this.observeNote(noteActors?.[i] ?? actor, note, run);
    if (notes.some(({ kind }) => kind === 'apply' || kind === 'installed' || kind === 'recovered'))
      for (const node of new Set(noteActors ?? [actor])) this.compareReplicas(world, node);
  }

  clone(): HarmTracker {
    const copy = new HarmTracker();
    copy.found = this.found;
    copy.declarations = this.declarations.clone();
    copy.executions = this.executions.clone();
    copy.isUnsafe = this.isUnsafe;
    return copy;
  }

  private observeNote(node: NodeId, note: NodeEvent, { world, checks, leaderships }: ObservedRun): void {
    if (note.kind === 'chosen' && note.how === 'quorum') {
      const ballot = note.ballot ?? nodeStateReaderOf(world).ballot(world.node(node).node);
      const conflict = this.declarations.add(world, checks, note.slot, { entry: note.entry, ballot, declaredBy: node });
      if (conflict !== null) this.addConflict(world, conflict);
    } else if (note.kind === 'elected') {
      const rival = leaderships.find((other) => other.node !== node && sameBallot(other.ballot, note.ballot));
      if (rival !== undefined) this.add(world, 'two-leaders', { ballot: note.ballot, nodes: [rival.node, node] });
    }
  }

  private followExecutions(world: AnyWorld, node: NodeId, note: NodeEvent): void {
    if (note.kind === 'installed') this.executions.onInstall(node, note.from, note.index);
    if (note.kind !== 'apply') return;
    for (const repetition of this.executions.onApply(node, note, world.config))
      if (!harmsOfKind(this.found, 'ran-twice').some(({ command }) => isSameCommand(command, repetition.command)))
        this.add(world, 'ran-twice', repetition);
  }

  /** A divergence spreads, so only the first one counts. */
  private compareReplicas(world: AnyWorld, node: NodeId): void {
    if (this.found.some(({ kind }) => kind === 'diverged')) return;
    const divergence = findDivergence(world, world.node(node).node.appliedIndex);
    if (divergence !== null) this.add(world, 'diverged', divergence);
  }

  private addConflict(world: AnyWorld, conflict: HarmFields['two-chosen']): void {
    if (!harmsOfKind(this.found, 'two-chosen').some(({ slot }) => slot === conflict.slot)) this.add(world, 'two-chosen', conflict);
  }

  private hasRoomFor(kind: HarmKind, isUsers = false): boolean {
    const count = this.found.filter((other) => other.kind === kind && concernsUser(other) === isUsers).length;
    return count < (isUsers ? MAX_USER_HARMS_OF_KIND : MAX_HARMS_OF_KIND);
  }

  private add<K extends HarmKind>(world: AnyWorld, kind: K, fields: HarmFields[K]): void {
    const harm = { kind, event: world.events - 1, ...fields } as Harm;
    if (this.hasRoomFor(kind, concernsUser(harm))) this.found = [...this.found, harm];
  }
}

/** Returns the harms that a run has done up to a moment, oldest first. */
export const listHarms = ({ harms }: { readonly harms: HarmTracker }): readonly Harm[] => harms.found;
