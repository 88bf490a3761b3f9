// Serializes a simulation state for storage, so that a long run need not be replayed from the start. Any change to the in-memory layout
// requires a new version (`snapshot.test.ts` detects this). Other versions are ignored.
import { ChunkedArray } from '../../base/chunked-array.ts';
import { deserializeGraph, serializeGraph, type SerializableClasses } from '../../base/graph-serializer.ts';
import { Heap } from '../../base/heap.ts';
import { StateMachine } from '../../consensus/state-machine.ts';
import { EventQueue } from '../sim/event-queue.ts';
import { ReadChecker } from '../checks/read-checker.ts';
import { CONFIG_FIELD_NAMES, World } from '../sim/index.ts';
import { EventRecorder } from '../sim/event-recorder.ts';
import { Network } from '../sim/cluster/network.ts';
import { Declarations } from '../harm/conflicting-decisions.ts';
import { HarmTracker } from '../harm/harm-tracker.ts';
import { RepeatedExecutions } from '../harm/repeated-executions.ts';
import { CausalPaths } from '../metrics/command-times/causal-paths.ts';
import { CommandTimes } from '../metrics/command-times/command-times.ts';
import { StaleReads } from '../metrics/command-times/stale-reads.ts';
import { LoadSummary } from '../metrics/load/load-summary.ts';
import { OpenBin } from '../metrics/load/open-bin.ts';
import { Moment } from './moment.ts';
import { PROTOCOL_SIMULATIONS } from '../sim/protocol/protocol.ts';

/** Version of the simulation state's in-memory layout, excluding the configuration fields. */
export const SNAPSHOT_VERSION = 18;
/** Snapshot layout version plus the number of settings. Settings are only ever added, so the count identifies the set. */
export const SNAPSHOT_FORMAT_ID = `${SNAPSHOT_VERSION}.${CONFIG_FIELD_NAMES.length}`;

// The classes in a simulation state. The keys are written into stored snapshots, so changing a key needs a new `SNAPSHOT_VERSION`. The cast
// is needed because `Moment` has a private constructor.
const CORE_CLASSES: SerializableClasses = {
  Agenda: EventQueue,
  CausalPaths,
  Chunked: ChunkedArray,
  CommandTimes,
  Declarations,
  EventRecorder,
  HarmTracker,
  Heap,
  LoadSummary,
  Machine: StateMachine,
  Moment: Moment as unknown as SerializableClasses[string],
  Network,
  OpenBin,
  Reads: ReadChecker,
  RepeatedExecutions,
  StaleReads,
  World,
};

/** Lists the classes of the protocols that are loaded so far. A worker loads Raft only when a run needs it. */
const listClasses = (): SerializableClasses => ({
  ...CORE_CLASSES,
  ...Object.fromEntries(PROTOCOL_SIMULATIONS.names().flatMap((name) => Object.entries(PROTOCOL_SIMULATIONS.get(name).classes))),
});

export const serializeSimState = (moment: Moment): string => serializeGraph(moment, listClasses());

/** Returns a simulation state that the caller may mutate. */
export const deserializeSimState = (text: string): Moment => (deserializeGraph(text, listClasses()) as Moment).clone();
