// Serializes a `Moment` for storage, so that a long run need not be replayed from the start. Any change to the in-memory layout requires a
// new version (`snapshot.test.ts` detects this). Snapshots of other versions are ignored.
import { ChunkedArray } from '../../base/chunked-array.ts';
import { deserializeGraph, serializeGraph, type ClassRegistry } from '../../base/graph-serializer.ts';
import { Heap } from '../../base/heap.ts';
import { SlotLog } from '../../protocols/paxos/algorithm/log.ts';
import { StateMachine } from '../../protocols/common/state-machine.ts';
import { RaftLog } from '../../protocols/raft/algorithm/log.ts';
import { EventQueue } from '../sim/event-queue.ts';
import { ReplyChecker } from '../../protocols/paxos/checks/reply-checker.ts';
import { ApplyChecker } from '../../protocols/paxos/checks/apply-checker.ts';
import { CheckpointChecker } from '../../protocols/paxos/checks/checkpoint-checker.ts';
import { PaxosChecks } from '../../protocols/paxos/checks/paxos-checks.ts';
import { ChoiceTracker } from '../../protocols/paxos/checks/choice-tracker.ts';
import { MembershipTracker } from '../../protocols/paxos/checks/membership-tracker.ts';
import { PromiseChecker } from '../../protocols/paxos/checks/promise-checker.ts';
import { RaftChecks } from '../../protocols/raft/checks/raft-checks.ts';
import { ReadChecker } from '../checks/read-checker.ts';
import { EventRecorder } from '../sim/event-recorder.ts';
import { CONFIG_FIELD_NAMES } from '../sim/fields.ts';
import { MultiPaxosRules } from '../../protocols/paxos/simulation/multi-paxos.ts';
import { Network } from '../sim/network.ts';
import { RaftRules } from '../../protocols/raft/simulation/raft.ts';
import { World } from '../sim/world.ts';
import { Moment } from './moment.ts';

/** Version of the in-memory layout of `Moment`, excluding the settings. */
export const SNAPSHOT_VERSION = 3;
/** Layout version plus the number of settings. Settings are append-only, so the count identifies the set. */
export const SNAPSHOT_STAMP = `${SNAPSHOT_VERSION}.${CONFIG_FIELD_NAMES.length}`;

// The classes reachable from a `Moment`. The keys are written into stored keyframes, so changing one needs a new `SNAPSHOT_VERSION`.
// The cast is needed because the constructor of `Moment` is private.
const CLASSES: ClassRegistry = {
  Agenda: EventQueue,
  Answers: ReplyChecker,
  Applied: ApplyChecker,
  Checkpoints: CheckpointChecker,
  Checks: PaxosChecks,
  Choices: ChoiceTracker,
  Chunked: ChunkedArray,
  EventRecorder,
  Heap,
  Machine: StateMachine,
  Memberships: MembershipTracker,
  MultiPaxosRules,
  Moment: Moment as unknown as ClassRegistry[string],
  Network,
  Promises: PromiseChecker,
  RaftChecks,
  RaftLog,
  RaftRules,
  Reads: ReadChecker,
  SlotLog,
  World,
};

export const serializeMoment = (moment: Moment): string => serializeGraph(moment, CLASSES);

/** Returns a `Moment` that the caller may mutate. */
export const deserializeMoment = (text: string): Moment => (deserializeGraph(text, CLASSES) as Moment).clone();
