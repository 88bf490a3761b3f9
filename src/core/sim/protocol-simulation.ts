import type { SerializableClasses } from '../../base/graph-serializer.ts';
import type { InvariantChecks } from './invariant-checks.ts';
import type { TableDiskCodec } from './table-disks.ts';
import type { DiskRecordFormat } from './record-format.ts';
import type { MessageSpec } from './messages/spec.ts';
import type { AnyProtocol, Protocol } from './protocol.ts';
import type { NodeStateReader } from './reader.ts';
import type { World } from './world.ts';

/** Everything needed to run, check and store a protocol. Each protocol exports one from its `simulation.ts`. */
export interface ProtocolSimulation<P extends AnyProtocol> {
  readonly rules: Protocol<P>;
  readonly reader: NodeStateReader<P>;
  /** The messages between nodes, by type. Types must be unique across protocols, because scenarios name them without a protocol. */
  readonly messages: Readonly<Record<string, MessageSpec<P['message']>>>;
  readonly records: DiskRecordFormat<P['record']>;
  /** Serializable protocol classes by name. Snapshots store these names, so renaming a key needs a new `SNAPSHOT_VERSION`. */
  readonly classes: SerializableClasses;
  /** Creates the invariant checks. Called before the world's first event. */
  makeChecks(world: World<P>, asReleased: boolean): InvariantChecks;
  /** Present if a scenario can declare the initial disks with `holds` lines. */
  readonly tableDisks?: TableDiskCodec;
}
