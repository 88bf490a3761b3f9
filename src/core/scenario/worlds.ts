// The built-in scenarios. Their `title`, `group`, `about` and `try` lines are extracted here without the engine, so that listing them is
// cheap.
import { ok, errorResult, type Result } from '../../base/result.ts';
import { UNSAFE_SCENARIOS } from './worlds/unsafe.ts';
import { CHECKPOINT_SCENARIOS } from './worlds/checkpoints-and-recovery.ts';
import { CLIENT_SCENARIOS } from './worlds/clients.ts';
import { DISK_SCENARIOS } from './worlds/disks.ts';
import { FAILURE_CASE_SCENARIOS } from './worlds/failure-cases.ts';
import { LEADER_SCENARIOS } from './worlds/leaders.ts';
import { MEMBERSHIP_SCENARIOS } from './worlds/membership.ts';
import { NETWORK_SCENARIOS } from './worlds/messages.ts';
import { RAFT_SCENARIOS } from './worlds/raft.ts';
import { READ_AND_LEASE_SCENARIOS } from './worlds/reads-and-leases.ts';
import { INTRODUCTORY_SCENARIOS } from './worlds/start-here.ts';
import { THROUGHPUT_SCENARIOS } from './worlds/throughput.ts';
import { PAXOS_VARIANT_SCENARIOS } from './worlds/variants.ts';

export interface BuiltInScenario {
  /** The ID used in URLs, such as `leader-dies`. */
  readonly id: string;
  readonly title: string;
  /** The heading under which the scenario is listed. */
  readonly group: string;
  /** A description of one or two sentences. */
  readonly about: string;
  /** Suggestions for the user, one sentence each. */
  readonly tries: readonly string[];
  /** The scenario source text, which is sent in the `open-scenario` request. */
  readonly text: string;
}

/** All built-in scenarios in display order. Scenarios of the same group are adjacent. */
export const BUILT_IN_SCENARIOS: readonly BuiltInScenario[] = [
  INTRODUCTORY_SCENARIOS,
  LEADER_SCENARIOS,
  NETWORK_SCENARIOS,
  CHECKPOINT_SCENARIOS,
  MEMBERSHIP_SCENARIOS,
  READ_AND_LEASE_SCENARIOS,
  PAXOS_VARIANT_SCENARIOS,
  DISK_SCENARIOS,
  CLIENT_SCENARIOS,
  THROUGHPUT_SCENARIOS,
  FAILURE_CASE_SCENARIOS,
  UNSAFE_SCENARIOS,
  RAFT_SCENARIOS,
].flatMap((group) => Object.entries(group).map(([id, text]) => toBuiltInScenario(id, text)));

/** The scenario that the guided view opens when no run is stored. */
export const GUIDED_SCENARIO: BuiltInScenario = BUILT_IN_SCENARIOS.find((w) => w.id === 'failover')!;

/** The scenario that the full set of panels opens when no run is stored. */
export const DEFAULT_SCENARIO: BuiltInScenario = BUILT_IN_SCENARIOS.find((w) => w.id === 'leader-dies')!;

export function builtInScenarioText(id: string): Result<string> {
  const world = BUILT_IN_SCENARIOS.find((w) => w.id === id);
  return world === undefined
    ? errorResult(`world:${id} is not a built-in scenario; expected one of ${BUILT_IN_SCENARIOS.map((w) => `world:${w.id}`).join(', ')}.`)
    : ok(world.text);
}

function toBuiltInScenario(id: string, text: string): BuiltInScenario {
  const lines = text.split('\n');
  const valuesOf = (word: string): string[] => lines.filter((l) => l.startsWith(`${word} `)).map((l) => l.slice(word.length + 1).trim());
  return {
    id,
    title: valuesOf('title').join(' '),
    group: valuesOf('group').join(' '),
    about: valuesOf('about').join(' '),
    tries: valuesOf('try'),
    text: text.trim(),
  };
}
