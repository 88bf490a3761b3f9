// A moment as text, and back: what a store keeps, so that a long run need not be executed again from its beginning. It is read only by the code that
// wrote it: whoever changes how a moment looks in memory raises the version (snapshot.test.ts notices), and older texts are passed over.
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

/** How moments look in memory, apart from the settings. */
export const SNAPSHOT_VERSION = 3;
/** Settings are only ever added, so their number says which a moment has. */
export const SNAPSHOT_STAMP = `${SNAPSHOT_VERSION}.${FIELD_NAMES.length}`;

// What has a class in a moment. `Moment` makes itself, so that its constructor is nobody else’s.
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

/** The caller’s own. */
export const readMoment = (text: string): Moment => (readGraph(text, CLASSES) as Moment).clone();
