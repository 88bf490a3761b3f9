// Serializes a `Moment` for storage, so that a long run need not be replayed from the start. Any change to the in-memory layout requires a
// new version (`snapshot.test.ts` detects this). Snapshots of other versions are ignored.
import { Chunked } from '../../base/chunked.ts';
import { readGraph, writeGraph, type Classes } from '../../base/graph-text.ts';
import { Heap } from '../../base/heap.ts';
import { SlotLog } from '../../protocols/paxos/algorithm/log.ts';
import { Machine } from '../../protocols/common/machine.ts';
import { RaftLog } from '../../protocols/raft/algorithm/log.ts';
import { Agenda } from '../sim/agenda.ts';
import { Answers } from '../../protocols/paxos/checks/answers.ts';
import { Applied } from '../../protocols/paxos/checks/applied.ts';
import { Checkpoints } from '../../protocols/paxos/checks/checkpoints.ts';
import { Checks } from '../../protocols/paxos/checks/checks.ts';
import { Choices } from '../../protocols/paxos/checks/choices.ts';
import { Memberships } from '../../protocols/paxos/checks/memberships.ts';
import { Promises } from '../../protocols/paxos/checks/promises.ts';
import { RaftChecks } from '../../protocols/raft/checks/checks.ts';
import { Reads } from '../checks/reads.ts';
import { EventRecorder } from '../sim/event-recorder.ts';
import { FIELD_NAMES } from '../sim/fields.ts';
import { MultiPaxosRules } from '../../protocols/paxos/simulation/multi-paxos.ts';
import { Network } from '../sim/network.ts';
import { RaftRules } from '../../protocols/raft/simulation/raft.ts';
import { World } from '../sim/world.ts';
import { Moment } from './moment.ts';

/** Version of the in-memory layout of `Moment`, excluding the settings. */
export const SNAPSHOT_VERSION = 3;
/** Layout version plus the number of settings. Settings are append-only, so the count identifies the set. */
export const SNAPSHOT_STAMP = `${SNAPSHOT_VERSION}.${FIELD_NAMES.length}`;

// The classes reachable from a `Moment`. The cast is needed because its constructor is private.
const CLASSES: Classes = {
  Agenda,
  Answers,
  Applied,
  Checkpoints,
  Checks,
  Choices,
  Chunked,
  EventRecorder,
  Heap,
  Machine,
  Memberships,
  MultiPaxosRules,
  Moment: Moment as unknown as Classes[string],
  Network,
  Promises,
  RaftChecks,
  RaftLog,
  RaftRules,
  Reads,
  SlotLog,
  World,
};

export const writeMoment = (moment: Moment): string => writeGraph(moment, CLASSES);

/** Returns a `Moment` that the caller may mutate. */
export const readMoment = (text: string): Moment => (readGraph(text, CLASSES) as Moment).clone();
