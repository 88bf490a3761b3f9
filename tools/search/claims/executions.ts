// Which commands each node's state and each checkpoint really include, followed through every restart and transfer of the run.
import type { EventNumber, NodeId, Slot } from '../../../src/base/units.ts';
import type { Command, OperationResult } from '../../../src/consensus/entry.ts';
import type { StateMachineDump } from '../../../src/consensus/state-machine.ts';
import type { AnyEventRecord } from '../../../src/core/sim/events.ts';
import type { DiskRow } from '../../../src/core/sim/inputs.ts';
import type { AnyWorld } from '../../../src/core/sim/world.ts';
import { viewNode } from './nodes.ts';

export interface Execution extends Command {
  readonly slot: Slot;
  readonly result: OperationResult;
  readonly previous: Execution | null;
}

interface Checkpoint {
  readonly index: Slot;
  readonly digest: number;
  readonly state: StateMachineDump;
}

/** The checkpoint in a disk record, a message or a node's state. */
export function checkpointIn(holder: object): Checkpoint | undefined {
  const record = holder as DiskRow['record'];
  return ('checkpoint' in record ? record.checkpoint : 'snapshot' in record ? record.snapshot : null) ?? undefined;
}

function toList(last: Execution | null | undefined): Execution[] {
  const executions: Execution[] = [];
  for (let execution = last ?? null; execution !== null; execution = execution.previous) executions.push(execution);
  return executions.reverse();
}

/** The lists leave out what the checkpoints on the initial disks include. */
export class Executions {
  /** Each node's last execution, after each event that changed it. */
  private readonly byNode = new Map<NodeId, { readonly event: EventNumber; readonly last: Execution | null }[]>();
  /** The last execution of each state, by its slot and digest. */
  private readonly byState = new Map<string, Execution | null>();

  /** The commands in the node's state after `count` events, oldest first. */
  onNode(node: NodeId, count: EventNumber): Execution[] {
    return toList(this.byNode.get(node)?.findLast(({ event }) => event < count)?.last);
  }

  /** The commands in the checkpoint of a record or message, if it has one. */
  inCheckpoint(holder: object): Execution[] {
    return toList(this.lastInCheckpoint(holder));
  }

  observe({ notes, noteActors, actor, number: event, happening }: AnyEventRecord, world: AnyWorld): void {
    for (const [i, note] of notes.entries()) {
      const node = noteActors?.[i] ?? actor;
      const changes = this.byNode.get(node) ?? [];
      this.byNode.set(node, changes);
      let last = changes.at(-1)?.last ?? null;
      if (note.kind === 'recover' || note.kind === 'restart') last = this.lastInCheckpoint(viewNode(world, node).state);
      else if (note.kind === 'install' && happening.kind === 'deliver') last = this.lastInCheckpoint(happening.flight.message);
      else if (note.kind === 'checkpoint' && note.stage === 'begun') this.byState.set(`${note.index} ${note.digest}`, last);
      else if (note.kind === 'apply') {
        const commands = note.entry.type === 'commands' ? note.entry.commands : [];
        for (const [k, { result, repeated }] of note.results.entries())
          if (!repeated) last = { ...commands[k]!, slot: note.slot, result, previous: last };
        this.byState.set(`${note.slot} ${note.digest}`, last);
      } else continue;
      changes.push({ event, last });
    }
  }

  private lastInCheckpoint(holder: object): Execution | null {
    const checkpoint = checkpointIn(holder);
    return (checkpoint && this.byState.get(`${checkpoint.index} ${checkpoint.digest}`)) ?? null;
  }
}
