// Converts a running simulation to the public `State` type. Programs call this after every event, so it builds only what `State` has.
import { formatAddress, type Address, type Slot } from '../base/index.ts';
import { formatEntry } from '../consensus/index.ts';
import type { ScenarioRunner } from '../core/scenario/runner.ts';
import { findCurrentLeader, printMessage, type AnySimNode, type AnyWorld } from '../core/sim/index.ts';
import { findChosenByQuorum } from '../core/sim/protocol/reader.ts';
import { frameBuilderOf } from '../core/view/protocol-view.ts';
import type { Chosen, LogSlot, NodeState, State } from './index.ts';

export class StateReader {
  private readonly runner: ScenarioRunner;
  /** The nodes that have not changed since they were read for `slots`. An event changes only the node that executes it. */
  private readonly unchanged = new Map<Address, NodeState>();
  private slots: readonly Slot[] = [];

  constructor(runner: ScenarioRunner) {
    this.runner = runner;
  }

  /** Call this after each scheduled event with its actor, and after any other change without one. */
  invalidate(actor?: Address): void {
    if (actor === undefined) this.unchanged.clear();
    else this.unchanged.delete(actor);
  }

  read(): State {
    const { world, checks, clock } = this.runner;
    const slots = listUntruncatedSlots(world);
    if (slots[0] !== this.slots[0] || slots.length !== this.slots.length) this.invalidate();
    this.slots = slots;
    const leader = findCurrentLeader(world);
    const chosen: Chosen[] = [];
    for (const slot of slots) {
      const vote = findChosenByQuorum(world, slot, checks);
      if (vote !== null) chosen.push({ slot, entry: formatEntry(vote.entry) });
    }
    return {
      events: world.events,
      at: clock,
      leader: leader === null ? null : formatAddress(leader.id),
      nodes: world.nodes.map((n) => this.copyNode(n)),
      chosen,
      messages: world.flights().map(({ from, to, message, sentAt, arrivesAt }) => ({
        from: formatAddress(from),
        to: formatAddress(to),
        type: message.type,
        text: printMessage(message),
        sentAt,
        arrivesAt,
      })),
    };
  }

  /** Snapshots share nothing, because a program may change one. */
  private copyNode(n: AnySimNode): NodeState {
    const node = this.unchanged.get(n.id) ?? readNode(this.runner.world, n, this.slots);
    this.unchanged.set(n.id, node);
    return { ...node, log: node.log.map((slot) => ({ ...slot })), values: { ...node.values } };
  }
}

/** Starts at the first slot that some node still has. */
function listUntruncatedSlots(world: AnyWorld): Slot[] {
  const { last } = frameBuilderOf(world).extent(world);
  const slots: Slot[] = [];
  for (let slot = Math.min(...world.nodes.map((n) => n.node.log.floor)) + 1; slot <= last; slot++) slots.push(slot);
  return slots;
}

function readNode(world: AnyWorld, n: AnySimNode, slots: readonly Slot[]): NodeState {
  const builder = frameBuilderOf(world);
  const { role, promised, commitIndex, appliedIndex } = builder.summary?.(n) ?? builder.card(world, n);
  const log: LogSlot[] = [];
  if (slots.length > 0)
    builder.row(n, slots).forEach(({ state, text, ballot }, i) => {
      if (state !== 'empty' && state !== 'gap' && state !== 'folded')
        log.push({ slot: slots[i]!, state, entry: text, ballot: ballot?.text ?? null });
    });
  const values = n.status === 'crashed' ? {} : Object.fromEntries(n.node.machine.contents().map(([key, value]) => [key, value]));
  return { name: formatAddress(n.id), status: n.status, role, promised: promised?.text ?? null, commitIndex, appliedIndex, log, values };
}
